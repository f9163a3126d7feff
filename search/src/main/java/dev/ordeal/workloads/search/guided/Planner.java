package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.results.night.Signature;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Rng;
import dev.ordeal.workloads.search.Tolerance;
import dev.ordeal.workloads.search.coverage.Candidate;
import dev.ordeal.workloads.search.coverage.Corpus;
import dev.ordeal.workloads.search.coverage.Feature;
import dev.ordeal.workloads.search.coverage.Features;
import dev.ordeal.workloads.search.experiment.ExperimentList;
import dev.ordeal.workloads.search.strategy.Bursts;
import dev.ordeal.workloads.search.strategy.CrashPoints;
import dev.ordeal.workloads.search.strategy.EventCatalog;
import dev.ordeal.workloads.search.strategy.EventRule;
import dev.ordeal.workloads.search.strategy.FaultStrategy;
import dev.ordeal.workloads.search.strategy.RestartBudget;
import dev.ordeal.workloads.search.strategy.Weights;
import dev.ordeal.workloads.search.strategy.Window;
import dev.ordeal.workloads.triage.FaultClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Draws the plan of a try from what earlier generations have shown. The first tries are surveys, one for each number of nodes: they show
/// whether the system runs with it, list its events, and measure an election. An application has an [ApplicationPlanner] beside it.
final class Planner {
    private static final long SECOND = 1_000 * Window.MILLI;
    private static final long SURVEY_FAULT_NANOS = 12 * SECOND;

    private static final long SURVEY_PAUSE_NANOS = 2 * SECOND;

    /// A shorter outage was no election.
    private static final long SHORTEST_ELECTION_NANOS = SECOND / 5;

    /// So many tries are brief, because a shallow bug is then cheap to find and to shrink.
    private static final int BRIEF_TRIES = 16;

    final EventCatalog events = new EventCatalog();
    final Corpus corpus = new Corpus();
    final ExperimentList experiments;

    /// Null unless the system is an application.
    final @Nullable ApplicationPlanner application;

    final RoundPlanner rounds;
    final StateSizes sizes;
    final CatchUpPlanner catchUp;

    /// After [#learnFinding], it may lack the faults that restart a node.
    private Space space;

    private final Swarm swarm;
    private final boolean crashesFirstStart;
    private final List<Integer> surveyed;
    private final List<Integer> working = new ArrayList<>();
    private long electionNanos = SECOND;
    private boolean hadFailover;
    private boolean leavesOutRestarts;

    Planner(Space space) {
        this.space = space;
        swarm = new Swarm(space);
        rounds = new RoundPlanner(space, swarm, events);
        sizes = new StateSizes(space, swarm);
        catchUp = new CatchUpPlanner(space, swarm, sizes, events);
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
        surveyed = application == null ? space.nodeCounts() : List.of(space.base().nodes());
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
                && index >= surveys()
                && sizes.findTrial(index).isEmpty()
                && catchUp.plans(index, space);
    }

    int surveys() {
        return surveyed.size();
    }

    List<Integer> nodeCounts() {
        return List.copyOf(working);
    }

    /// 0 if the surveys saw none.
    long failoverNanos() {
        if (application != null) {
            return application.failoverNanos();
        }
        return hadFailover ? electionNanos : 0;
    }

    void learnSurvey(int index, Observation seen) {
        if (index == 0 || !seen.rulesOutItsSize()) {
            working.add(surveyed.get(index));
        }
        if (index > 0) {
            return;
        }
        hadFailover =
                seen.outageNanos()
                        > (space.base().needs(Control.LEADER) ? 0 : SHORTEST_ELECTION_NANOS);
        if (hadFailover) {
            electionNanos = Math.max(SHORTEST_ELECTION_NANOS, seen.outageNanos());
        }
        seen.behaviours()
                .forEach((feature, nanos) -> {
                    if (feature.kind() == Feature.Kind.EVENT && nanos != Features.NO_TIME) {
                        String kind = feature.subject();
                        if (nanos < SURVEY_PAUSE_NANOS) {
                            events.addOfOperations(kind);
                        } else if (hadFailover
                                && (nanos - SURVEY_PAUSE_NANOS)
                                                % (SURVEY_PAUSE_NANOS + SURVEY_FAULT_NANOS)
                                        <= electionNanos) {
                            events.addOfFailover(kind);
                        }
                    }
                });
    }

    /// What a try runs: its [drawn][#draw] plan, with an upgrade if the search has an old version.
    Scenario plan(int index) {
        Candidate drawn = draw(index);
        boolean isSurvey = application == null ? index == 0 : application.isSurvey(index);
        return UpgradePlans.of(space)
                .map(upgrades ->
                        isSurvey
                                ? upgrades.survey(drawn.scenario())
                                : upgrades.addTo(drawn, index - surveys()))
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
        if (index < surveys()) {
            return index == 0 ? withoutLeader(rng) : swarm.calm(surveyed.get(index), 2 * SECOND);
        }
        if (space.around() != null) {
            Candidate finding =
                    new Candidate(space.around(), space.around().spec().time().toNanos());
            return index == surveys() ? finding : variant(finding, rng);
        }
        Optional<StateSizes.Trial> trial = sizes.findTrial(index);
        if (trial.isPresent()) {
            return sizes.plan(trial.get());
        }
        if (makesNodeCatchUp(index)) {
            int nodes = drawnNodes(rng);
            return catchUp.draw(
                    space,
                    nodes < 3 ? space.base().nodes() : nodes,
                    electionNanos,
                    hadFailover,
                    rng);
        }
        if (rounds.plans(index)) {
            return rounds.draw(index, drawnNodes(rng), drawnUnit(rng), rng);
        }
        if (index < BRIEF_TRIES) {
            Candidate whole = fresh(rng);
            return new Candidate(
                    whole.whole(),
                    space.either(
                            Space.Part.TIME,
                            whole.endNanos(),
                            Math.min(whole.endNanos(), 4 * electionNanos)));
        }
        return rng.percent(Weights.MUTATION_PERCENT)
                ? newTail(rng, window -> window).orElseGet(() -> fresh(rng))
                : fresh(rng);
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

    /// Takes the leader away three times, for long; where none is known, each of three nodes in turn.
    private Candidate withoutLeader(Rng rng) {
        int nodes = surveyed.getFirst();
        List<Fault> possible =
                Stream.of(
                                "pause leader",
                                "partition leader",
                                "kill leader",
                                "pause one",
                                "kill one")
                        .map(Faults::named)
                        .filter(space.faults(nodes)::contains)
                        .toList();
        if (nodes == 1
                || possible.isEmpty()
                || (space.base().services().areNamed() && !possible.getFirst().aimsAtTheLeader())) {
            return swarm.calm(nodes, 2 * SECOND);
        }
        Fault fault = possible.getFirst();
        List<NodeId> ids = space.base().services().nodes();
        List<Strike> strikes = new ArrayList<>();
        long at = SURVEY_PAUSE_NANOS;
        for (int i = 0; i < Math.min(3, nodes); i++) {
            Strike strike = new Strike(0, at, SURVEY_FAULT_NANOS, fault, rng.seed());
            strikes.add(
                    fault.aimsAtTheLeader()
                            ? strike
                            : strike.resolved(at, strike.aimedAt(ids.get(i), ids).orElseThrow()));
            at = strike.endNanos() + SURVEY_PAUSE_NANOS;
        }
        Candidate calm = swarm.calm(nodes, at);
        return calm.continued(0, strikes, calm.endNanos());
    }

    private Candidate fresh(Rng rng) {
        long unit = drawnUnit(rng);
        OptionalInt keys = sizes.drawKeys(Weights.MANY_KEYS_PERCENT, rng);
        Candidate drawn = swarm.drawn(drawnNodes(rng), unit, keys, rng);
        Candidate load =
                new Candidate(
                        sizes.withDrawnValueSize(drawn.whole(), Weights.LONG_VALUES_PERCENT, rng),
                        drawn.endNanos());
        return withStrikes(load, window(load, 0, load.endNanos(), unit, rng));
    }

    private int drawnNodes(Rng rng) {
        List<Integer> counts =
                Stream.concat(
                                Weights.NODE_COUNTS.stream().filter(working::contains),
                                Collections.nCopies(
                                        Weights.NODE_COUNTS.contains(working.getFirst()) ? 0 : 10,
                                        working.getFirst())
                                        .stream())
                        .toList();
        return rng.oneOf(counts);
    }

    private long drawnUnit(Rng rng) {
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
            return entry.plan().continued(Math.min(cut, entry.plan().endNanos()), tail, end);
        });
    }

    /// The same plan with other randomness from the start or from some time on, or with another tail.
    private Candidate variant(Candidate finding, Rng rng) {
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
