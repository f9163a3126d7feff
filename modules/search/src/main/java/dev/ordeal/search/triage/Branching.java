package dev.ordeal.search.triage;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.search.Search;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Finds when a violation became inevitable. From several moments the run goes on a few times, with other randomness and without new
/// strikes. The interval in which the share of bad runs rises most is split again and again, at a strike or an operation.
///
/// @param shrunk its plan has a timing
record Branching(Shrunk shrunk, Cancellation deadline) {
    private static final int BRANCHES = 4;
    private static final int HALVINGS = 7;
    private static final int MOST_EVENTS = 60;
    private static final long BEFORE_STRIKE_NANOS = 1_000_000;

    /// Empty if there was no time for two moments.
    Optional<Inevitability> find() throws InterruptedException {
        List<Inevitability.Moment> moments =
                new ArrayList<>(List.of(measure(0), measure(shrunk.findEvidenceNanos())));
        if (deadline.isCancelled()) {
            return Optional.empty();
        }
        for (int i = 0; i < HALVINGS; i++) {
            int jump = Inevitability.jump(moments);
            if (moments.get(jump).bad() <= moments.get(jump - 1).bad()) {
                break;
            }
            OptionalLong split =
                    split(
                            shrunk.outcome().history(),
                            moments.get(jump - 1).atNanos(),
                            moments.get(jump).atNanos());
            if (split.isEmpty()) {
                break;
            }
            Inevitability.Moment middle = measure(split.getAsLong());
            if (deadline.isCancelled()) {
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

    /// The median of the moments within an interval just before and at which a strike came, or else of those at which an operation began or
    /// ended. Empty if there is none.
    static OptionalLong split(History history, long fromNanos, long toNanos) {
        LongStream strikes =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .flatMapToLong(strike ->
                                LongStream.of(
                                        strike.timeNanos() - BEFORE_STRIKE_NANOS,
                                        strike.timeNanos()));
        LongStream operations =
                IntStream.range(0, history.size())
                        .boxed()
                        .flatMapToLong(
                                i -> LongStream.of(history.invokedNanos(i), history.lastNanos(i)));
        return Stream.of(strikes, operations)
                .map(times ->
                        times.filter(nanos -> nanos > fromNanos && nanos < toNanos)
                                .sorted()
                                .toArray())
                .filter(times -> times.length > 0)
                .mapToLong(times -> times[times.length / 2])
                .findFirst();
    }

    /// The plan with only those strikes that had come at a time of its run.
    static Scenario struckBy(long atNanos, Scenario plan, Outcome run) {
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
        Scenario begun = struckBy(atNanos, shrunk.scenario(), shrunk.outcome());
        Timing timing = Objects.requireNonNull(begun.timing());
        List<Boolean> results = new ArrayList<>();
        new Search(begun.spec().cluster(), deadline)
                .atMost(BRANCHES)
                .run(
                        index -> begun.withTiming(timing.branched(atNanos, index + 1)),
                        done ->
                                results.add(
                                        shrunk.violation().bug().isIn(done.outcome().judgement())));
        return new Inevitability.Moment(atNanos, Collections.frequency(results, true), BRANCHES);
    }

    /// The faults of an interval, and its rarest events.
    private List<Inevitability.Line> between(long fromNanos, long toNanos) {
        Outcome run = shrunk.outcome();
        Map<String, Long> counts =
                run.trace().events().stream()
                        .collect(
                                Collectors.groupingBy(Event::recurringKind, Collectors.counting()));
        Stream<Inevitability.Line> faults =
                run.history()
                        .nemesis(NemesisEvent.FaultInjected.class)
                        .map(struck ->
                                new Inevitability.Line(
                                        struck.timeNanos(),
                                        String.join(", ", struck.nodes()),
                                        "fault " + struck.fault().fault() + cuts(struck)));
        Stream<Inevitability.Line> events =
                run.trace().events().stream()
                        .sorted(
                                Comparator.comparingLong(
                                        event -> counts.getOrDefault(event.recurringKind(), 0L)))
                        .map(event ->
                                new Inevitability.Line(
                                        event.nanos(),
                                        event.machine(),
                                        event.line().isEmpty()
                                                ? event.kind()
                                                : "log " + event.line()));
        return Stream.concat(faults, events)
                .filter(line ->
                        line.atNanos() >= fromNanos && line.atNanos() <= toNanos + 1_000_000)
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
