package dev.ordeal.search.store;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.coverage.HeaderMask;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StoreSurvey;
import dev.ordeal.search.planning.StoreSurvey.Finished;
import dev.ordeal.search.planning.StoreSurvey.Topic;
import dev.ordeal.search.planning.SurveyFacts;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which tries of a replicated system are surveys, and keeps what those have shown. A *survey* has no drawn faults: it measures
/// something that the other tries depend on. Each is made only when it is needed, because a try of a store on the JVM takes many seconds.
final class Surveys {
    /// A shorter outage was no election.
    private static final long SHORTEST_ELECTION_NANOS = Window.SECOND / 5;

    /// No smaller cluster has three voters beside a learner.
    private static final int NODES_WITH_LEARNER = 4;

    private static final int REACTIVE_TRIES_PER_LEARNER = 3;

    final IdleSlack slack = new IdleSlack();

    private final Space space;
    private final SurveyPlans plans;
    private final EventCatalog events;
    private final Set<Integer> unsurveyed;
    private final List<Integer> working = new ArrayList<>();
    private final List<Finished> finished = new ArrayList<>();
    private long electionNanos = Window.SECOND;
    private HeaderMask mask = HeaderMask.NONE;
    private boolean hadFailover;
    private boolean hadElection;
    private int firstDrawnTry;
    private boolean drawsOtherNodeCounts;

    /// That survey is requested only once, because one that keeps failing would otherwise take every turn of the reactive tries.
    private boolean hasRequestedSpareNode;

    Surveys(Space space, SurveyPlans plans, EventCatalog events) {
        this.space = space;
        this.plans = plans;
        this.events = events;
        unsurveyed = new LinkedHashSet<>(space.nodeCounts());
        // Three nodes show most of what more do, and cost less.
        int first = space.base().nodes() > 3 && unsurveyed.contains(3) ? 3 : space.base().nodes();
        unsurveyed.remove(first);
        working.add(first);
    }

    /// Returns the survey that this try must be, because no faults can be drawn without it; empty if there is none.
    Optional<StoreSurvey> takeRequired(int index) {
        boolean needsSlackSurvey = space.around() == null && slack.needsSurvey();
        if (!finished.isEmpty() && !needsSlackSurvey) {
            return Optional.empty();
        }
        firstDrawnTry = index + 1;
        return Optional.of(
                new StoreSurvey(
                        finished.isEmpty() ? Topic.FAILOVER : Topic.IDLE_SLACK, firstNodeCount()));
    }

    /// Lets the tries that are assigned from now on draw any number of nodes.
    void allowOtherNodeCounts() {
        drawsOtherNodeCounts = true;
    }

    /// Returns the survey that a number of nodes still needs, if any.
    Optional<StoreSurvey> findSurveyOf(int nodes) {
        return unsurveyed.contains(nodes)
                ? Optional.of(new StoreSurvey(Topic.NODE_COUNT, nodes))
                : Optional.empty();
    }

    /// Draws the number of nodes of a reactive try. If the system has learners, these tries take turns at having a spare node for one.
    /// That is not left to chance, because the search of an expensive system has only a few of them.
    ///
    /// @param number counts the reactive tries from 0
    int drawNodesOfRounds(int index, int number) {
        boolean isTurnOfLearner =
                number % REACTIVE_TRIES_PER_LEARNER == 0
                        && space.base().faults().contains(Membership.DEMOTION);
        if (isTurnOfLearner && !hasRequestedSpareNode && unsurveyed.contains(NODES_WITH_LEARNER)) {
            hasRequestedSpareNode = true;
            return NODES_WITH_LEARNER;
        }
        return isTurnOfLearner && working.contains(NODES_WITH_LEARNER)
                ? NODES_WITH_LEARNER
                : drawNodes(index);
    }

    /// Draws the number of nodes of a try. Unless that try is a survey, the system is known to run with it.
    int drawNodes(int index) {
        return drawAmong(
                drawsOtherNodeCounts ? possibleNodeCounts() : working,
                Rng.of(~space.base().seed(), index));
    }

    private int drawAmong(List<Integer> counts, Rng rng) {
        int usual = space.base().nodes();
        List<Integer> turns = new ArrayList<>(Weights.NODE_COUNTS);
        if (!turns.contains(usual)) {
            turns.addAll(Collections.nCopies(10, usual));
        }
        turns.retainAll(counts);
        return rng.oneOf(turns);
    }

    Candidate plan(StoreSurvey survey) {
        return switch (survey.topic()) {
            case FAILOVER -> IdleSlack.addToSlowHealing(plans.planFailover(survey.nodes()));
            case IDLE_SLACK ->
                    slack.addLongest(
                            plans.planSlackSurvey(survey.nodes(), electionNanos), electionNanos);
            case NODE_COUNT ->
                    slack.addIfAllowed(plans.planShortLoad(survey.nodes()), electionNanos);
        };
    }

    /// Takes a survey of this search, or of an earlier one with the same programs.
    void learn(Finished done) {
        Observation seen = done.seen();
        if (done.survey().topic() == Topic.NODE_COUNT
                && seen.surveyFacts().isEmpty()
                && !seen.rulesOutItsSize()) {
            return; // It has surveyed nothing.
        }
        if (done.survey().topic() == Topic.FAILOVER && seen.rulesOutItsSize()) {
            replaceFirstNodeCount(space.base().nodes());
            return;
        }
        finished.add(done);
        switch (done.survey().topic()) {
            case FAILOVER -> learnFailover(done.survey().nodes(), seen);
            case IDLE_SLACK -> slack.learnSlackSurvey(seen);
            case NODE_COUNT -> {
                if (unsurveyed.remove(done.survey().nodes()) && !seen.rulesOutItsSize()) {
                    working.add(done.survey().nodes());
                }
            }
        }
    }

    /// Replaces the first number of nodes, because the system does not run with that.
    private void replaceFirstNodeCount(int nodes) {
        unsurveyed.remove(nodes);
        working.set(0, nodes);
    }

    private void learnFailover(int nodes, Observation seen) {
        replaceFirstNodeCount(nodes);
        hadFailover =
                seen.outageNanos()
                        > (space.base().needs(Control.LEADER) ? 0 : SHORTEST_ELECTION_NANOS);
        long untilNewLeaderNanos = seen.surveyFacts().map(SurveyFacts::electionNanos).orElse(0L);
        hadElection = hadFailover || untilNewLeaderNanos > 0;
        if (hadFailover) {
            electionNanos = Math.max(SHORTEST_ELECTION_NANOS, seen.outageNanos());
        } else {
            // The nodes may have elected a leader although the clients stayed with the former one.
            electionNanos = Math.max(electionNanos, untilNewLeaderNanos);
        }
        seen.surveyFacts().ifPresent(slack::learnThreads);
        mask = findMask(seen);
        List<Long> strikeNanos = seen.surveyFacts().map(SurveyFacts::strikeNanos).orElse(List.of());
        seen.behaviours()
                .forEach((feature, nanos) -> {
                    if (feature.kind() != Feature.Kind.EVENT || nanos == Features.NO_TIME) {
                        return;
                    }
                    if (nanos < plans.computeOrdinaryNanos()) {
                        events.addOfOperations(feature.subject());
                    } else if (hadFailover
                            && strikeNanos.stream()
                                    .anyMatch(at -> nanos >= at && nanos <= at + electionNanos)) {
                        events.addOfFailover(feature.subject());
                    }
                });
    }

    private static HeaderMask findMask(Observation seen) {
        return seen.surveyFacts().map(SurveyFacts::mask).orElse(HeaderMask.NONE);
    }

    /// Returns the mask for the messages of a try: that of the first survey, which may be this try.
    HeaderMask selectMask(Observation seen) {
        return finished.isEmpty() ? findMask(seen) : mask;
    }

    /// The surveys that a later search need not repeat. It repeats all if the first was not valid, to find out why.
    List<Finished> listReusable() {
        return isFirstValid() ? List.copyOf(finished) : List.of();
    }

    private boolean isFirstValid() {
        return !finished.isEmpty() && finished.getFirst().seen().result() == ExitCode.VALID;
    }

    /// The index of the first try with drawn faults.
    int firstDrawnTry() {
        return firstDrawnTry;
    }

    /// The number of nodes that is searched first.
    int firstNodeCount() {
        return working.getFirst();
    }

    /// The numbers of nodes with which the system has run.
    List<Integer> workingNodeCounts() {
        return List.copyOf(working);
    }

    /// The numbers of nodes that no survey has ruled out.
    List<Integer> possibleNodeCounts() {
        return Stream.concat(working.stream(), unsurveyed.stream()).toList();
    }

    /// The unit of all drawn durations: the time of a failover or else of an election, and a second if there was neither.
    long electionNanos() {
        return electionNanos;
    }

    /// Whether the survey has seen another node lead, also if no change of a client got through in that short time.
    boolean hadElection() {
        return hadElection;
    }

    boolean hadFailover() {
        return hadFailover;
    }
}
