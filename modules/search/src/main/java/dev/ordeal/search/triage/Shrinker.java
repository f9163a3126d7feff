package dev.ordeal.search.triage;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Padding;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.SimulatedExecutor;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Disturbance;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.UnusualTexts;
import dev.ordeal.workloads.sim.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Reduces a scenario to a smaller one whose run has the same symptom: with fewer and milder strikes, fewer operations, keys, clients
/// and nodes, shorter strikes and calmer conditions. It ends when it can leave out nothing more, or when it reaches a bound. If
/// only a few delayed, lost or duplicated messages matter, it replaces the bad network by planned deliveries of these messages.
///
/// Small changes have large effects: without an early message, every later one has another time. So a smaller scenario that
/// passes may fail with another seed. For large steps (calm conditions, fewer nodes, far fewer strikes) the shrinker therefore
/// also tries other seeds for the network and the elections. These seeds do not change the planned operations and strikes.
///
/// The same scenario and bounds give the same result on any number of cores, unless the search was stopped or ran out of time.
final class Shrinker {
    /// If a scenario has more strikes than this, its violation depends much on chance. Then strikes are left out with other seeds
    /// too.
    private static final int FEW_STRIKES = 3;

    /// The number of other seeds that are tried for large steps.
    private static final int OTHER_SEEDS = 6;

    /// The same for each variant with milder faults.
    private static final int MILDER_SEEDS = 2;

    /// The maximum number of disturbed messages among which the shrinker searches for those that matter. More would take too many
    /// runs.
    private static final int MAX_DELIVERIES_TO_TRY = 500;

    /// The maximum number of planned deliveries in the result. More would be harder to read than the settings of a bad network.
    private static final int MAX_DELIVERIES = 20;

    /// Late messages are left out in this many groups at most.
    private static final int MAX_GROUPS_OF_MESSAGES = 16;

    /// A load with more operations is shrunk in [#PARTS_OF_LONG_LOAD] periods, because each candidate would copy all of them.
    private static final int MAX_SINGLE_OPERATIONS = 50_000;

    private static final int PARTS_OF_LONG_LOAD = 64;

    private final Candidates candidates;
    private final Conditions calm;
    private final BugId bug;
    private final boolean isSimulated;
    private final List<Fault> tolerated;
    private final IntPredicate mayHaveNodes;
    private final Map<Integer, Boolean> worksByNodes = new HashMap<>();

    /// How many strikes the plan had when milder faults were last tried.
    private int strikesAtMilderFaults;

    private boolean knowsFaults;

    private Scenario best;
    private Outcome outcome;

    /// @param mayHaveNodes whether the cluster may be reduced to this number of nodes
    Shrinker(Violation found, Outcome outcome, Candidates candidates, IntPredicate mayHaveNodes) {
        this.best = found.plan();
        this.bug = found.bug();
        this.calm = Simulation.calm(best.spec());
        this.isSimulated = best.spec().cluster() == ClusterKind.SIM;
        this.tolerated = MilderFaults.toleratedIn(best);
        this.outcome = outcome;
        this.candidates = candidates;
        this.mayHaveNodes = mayHaveNodes;
    }

    /// The smallest plan so far.
    Shrunk result() {
        return new Shrunk(
                new Violation(
                        BugId.of(best, bug.check(), bug.symptom()), best, outcome.judgement()),
                outcome,
                candidates.runs(),
                candidates.end(),
                knowsFaults);
    }

    /// @param whole the plan that has first shown the bug. The one to shrink may be a part of it already
    /// @param hasTriedSuspects whether the strikes that the evidence points to have run without the others
    void shrink(Scenario whole, boolean hasTriedSuspects) {
        if (!best.plan().episodes().isEmpty()) {
            shrinkEpisodes();
            return;
        }
        if (!hasTriedSuspects) {
            keepSuspects();
        }
        boolean isSubset = best.strikes().size() < whole.strikes().size();
        if (isSubset && best.strikes().size() > SuspectStrikes.FEW) {
            keepSuspects();
        }
        if (best.plan().needs(Control.PREEMPT)) {
            // The steps below move operations in time, which a race seldom survives.
            leaveOut(best.strikes(), Scenario::withStrikes);
        }
        leaveOutProbes();
        if (!isSimulated) {
            // Each run of real programs takes seconds. So the steps come first that make all later
            // runs short, or that decide the id of the bug.
            if (best.isApplicationTry()) {
                isolateFault();
            }
            endAtEvidence();
            listLateMessages();
            shortenValues();
            take(Endings.ofLastRound(best));
            milderFaults();
            if (isSubset) {
                tryMilderFaultsIn(whole);
            }
            take(Endings.of(best));
        }
        fixStrikes();
        leaveOutAll();
        if (singleOutMessages()) {
            leaveOutAll();
        }
    }

    /// Leaves out all strikes but the few that the evidence points to. A slow store gets only a dozen runs, which is too few to find
    /// them by halving.
    private void keepSuspects() {
        take(Suspects.of(result().violation(), outcome.history()).listPlans(best));
    }

    /// Tries whether the strikes that [#keepSuspects] has left out show the bug with a milder class of fault, which would be its id.
    private void tryMilderFaultsIn(Scenario whole) {
        FaultClass needed = FaultClass.of(best);
        Stream<Scenario> milder =
                new MilderFaults(whole, tolerated)
                        .variants()
                        .filter(plan ->
                                !plan.strikes().isEmpty() && !needed.isAtMost(FaultClass.of(plan)));
        if (take(milder)) {
            keepSuspects();
            milderFaults();
        }
    }

    /// Takes the plan without its probes, if the load alone shows the bug. Otherwise they stay, and may need no load at all.
    private void leaveOutProbes() {
        take(Stream.of(best.withRules(best.rules().with(ProbePlan.NONE))));
    }

    /// An episode aims its fault at an event, so it needs neither other seeds nor other times.
    private void shrinkEpisodes() {
        take(
                SuspectEpisodes.alone(
                        best, SuspectEpisodes.of(result().violation(), outcome.history())));
        if (best.plan().episodes().size() > 1) {
            Scenario all = best;
            DeltaDebugging.<Episode>minimize(
                    all.plan().episodes(),
                    lists ->
                            lists.getFirst().isEmpty()
                                    ? OptionalInt.empty()
                                    : take(lists.stream().map(all::withEpisodes).toList()));
        }
        leaveOut(best.strikes(), Scenario::withStrikes);
        milderFaults();
        knowsFaults |= !candidates.over();
        for (int place = 0; place < best.plan().episodes().size(); place++) {
            int at = place;
            Episode episode = best.plan().episodes().get(at);
            leaveOut(
                    Stream.of(episode.before(), episode.during(), episode.after())
                            .flatMap(List::stream)
                            .toList(),
                    (scenario, kept) -> keepingRequests(scenario, at, kept));
        }
        durations();
    }

    /// The probe and the reads stay: without them, the runs of a fixed program would get no verdict.
    private static Scenario keepingRequests(Scenario plan, int place, List<Episode.Request> kept) {
        UnaryOperator<List<Episode.Request>> filter =
                requests -> requests.stream().filter(kept::contains).toList();
        List<Episode> episodes = new ArrayList<>(plan.plan().episodes());
        Episode episode = episodes.get(place);
        episodes.set(
                place,
                episode.withBefore(filter.apply(episode.before()))
                        .withDuring(filter.apply(episode.during()))
                        .withAfter(filter.apply(episode.after())));
        return plan.withEpisodes(episodes);
    }

    private void leaveOutAll() {
        Scenario before;
        do {
            before = best;
            texts();
            shortenValues();
            endOfLoad();
            retries();
            strikes();
            milderFaults();
            knowsFaults |= !candidates.over();
            lateMessages();
            conditions();
            nodes();
            operations();
            readsAndDemands();
            clients();
            durations();
            deliveries();
        } while (!best.equals(before) && !candidates.over());
    }

    /// Tries these scenarios. The first one that still fails becomes the best one.
    ///
    /// @return its index; empty if none fails
    private OptionalInt take(List<Scenario> scenarios) {
        Optional<Candidates.Failing> found = candidates.firstFailing(scenarios);
        if (found.isEmpty()) {
            return OptionalInt.empty();
        }
        best = found.get().scenario();
        outcome = found.get().outcome();
        return OptionalInt.of(scenarios.indexOf(best));
    }

    private boolean take(Stream<Scenario> scenarios) {
        return take(scenarios.filter(scenario -> !scenario.equals(best)).toList()).isPresent();
    }

    /// @param making creates the scenario with the remaining elements
    private <T> void leaveOut(List<T> elements, BiFunction<Scenario, List<T>, Scenario> making) {
        Scenario now = best;
        DeltaDebugging.<T>minimize(
                elements,
                lists -> take(lists.stream().map(left -> making.apply(now, left)).toList()));
    }

    /// Replaces the planned strikes by those of the last run, with their actual times and nodes.
    private void fixStrikes() {
        take(Stream.of(best.withStrikes(outcome.strikes())));
    }

    /// Looks for the one fault in the bursts of an application that shows the bug: where the evidence is, or else by bisection.
    private void isolateFault() {
        History history = outcome.history();
        long loadNanos = Features.phaseNanos(history, RunPhase.LOAD);
        LongStream invocations =
                result().violation().evidence().stream()
                        .flatMap(evidence -> evidence.operations().stream())
                        .mapToLong(history::invokedNanos);
        LongStream evidenceTimes =
                LongStream.concat(LongStream.of(result().findEvidenceNanos()), invocations);
        take(new Excerpts(best).before(evidenceTimes.map(nanos -> nanos - loadNanos)));
        boolean isSmaller = true;
        while (isSmaller) {
            isSmaller = take(new Excerpts(best).halves()).isPresent();
        }
    }

    /// Leaves out what came after the evidence. The run is the same until then.
    private void endAtEvidence() {
        long evidenceNanos = result().findEvidenceNanos();
        long endNanos =
                evidenceNanos - Features.phaseNanos(outcome.history(), RunPhase.LOAD) + MILLI;
        take(
                Stream.of(
                        Branching.struckBy(evidenceNanos, best, outcome)
                                .until(Math.clamp(endNanos, 1, best.spec().time().toNanos()))));
    }

    private void milderFaults() {
        if (!isSimulated && best.strikes().size() == strikesAtMilderFaults) {
            return;
        }
        List<Scenario> variants;
        do {
            List<Scenario> milder = new MilderFaults(best, tolerated).variants().toList();
            variants =
                    IntStream.rangeClosed(0, best.plan().episodes().isEmpty() ? MILDER_SEEDS : 0)
                            .boxed()
                            .flatMap(more ->
                                    milder.stream()
                                            .map(plan -> plan.withSeed(plan.spec().seed() + more)))
                            .toList();
        } while (take(variants).isPresent() || takeOneVictim());
        strikesAtMilderFaults = best.strikes().size();
        knowsFaults |= strikesAtMilderFaults <= 1 && !candidates.over();
    }

    private boolean takeOneVictim() {
        return !Symptoms.isOfNodes(bug.check())
                && take(new MilderFaults(best, tolerated).withOneVictim());
    }

    private void endOfLoad() {
        long time = best.spec().time().toNanos();
        take(LongStream.of(8, 4, 2).mapToObj(part -> best.until(time / part)));
        RunPlan plan = best.plan();
        LongStream arrivals = plan.arrivals().stream().mapToLong(Arrival::atNanos);
        LongStream strikes = plan.strikes().stream().mapToLong(Strike::endNanos);
        long end = LongStream.concat(arrivals, strikes).max().orElse(0);
        take(Stream.of(best.until(end + MILLI)));
    }

    private void strikes() {
        leaveOut(best.strikes(), Scenario::withStrikes);
        if (best.strikes().size() > FEW_STRIKES) {
            DeltaDebugging.Test<Strike> test =
                    lists -> {
                        var all = lists.stream().flatMap(this::withStrikesAndOtherSeeds).toList();
                        OptionalInt found = take(all);
                        // Each list has as many candidates.
                        int each = all.size() / lists.size();
                        return found.isEmpty() ? found : OptionalInt.of(found.getAsInt() / each);
                    };
            DeltaDebugging.minimize(best.strikes(), test);
            fixStrikes();
        }
    }

    /// The best scenario with only these strikes, with several seeds each: first with the same affected nodes, then with nodes
    /// that are chosen again.
    private Stream<Scenario> withStrikesAndOtherSeeds(List<Strike> strikes) {
        List<Strike> open = strikes.stream().map(Strike::open).toList();
        return Stream.of(strikes, open).flatMap(some -> withOtherSeeds(best.withStrikes(some)));
    }

    /// With a share, each later change would make other messages late.
    private void listLateMessages() {
        take(Stream.of(new LateStrikes(best).listing(outcome.trace().lateMessages())));
    }

    /// Leaves out the late messages of whole links first, and then ever fewer at once. A long list that resists stays, because its
    /// single messages would use up all runs.
    private void lateMessages() {
        listLateMessages();
        leaveOutLate(listed -> listed.message().link());
        List<LateStrikes.Listed> before;
        do {
            List<LateStrikes.Listed> all = new LateStrikes(best).messages();
            leaveOutLate(listed -> all.indexOf(listed) * MAX_GROUPS_OF_MESSAGES / all.size());
            before = all;
        } while (new LateStrikes(best).messages().size() < before.size());
        take(Stream.of(new LateStrikes(best).tightened()));
    }

    private void leaveOutLate(Function<LateStrikes.Listed, Object> group) {
        Map<Object, List<LateStrikes.Listed>> groups =
                new LateStrikes(best)
                        .messages().stream()
                                .collect(
                                        Collectors.groupingBy(
                                                group, LinkedHashMap::new, Collectors.toList()));
        leaveOut(
                List.copyOf(groups.values()),
                (scenario, kept) ->
                        new LateStrikes(scenario)
                                .keeping(kept.stream().flatMap(List::stream).toList()));
    }

    private void conditions() {
        if (disturbances().isEmpty()) {
            return;
        }
        take(withOtherSeeds(best.under(calm)));
        leaveOut(disturbances(), (it, left) -> it.under(Disturbance.conditions(left, calm)));
    }

    /// Replaces long keys and values, and those with unusual characters.
    private void texts() {
        leaveOut(
                UnusualTexts.in(best.plan()),
                (it, left) -> it.with(UnusualTexts.keeping(left, it.plan())));
    }

    /// Takes the padding from the values, or else most of it.
    private void shortenValues() {
        int bytes = best.rules().settings().valueBytes();
        take(
                Stream.of(0, bytes / 16)
                        .filter(fewer -> fewer == 0 || fewer >= Padding.MIN_BYTES)
                        .distinct()
                        .map(fewer -> best.withRules(best.rules().withValueBytes(fewer))));
    }

    private void retries() {
        leaveOut(
                best.plan().arrivals().stream().filter(it -> !it.retries().isEmpty()).toList(),
                (scenario, left) -> {
                    Set<Arrival> repeated = new HashSet<>(left);
                    return scenario.withArrivals(
                            scenario.plan().arrivals().stream()
                                    .map(it ->
                                            repeated.contains(it) ? it : it.repeated(List.of())));
                });
    }

    private List<Disturbance> disturbances() {
        return Disturbance.of(best.conditions(), calm);
    }

    /// Replaces the bad network by planned deliveries of the disturbed messages that matter. With the deliveries of all disturbed
    /// messages the run would be the same. Without those that were only a little late, it is usually similar.
    ///
    /// @return whether this succeeded with few enough deliveries; otherwise the scenario is unchanged
    private boolean singleOutMessages() {
        List<Disturbance> figures = disturbances();
        boolean disturbed =
                figures.stream().anyMatch(Disturbance::isOfMessages)
                        || best.strikes().stream().anyMatch(Shrinker::disturbsMessages);
        if (!isSimulated || !disturbed || candidates.over()) {
            return false;
        }
        Scenario before = best;
        Outcome beforeOutcome = outcome;
        List<Delivery> all = SimulatedExecutor.deliveries(best);
        List<Disturbance> rest = figures.stream().filter(figure -> !figure.isOfMessages()).toList();
        LongFunction<List<Delivery>> laterThan =
                nanos -> all.stream().filter(it -> !it.isOrdinary(nanos)).toList();
        Stream<List<Delivery>> choices =
                LongStream.of(300, 100, 30, 10, 3)
                        .mapToObj(times -> laterThan.apply(times * calm.latencyNanos()))
                        .flatMap(Shrinker::lastOf)
                        .distinct()
                        .sorted(Comparator.comparingInt(List::size));
        if (take(choices.flatMap(some -> singledOut(before, rest, some)))) {
            deliveries();
        }
        if (best.deliveries().size() > MAX_DELIVERIES) {
            best = before;
            outcome = beforeOutcome;
        }
        return !best.equals(before);
    }

    /// The last deliveries of a list, in three sizes. The violation is usually among the last messages.
    private static Stream<List<Delivery>> lastOf(List<Delivery> all) {
        return IntStream.of(16, 4, 1)
                .map(part -> Math.min(all.size(), MAX_DELIVERIES_TO_TRY / part))
                .mapToObj(most -> all.subList(all.size() - most, all.size()));
    }

    /// The scenario with these deliveries instead of a bad network: without strikes that disturb messages, the same with messages
    /// that may overtake each other, and with those strikes.
    private Stream<Scenario> singledOut(
            Scenario scenario, List<Disturbance> rest, List<Delivery> deliveries) {
        List<Strike> strikes = scenario.strikes();
        List<Strike> others = strikes.stream().filter(strike -> !disturbsMessages(strike)).toList();
        List<Disturbance> disorder = new ArrayList<>(rest);
        disorder.add(Disturbance.disorder());
        Scenario all = scenario.delivering(deliveries).under(Disturbance.conditions(rest, calm));
        Scenario undisturbed = all.withStrikes(others);
        Conditions disorderly = Disturbance.conditions(disorder, calm);
        return Stream.of(undisturbed, undisturbed.under(disorderly), all);
    }

    private static final Set<Control> OF_MESSAGES =
            Set.of(Control.DELAY, Control.LOSE, Control.REPEAT, Control.REORDER);

    private static boolean disturbsMessages(Strike strike) {
        return strike.fault().needs().stream().anyMatch(OF_MESSAGES::contains);
    }

    private void deliveries() {
        leaveOut(best.deliveries(), Scenario::delivering);
    }

    /// Tries smaller clusters. Strikes at remaining nodes keep their nodes, or all strikes choose their nodes again.
    private void nodes() {
        for (int nodes = 1; nodes < best.spec().nodes() && !candidates.over(); nodes++) {
            if (!mayHaveNodes.test(nodes)
                    || !worksByNodes.computeIfAbsent(nodes, this::worksWith)) {
                continue;
            }
            int fewer = nodes;
            List<NodeId> left = NodeId.first(fewer);
            UnaryOperator<Strike> ifPossible =
                    strike -> {
                        Course course = strike.course();
                        boolean remains = course != null && left.containsAll(course.touched());
                        return remains ? strike : strike.open();
                    };
            Scenario now = best;
            Stream<UnaryOperator<Strike>> changes = Stream.of(ifPossible, Strike::open);
            if (take(changes.flatMap(it -> onNodes(now, fewer, it)).distinct())) {
                fixStrikes();
            }
        }
    }

    /// A program that fails on so few nodes even without faults and load has another problem than the bug.
    private boolean worksWith(int nodes) {
        Scenario control = best.withStrikes(List.of()).until(0);
        return isSimulated
                || onNodes(control, nodes, Strike::open)
                        .findFirst()
                        .filter(candidates::passes)
                        .isPresent();
    }

    /// The scenario on fewer nodes, with several seeds; empty if the strikes are impossible there.
    private static Stream<Scenario> onNodes(
            Scenario scenario, int nodes, UnaryOperator<Strike> change) {
        try {
            List<Strike> strikes = scenario.strikes().stream().map(change).toList();
            return withOtherSeeds(scenario.withStrikes(strikes).withNodes(nodes));
        } catch (IllegalArgumentException e) {
            return Stream.of();
        }
    }

    /// The scenario, and the same scenario with other seeds.
    private static Stream<Scenario> withOtherSeeds(Scenario scenario) {
        return IntStream.rangeClosed(0, OTHER_SEEDS)
                .mapToObj(more -> scenario.withSeed(scenario.spec().seed() + more));
    }

    /// Leaves out whole keys and clients first, then single operations, or periods of time if the operations are too many.
    private void operations() {
        leaveOutWhole(arrival -> String.valueOf(arrival.operation().key()));
        leaveOutWhole(Arrival::slot);
        int count = best.plan().arrivals().size();
        if (count <= MAX_SINGLE_OPERATIONS) {
            leaveOut(best.plan().arrivals(), Scenario::withArrivals);
        } else {
            long partNanos = 1 + best.plan().arrivals().getLast().atNanos() / PARTS_OF_LONG_LOAD;
            leaveOutWhole(arrival -> arrival.atNanos() / partNanos);
        }
    }

    private void leaveOutWhole(Function<Arrival, Object> group) {
        leaveOut(
                best.plan().arrivals().stream().map(group).distinct().toList(),
                (scenario, groups) -> {
                    Set<Object> kept = Set.copyOf(groups);
                    return scenario.withArrivals(
                            scenario.plan().arrivals().stream()
                                    .filter(it -> kept.contains(group.apply(it))));
                });
    }

    private void readsAndDemands() {
        if (!isSimulated) {
            // With few demands, a healthy cluster may show no progress. Without its final reads, a
            // user's check may report a loss.
            return;
        }
        leaveOut(best.plan().finalReads(), Scenario::withFinalReads);
        List<Operation> demands = best.plan().demands();
        take(
                IntStream.iterate(2, some -> some < demands.size(), some -> 2 * some)
                        .mapToObj(some -> best.withDemands(demands.subList(0, some))));
    }

    private void clients() {
        int nodes = best.spec().nodes();
        take(
                IntStream.of(1, nodes, 2 * nodes)
                        .filter(fewer -> fewer < best.spec().clients())
                        .filter(fewer -> fewer >= nodes || !best.spec().workload().readsEveryNode())
                        .mapToObj(fewer -> best.withClients(fewer)));
    }

    private boolean endsWithRequests(Strike strike) {
        return best.plan().episodes().stream()
                .map(Episode::disruption)
                .anyMatch(fault ->
                        fault != null && fault.endsWithRequests() && fault.strike().equals(strike));
    }

    private void durations() {
        for (int place = 0; place < best.strikes().size(); place++) {
            int at = place;
            List<Strike> strikes = best.strikes();
            if (endsWithRequests(strikes.get(at))) {
                continue;
            }
            long duration = strikes.get(at).durationNanos();
            take(
                    LongStream.of(MILLI, duration / 8, duration / 4, duration / 2)
                            .filter(shorter -> shorter >= MILLI && shorter < duration)
                            .mapToObj(shorter -> {
                                List<Strike> changed = new ArrayList<>(strikes);
                                changed.set(at, strikes.get(at).lasting(shorter));
                                return best.withStrikes(changed);
                            }));
        }
    }
}
