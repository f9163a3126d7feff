package dev.ordeal.search.guided;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.application.StartCost;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.strategy.Bursts;
import dev.ordeal.search.strategy.CrashPoints;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.EventRule;
import dev.ordeal.search.strategy.FaultStrategy;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Draws the plan of a try from what earlier generations have shown. A few tries are [Surveys] or [ProbedTries] instead, or belong to the [FirstPass]. An application has an
/// [ApplicationPlanner] beside it.
final class Planner {
    private static final long SECOND = 1_000 * Window.MILLI;

    /// So many tries are brief, because a shallow bug is then cheap to find and to shrink.
    private static final int BRIEF_TRIES = 16;

    /// The faults of a brief try end after this many elections.
    private static final int ELECTIONS_WITH_FAULTS = 4;

    /// The faults of a brief try often keep the cluster from answering at all, and a try gets a verdict only if the clients see it serve
    /// again. The load waits for that for at most this many elections.
    private static final int MAX_ELECTIONS_OF_RECOVERY = 8;

    final EventCatalog events = new EventCatalog();
    final Corpus corpus = new Corpus();
    final ExperimentList experiments;

    /// Null unless the system is an application.
    final @Nullable ApplicationPlanner application;

    /// The number of tries with drawn faults that have only the usual number of nodes.
    private static final int TRIES_OF_USUAL_SIZE = 8;

    /// If idle threads may wake late, one try in so many still has exact timers.
    private static final int TRIES_PER_EXACT_ONE = 12;

    private static final long MAX_EXACT_LOAD_NANOS = 15 * SECOND;

    final Surveys surveys;
    final SurveyPlans surveyPlans;
    final RoundPlanner rounds;
    final StateSizes sizes;
    final CatchUpPlanner catchUp;
    final ProbedTries probed;
    private final MajorityTries majorities;

    /// Null until the surveys have measured a failover, and if the search has none.
    private @Nullable FirstPass firstPass;

    /// After [#learnFinding], it may lack the faults that restart a node.
    private Space space;

    private final Swarm swarm;
    private final boolean crashesFirstStart;
    private boolean leavesOutRestarts;

    Planner(Space space) {
        this.space = space;
        swarm = new Swarm(space);
        surveyPlans = new SurveyPlans(space, swarm);
        surveys = new Surveys(space, surveyPlans, events);
        rounds = new RoundPlanner(space, swarm, events);
        sizes = new StateSizes(space, swarm);
        catchUp = new CatchUpPlanner(space, swarm, sizes, events);
        probed = new ProbedTries(swarm);
        majorities = new MajorityTries(swarm);
        crashesFirstStart = Tolerance.bearsCrashInFirstStart(space.system());
        experiments =
                new ExperimentList(
                        space.checksSerially()
                                ? space.share().inherited()
                                : space.share().inherited().withoutAnomalies(),
                        space.ownChecks());
        application =
                space.around() == null && Space.isApplication(space.base())
                        ? new ApplicationPlanner(space, swarm, experiments)
                        : null;
    }

    Space space() {
        return space;
    }

    /// Whether this bug only shows that the nodes keep nothing on disk, and other faults remain to be tried. Nearly every restart would
    /// show it again, and hide the other bugs. A user who has asked for crashes keeps them.
    boolean isLossOfMemory(Signature bug) {
        return application == null
                && space.around() == null
                && space.requested().isEmpty()
                && !Explorable.of(space.system()).tolerates().getOrDefault("kill", false)
                && events.showsNoDiskWrites()
                && FaultClass.needsRestart(bug)
                && space.withoutRestarts().faults(space.base().nodes()).stream()
                        .anyMatch(fault -> fault.needs().contains(Control.CUT));
    }

    /// Turns restarts off after such a bug, from the next try on rather than from the next generation.
    void learnFinding(Signature bug) {
        if (!leavesOutRestarts && isLossOfMemory(bug)) {
            leavesOutRestarts = true;
            space = space.withoutRestarts();
        }
    }

    /// Whether some of its tries keep a node away until it needs a snapshot.
    boolean aimsAtTransfers() {
        return application == null && CatchUpPlanner.isPossibleIn(space);
    }

    /// Whether this try of the current generation does so.
    boolean makesNodeCatchUp(int index) {
        return application == null
                && !isSurvey(index)
                && !probed.includes(index)
                && sizes.findTrial(index).isEmpty()
                && catchUp.plans(index, space, rounds.isStartExpensive());
    }

    /// Whether this try of the current generation takes nodes away until the others serve.
    boolean testsMajority(int index) {
        return application == null
                && !isSurvey(index)
                && !probed.includes(index)
                && majorities.plans(index, space, surveys);
    }

    /// Whether this try of the current generation runs experiments of a store's first pass.
    boolean isOfFirstPass(int index) {
        return firstPass != null && firstPass.includes(index);
    }

    /// Decides which of the next tries are surveys, have probes, or belong to the first pass. Returns where their generation ends: at
    /// `wantedEnd`, or after a survey.
    int assignTries(int first, int wantedEnd) {
        if (surveys.assignIfRequired(first)) {
            return first + 1;
        }
        IntStream.range(first, wantedEnd)
                .filter(index -> sizes.findTrial(index).isEmpty())
                .findFirst()
                .ifPresent(index -> probed.assignIfNeeded(index, space, surveys.firstNodeCount()));
        // A try that is expensive to start gains more from faults than from another size.
        int searched = (rounds.isStartExpensive() ? 3 : 1) * TRIES_OF_USUAL_SIZE;
        int end =
                space.around() != null || first < surveys.firstDrawnTry() + searched
                        ? wantedEnd
                        : surveys.assignNodeCount(first, wantedEnd, this::hasNoPurpose);
        if (firstPass == null && FirstPass.isPossibleIn(space)) {
            firstPass = beginFirstPass();
        }
        if (firstPass != null) {
            firstPass.assign(first, end, this::hasNoPurpose);
        }
        return end;
    }

    private boolean hasNoPurpose(int index) {
        return !isSurvey(index)
                && sizes.findTrial(index).isEmpty()
                && !probed.includes(index)
                && !testsMajority(index)
                && !makesNodeCatchUp(index);
    }

    private FirstPass beginFirstPass() {
        int nodes = surveys.firstNodeCount();
        PassRounds ofPass =
                new PassRounds(
                        space.base().services().nodes().subList(0, nodes),
                        space.faults(nodes),
                        surveys.electionNanos(),
                        surveys.hadElection());
        return new FirstPass(space, new PassPlans(space, swarm, ofPass), experiments);
    }

    /// Counts what a try has done for the first pass of a store, or beside it.
    void countForFirstPass(int index, Observation seen, long syscalls) {
        if (firstPass != null) {
            firstPass.learn(index, seen, syscalls);
        }
    }

    void countViolationForFirstPass(int index, Observation seen) {
        if (firstPass != null) {
            firstPass.countViolation(index, seen);
        }
    }

    boolean isSurvey(int index) {
        return application == null ? surveys.find(index).isPresent() : application.isSurvey(index);
    }

    /// The index of the first try with drawn faults.
    int firstDrawnTry() {
        return application == null ? surveys.firstDrawnTry() : 1;
    }

    /// 0 if the surveys saw none.
    long failoverNanos() {
        if (application != null) {
            return application.failoverNanos();
        }
        return surveys.hadFailover() ? surveys.electionNanos() : 0;
    }

    /// Lists the mistakes without whose opportunity the search is not valid.
    List<Mistake> listRequiredMistakes() {
        return probed.listRequired(space, surveys.firstNodeCount());
    }

    /// Takes the cost of a try that is no survey.
    void learnCost(Observation seen) {
        findStartCost(seen).ifPresent(rounds::learn);
    }

    private static Optional<StartCost> findStartCost(Observation seen) {
        return Optional.ofNullable(seen.measurements().startCost());
    }

    /// Takes a survey of this search, or one that it has taken over from an earlier search.
    void learnSurvey(Surveys.Finished done) {
        surveys.learn(done);
        boolean isTypical =
                done.survey().topic() == Surveys.Topic.FAILOVER
                        || (done.survey().topic() == Surveys.Topic.IDLE_SLACK
                                && surveys.slack.isAllowed());
        if (isTypical) {
            findStartCost(done.seen()).ifPresent(rounds::learnSurvey);
        }
    }

    /// Adds the kinds of event among these behaviours to those that faults can aim at.
    void learnEvents(Observation seen) {
        for (Feature feature : seen.behaviours().keySet()) {
            if (feature.kind() == Feature.Kind.EVENT) {
                events.add(feature.subject());
            } else if (feature.kind() == Feature.Kind.START_EVENT) {
                events.addOfStart(feature.subject());
            }
        }
    }

    /// What a try runs: its [drawn][#draw] plan, with an upgrade if the search has an old version.
    Scenario plan(int index) {
        if (probed.includes(index)) {
            Scenario plan = probed.plan(index, space, surveys.firstNodeCount());
            return surveys.slack
                    .addIfAllowed(
                            new Candidate(plan, plan.spec().time().toNanos()),
                            surveys.electionNanos())
                    .whole();
        }
        Candidate drawn = draw(index);
        boolean isSurvey =
                application == null ? index < firstDrawnTry() : application.isSurvey(index);
        return UpgradePlans.of(space)
                .map(upgrades ->
                        isSurvey
                                ? upgrades.survey(drawn.scenario())
                                : upgrades.addTo(drawn, index - firstDrawnTry()))
                .orElseGet(drawn::scenario);
    }

    Candidate draw(int index) {
        Candidate drawn = drawWithAnyFaults(index);
        if (!leavesOutRestarts) {
            return drawn;
        }
        // Kept plans and rounds still have some.
        List<Strike> others =
                drawn.whole().strikes().stream()
                        .filter(strike -> !RestartBudget.restarts(strike.fault()))
                        .toList();
        return new Candidate(drawn.whole().withStrikes(others), drawn.endNanos());
    }

    private Candidate drawWithAnyFaults(int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        if (application != null) {
            ApplicationPlanner planner = application;
            return planner.draw(index).orElseGet(() -> ofStrategies(planner, index, rng));
        }
        Optional<Surveys.Survey> survey = surveys.find(index);
        if (survey.isPresent()) {
            return surveys.plan(survey.get());
        }
        if (space.around() != null) {
            Candidate finding =
                    new Candidate(space.around(), space.around().spec().time().toNanos());
            return index == firstDrawnTry() ? finding : variant(finding, rng);
        }
        long electionNanos = surveys.electionNanos();
        IdleSlack slack = surveys.slack;
        Optional<StateSizes.Trial> trial = sizes.findTrial(index);
        if (trial.isPresent()) {
            return slack.addIfAllowed(
                    sizes.plan(trial.get(), surveys.firstNodeCount()), electionNanos);
        }
        if (firstPass != null && firstPass.includes(index)) {
            return slack.addIfAllowed(firstPass.plan(index, rng), electionNanos);
        }
        if (makesNodeCatchUp(index)) {
            return slack.addDrawn(drawCatchUp(rng), electionNanos, rng);
        }
        if (testsMajority(index)) {
            return slack.addIfAllowed(
                    majorities.draw(space, surveys.firstNodeCount(), electionNanos, rng),
                    electionNanos);
        }
        int nodes = surveys.drawNodes(index);
        if (rounds.plans(index - firstDrawnTry())) {
            return slack.addDrawn(rounds.draw(nodes, drawnUnit(rng), rng), electionNanos, rng);
        }
        if (slack.isAllowed()
                && (index - firstDrawnTry()) % TRIES_PER_EXACT_ONE == TRIES_PER_EXACT_ONE / 2) {
            // Exact timers cost many times as much, so this try is very brief.
            long unitNanos = Math.min(electionNanos, MAX_EXACT_LOAD_NANOS / ELECTIONS_WITH_FAULTS);
            return IdleSlack.addToSlowHealing(shorten(fresh(nodes, rng), unitNanos));
        }
        if (index < BRIEF_TRIES) {
            return slack.addDrawn(shorten(fresh(nodes, rng), electionNanos), electionNanos, rng);
        }
        Optional<Candidate> mutated =
                rng.percent(Weights.MUTATION_PERCENT)
                        ? newTail(rng, window -> window)
                        : Optional.empty();
        return mutated.map(slack::removeUnlessAllowed)
                .orElseGet(() -> slack.addDrawn(fresh(nodes, rng), electionNanos, rng));
    }

    private Candidate drawCatchUp(Rng rng) {
        int nodes = surveys.drawWorkingNodes(rng);
        return catchUp.draw(
                space,
                nodes < 3 ? surveys.firstNodeCount() : nodes,
                surveys.electionNanos(),
                surveys.hadFailover(),
                rng);
    }

    /// Ends the faults of a random plan after a few elections, and its load soon afterwards, unless the user has set `--time`.
    private Candidate shorten(Candidate plan, long electionNanos) {
        if (space.fixed().contains(Space.Part.TIME)) {
            return plan;
        }
        long faultsEndNanos = ELECTIONS_WITH_FAULTS * electionNanos;
        // Only a simulation has rounds, and an upgrade keeps its load going by itself.
        return space.base().cluster().isVirtual() && space.base().upgradeFrom() == null
                ? plan.endingFaultsAt(faultsEndNanos, MAX_ELECTIONS_OF_RECOVERY * electionNanos)
                : new Candidate(plan.whole(), Math.min(plan.endNanos(), faultsEndNanos));
    }

    private Candidate ofStrategies(ApplicationPlanner planner, int index, Rng rng) {
        Optional<Candidate> mutated =
                index >= BRIEF_TRIES && rng.percent(Weights.MUTATION_PERCENT)
                        ? newTail(rng, window -> planner.narrow(index, window))
                        : Optional.empty();
        return mutated.orElseGet(() -> {
            long unit = Math.max(SECOND, planner.failoverNanos());
            Candidate load = swarm.drawnForApplication(planner.calibration(), unit, rng);
            return withStrikes(
                    load, planner.narrow(index, window(load, 0, load.endNanos(), unit, rng)));
        });
    }

    private Candidate fresh(int nodes, Rng rng) {
        long unit = drawnUnit(rng);
        // A torn write damages one key on one node. With few keys, a later write would hide that.
        boolean tearsWrites = rng.percent(Weights.TORN_WRITES_PERCENT);
        OptionalInt keys = sizes.drawKeys(tearsWrites ? 100 : Weights.MANY_KEYS_PERCENT, rng);
        Candidate drawn = swarm.drawn(nodes, unit, keys, rng);
        Candidate load =
                new Candidate(
                        sizes.withDrawnValueSize(drawn.whole(), Weights.LONG_VALUES_PERCENT, rng),
                        drawn.endNanos());
        Window window = window(load, 0, load.endNanos(), unit, rng);
        List<Strike> crashes = tearsWrites ? drawCrashesInWrites(window) : List.of();
        return crashes.isEmpty()
                ? withStrikes(load, window)
                : load.continued(0, crashes, load.endNanos());
    }

    /// Few crashes tear a write so that it matters. A try therefore has three times as many as usual, if restarts are cheap.
    private List<Strike> drawCrashesInWrites(Window window) {
        List<Strike> crashes = new ArrayList<>();
        for (int i = rounds.isStartExpensive() ? 1 : 3; i > 0; i--) {
            crashes.addAll(CrashPoints.inOperations(window));
        }
        return crashes;
    }

    private long drawnUnit(Rng rng) {
        long electionNanos = surveys.electionNanos();
        // A quick system still has timers of about a second, such as that for a lost SYN.
        return rng.logBetween(
                electionNanos, Math.clamp(SECOND, 4 * electionNanos / 3, 3 * electionNanos));
    }

    private Candidate withStrikes(Candidate calm, Window window) {
        Rng rng = window.rng();
        Candidate load = calm;
        List<Strike> strikes = FaultStrategy.drawSome(window);
        if (crashesFirstStart && rng.percent(Weights.FIRST_START_CRASH_PERCENT)) {
            strikes.addAll(CrashPoints.inFirstStart(window));
        }
        if (rng.percent(Weights.RARE_WORK_CRASH_PERCENT)) {
            strikes.addAll(CrashPoints.inRareWork(window, corpus));
        }
        if (rng.percent(Weights.BURSTS_PERCENT)) {
            load =
                    new Candidate(
                            load.whole()
                                    .withArrivals(
                                            Bursts.around(
                                                    strikes,
                                                    load.whole().plan().arrivals(),
                                                    window)),
                            load.endNanos());
        }
        return load.continued(0, strikes, load.endNanos());
    }

    /// Cuts a kept plan where it shows something rare. If that is an event, a fault may fall on it.
    private Optional<Candidate> newTail(Rng rng, Function<Window, Window> narrowing) {
        long electionNanos = surveys.electionNanos();
        Optional<String> event =
                rng.percent(Weights.MUTATION_AT_EVENT_PERCENT) ? events.any(rng) : Optional.empty();
        boolean hitsEvent = event.isPresent();
        Optional<Corpus.Entry> kept =
                hitsEvent
                        ? corpus.rarest(1, feature -> feature.lastEvent().equals(event), rng)
                        : corpus.rarest(
                                (int) rng.logBetween(4, 40),
                                feature -> feature.lastEvent().filter(Event::isMessage).isEmpty(),
                                rng);
        return kept.map(entry -> {
            long cut =
                    Math.max(
                            1,
                            entry.atNanos()
                                    + (hitsEvent
                                            ? -Window.MILLI
                                            : rng.logBetween(1_000, electionNanos)));
            long end =
                    space.either(
                            Space.Part.TIME,
                            entry.plan().endNanos(),
                            Math.min(
                                    entry.plan().longestNanos(),
                                    cut + rng.logBetween(3 * electionNanos, 12 * electionNanos)));
            Window window = narrowing.apply(window(entry.plan(), cut, end, electionNanos, rng));
            List<Strike> tail = new ArrayList<>();
            if (hitsEvent) {
                EventRule.drawn(window, event.orElseThrow(), Weights.FAULTS_AT_EVENTS)
                        .ifPresent(rule -> tail.addAll(rule.strikes(rng.logBetween(1, 6))));
            }
            tail.addAll(FaultStrategy.drawSome(window));
            return entry.plan()
                    .withoutRecoveryAfter(cut)
                    .continued(Math.min(cut, entry.plan().endNanos()), tail, end);
        });
    }

    /// The same plan with other randomness from the start or from some time on, or with another tail.
    private Candidate variant(Candidate finding, Rng rng) {
        long electionNanos = surveys.electionNanos();
        Scenario plan = finding.whole();
        long end = finding.endNanos();
        long cut = rng.between(0, end);
        if (rng.percent(Weights.AROUND_NEW_SEED_PERCENT) || plan.timing() == null) {
            return new Candidate(plan.withSeed(rng.seed()), end);
        }
        return rng.percent(Weights.AROUND_BRANCH_PERCENT)
                ? new Candidate(
                        plan.withTiming(
                                plan.timing()
                                        .branched(
                                                cut + rng.between(0, 2 * electionNanos),
                                                rng.seed())),
                        end)
                : finding.continued(
                        cut,
                        FaultStrategy.drawSome(window(finding, cut, end, electionNanos, rng)),
                        end);
    }

    private Window window(Candidate plan, long fromNanos, long toNanos, long unitNanos, Rng rng) {
        RunSpec spec = plan.whole().spec();
        Timing timing = Objects.requireNonNullElse(plan.whole().timing(), Timing.CALM);
        return new Window(
                spec.with(space.faults(spec.nodes())),
                fromNanos,
                toNanos,
                unitNanos,
                timing,
                space.pace(),
                events,
                rng);
    }
}
