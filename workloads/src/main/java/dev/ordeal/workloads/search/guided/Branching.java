package dev.ordeal.workloads.search.guided;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.coverage.Features;
import dev.ordeal.workloads.search.strategy.Window;
import dev.ordeal.workloads.session.Attempt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds when a violation became inevitable. From several moments the run goes on a few times, with other randomness and without new
/// strikes. The interval in which the share of bad runs rises most is halved again and again.
///
/// @param run of the plan, which has a timing
record Branching(Scenario plan, Attempt run, Predicate<Scenario> isBad, BooleanSupplier isOver) {
    private static final int BRANCHES = 4;
    private static final int HALVINGS = 7;
    private static final int MOST_EVENTS = 60;

    /// When the first violation of a run was plain.
    static long evidenceNanos(Attempt violated) {
        History history = violated.history();
        Verdict.Violated verdict =
                (Verdict.Violated) violated.outcome().judgement().violated().getFirst().verdict();
        long ofClients =
                verdict.evidence().stream()
                        .limit(1)
                        .flatMap(evidence -> evidence.operations().stream())
                        .mapToLong(i ->
                                history.outcome(i) == Outcome.OK
                                        ? history.returnedNanos(i)
                                        : history.invokedNanos(i))
                        .max()
                        .orElse(-1);
        return ofClients >= 0
                ? ofClients
                : history.nemesis(NemesisEvent.NodeFailed.class)
                        .filter(failure -> failure.excuse().isEmpty())
                        .mapToLong(NemesisEvent::timeNanos)
                        .findFirst()
                        .orElse(history.endNanos());
    }

    /// Empty if there was no time for two moments.
    Optional<Inevitability> find() throws InterruptedException {
        List<Inevitability.Moment> moments =
                new ArrayList<>(List.of(measure(0), measure(evidenceNanos(run))));
        if (isOver.getAsBoolean()) {
            return Optional.empty();
        }
        for (int i = 0; i < HALVINGS; i++) {
            int jump = Inevitability.jump(moments);
            if (moments.get(jump).bad() <= moments.get(jump - 1).bad()) {
                break;
            }
            Inevitability.Moment middle =
                    measure((moments.get(jump - 1).atNanos() + moments.get(jump).atNanos()) / 2);
            if (isOver.getAsBoolean()) {
                break;
            }
            moments.add(jump, middle);
        }
        int jump = Inevitability.jump(moments);
        return Optional.of(
                new Inevitability(
                        moments,
                        between(moments.get(jump - 1).atNanos(), moments.get(jump).atNanos())));
    }

    /// The plan with only those strikes that had come at a time of its run.
    static Scenario struckBy(long atNanos, Scenario plan, Attempt run) {
        long loadNanos = Features.phaseNanos(run.history(), RunPhase.LOAD);
        Set<Integer> struck =
                run.history()
                        .nemesis(NemesisEvent.FaultInjected.class)
                        .filter(event -> event.timeNanos() <= atNanos)
                        .map(event -> event.fault().id())
                        .collect(Collectors.toSet());
        return plan.withStrikes(
                plan.plan().strikes().stream()
                        .filter(strike ->
                                strike.trigger() == null
                                        ? loadNanos + strike.atNanos() <= atNanos
                                        : struck.contains(strike.id()))
                        .toList());
    }

    private Inevitability.Moment measure(long atNanos) throws InterruptedException {
        Scenario begun = struckBy(atNanos, plan, run);
        Timing timing = Objects.requireNonNull(plan.timing());
        List<Campaign.Unit<Boolean>> branches = new ArrayList<>();
        for (int seed = 1; seed <= BRANCHES; seed++) {
            Scenario branch = begun.withTiming(timing.branched(atNanos, seed));
            branches.add(() -> !isOver.getAsBoolean() && isBad.test(branch));
        }
        List<Boolean> results = new ArrayList<>();
        new Threads().run(branches.iterator(), results::add);
        return new Inevitability.Moment(atNanos, Collections.frequency(results, true), BRANCHES);
    }

    /// The faults of an interval, and its rarest events.
    private List<Inevitability.Line> between(long fromNanos, long toNanos) {
        Map<String, Long> counts =
                run.events().stream()
                        .collect(Collectors.groupingBy(Event::kind, Collectors.counting()));
        Stream<Inevitability.Line> faults =
                run.history()
                        .nemesis(NemesisEvent.FaultInjected.class)
                        .map(struck ->
                                new Inevitability.Line(
                                        struck.timeNanos(),
                                        String.join(", ", struck.nodes()),
                                        "fault " + struck.fault().fault() + cuts(struck)));
        Stream<Inevitability.Line> events =
                run.events().stream()
                        .sorted(
                                Comparator.comparingLong(
                                        event -> counts.getOrDefault(event.kind(), 0L)))
                        .map(event ->
                                new Inevitability.Line(
                                        event.nanos(),
                                        event.machine(),
                                        event.line().isEmpty()
                                                ? event.kind()
                                                : "log " + event.line()));
        return Stream.concat(faults, events)
                .filter(line ->
                        line.atNanos() >= fromNanos && line.atNanos() <= toNanos + Window.MILLI)
                .limit(MOST_EVENTS)
                .sorted(Comparator.comparingLong(Inevitability.Line::atNanos))
                .toList();
    }

    private static String cuts(NemesisEvent.FaultInjected struck) {
        return struck.cut().isEmpty()
                ? ""
                : struck.cut().stream()
                        .map(link -> link.from() + "→" + link.to())
                        .collect(Collectors.joining(", ", ": cuts ", ""));
    }
}
