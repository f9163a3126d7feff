package dev.ordeal.checker.reach;

import static dev.ordeal.checker.reach.AnswerThresholds.GROUP_SAMPLE;
import static dev.ordeal.checker.reach.AnswerThresholds.LOAD_SAMPLE;
import static dev.ordeal.checker.reach.AnswerThresholds.MIN_STALL_NANOS;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Judges the calls that no fault excuses. After a fault, a node is excused until it serves that kind of call again,
/// or until a slow failover would be over.
final class HealthyTime {
    static final String ADVICE = "if that node serves no clients, let it refuse them at once";

    /// A time of the load without faults.
    private record Window(Calls calls, long fromNanos, long toNanos) {
        long excusedUntilNanos() {
            return fromNanos + Reach.FAILOVER_NANOS;
        }
    }

    private final Calls load;
    private final List<Window> windows = new ArrayList<>();

    HealthyTime(Calls load, List<StrikeRecord> strikes) {
        this.load = load;
        long from = Long.MIN_VALUE;
        for (StrikeRecord strike : strikes) {
            addWindow(from, strike.beganNanos());
            from = Math.max(from, strike.endedNanos());
        }
        addWindow(from, Long.MAX_VALUE);
    }

    private void addWindow(long fromNanos, long toNanos) {
        if (fromNanos < toNanos) {
            windows.add(new Window(load.between(fromNanos, toNanos), fromNanos, toNanos));
        }
    }

    /// Whether some node left most calls of a kind unanswered between the faults, or hardly any call was served there.
    /// Unlike [#gap], this does not excuse the time of a recovery.
    boolean isMostlySilent() {
        Calls calls = load.inAnyOf(windows.stream().map(Window::calls).toList());
        return hardlyServed(calls).isPresent()
                || Stream.concat(Stream.of(calls), calls.byNodeAndKind().stream())
                        .anyMatch(group -> isMostlyUnanswered(group, GROUP_SAMPLE / 2));
    }

    /// Whether some node has answered none of many calls, during the whole load.
    boolean hasSilentNode() {
        return load.by(Call::node).values().stream()
                .anyMatch(calls -> calls.size() >= GROUP_SAMPLE && !calls.any(Call::isAnswered));
    }

    Optional<Obstacle> gap() {
        // The answers before the first fault must not make up for those that are missing after it.
        return Stream.of(gapIn(windows), gapIn(windows.subList(1, windows.size())), stall())
                .flatMap(Optional::stream)
                .max(Comparator.comparing(Obstacle::cause));
    }

    private Optional<Obstacle> gapIn(List<Window> someWindows) {
        Calls calls = load.inAnyOf(someWindows.stream().flatMap(HealthyTime::unexcused).toList());
        List<Optional<Obstacle>> gaps = new ArrayList<>();
        gaps.add(unanswered(calls, "operations", ""));
        calls.by(Call::f).forEach((f, group) -> gaps.add(unanswered(group, f + " operations", "")));
        calls.by(Call::node)
                .forEach((node, group) ->
                        gaps.add(unanswered(group, "operations at " + node, ADVICE)));
        calls.by(call -> call.f() + " operations at " + call.node())
                .forEach((name, group) -> gaps.add(unanswered(group, name, "")));
        gaps.add(hardlyServed(calls));
        return gaps.stream().flatMap(Optional::stream).findFirst();
    }

    private static Stream<Calls> unexcused(Window window) {
        return window.calls.byNodeAndKind().stream()
                .map(group -> group.where(new Recovery(window)::isUnexcused));
    }

    /// Follows the calls of one node and kind through a window, in their order.
    private static final class Recovery {
        private final long nextFaultNanos;
        private long healthyNanos;
        private long latencyNanos;

        Recovery(Window window) {
            nextFaultNanos = window.toNanos;
            healthyNanos = window.excusedUntilNanos();
        }

        boolean isUnexcused(Call call) {
            // The next fault may hit a call that is still under way.
            boolean isUnexcused =
                    call.fromNanos() >= healthyNanos
                            && (call.isServed()
                                    || call.fromNanos() + 2 * latencyNanos < nextFaultNanos);
            if (call.isServed()) {
                healthyNanos = Math.min(healthyNanos, call.toNanos());
                latencyNanos = call.toNanos() - call.fromNanos();
            }
            return isUnexcused;
        }
    }

    private static boolean isMostlyUnanswered(Calls calls, int sample) {
        int missed = calls.where(call -> !call.isAnswered()).size();
        return missed >= sample && 2 * missed > calls.size();
    }

    private static Optional<Obstacle> unanswered(Calls calls, String name, String advice) {
        if (!isMostlyUnanswered(calls, GROUP_SAMPLE)) {
            return Optional.empty();
        }
        Calls missed = calls.where(call -> !call.isAnswered());
        boolean isHopeless =
                missed.size() >= 3 * GROUP_SAMPLE && 4 * missed.size() > 3 * calls.size();
        return Optional.of(
                new Obstacle(
                        isHopeless ? Obstacle.Cause.UNRESPONSIVE : Obstacle.Cause.NOT_OBSERVED,
                        "%s of %s %s got no answer while no fault was in force%s"
                                .formatted(
                                        missed.size(),
                                        calls.size(),
                                        name,
                                        missed.last().quotedError()),
                        advice));
    }

    private static Optional<Obstacle> hardlyServed(Calls calls) {
        Calls missed = calls.where(call -> !call.isServed());
        int served = calls.size() - missed.size();
        if (missed.size() < LOAD_SAMPLE || !AnswerThresholds.areTooFew(served, missed.size())) {
            return Optional.empty();
        }
        return Optional.of(
                new Obstacle(
                        Obstacle.Cause.UNRESPONSIVE,
                        "only %s of %s operations succeeded while no fault was in force%s"
                                .formatted(served, calls.size(), missed.last().quotedError()),
                        ""));
    }

    /// A slow failover is no problem, unless the next faults do not wait for it, and most of the load is lost that way.
    Optional<Obstacle> struckWhileSilent() {
        long silentNanos = 0;
        for (Calls silence : load.writes().runsOf(call -> !call.isServed())) {
            long from = silence.list().getFirst().fromNanos();
            long to = silence.last().fromNanos();
            if (to - from >= MIN_STALL_NANOS
                    && windows.stream()
                            .anyMatch(window -> from < window.fromNanos && window.toNanos < to)) {
                silentNanos += to - from;
            }
        }
        if (silentNanos < 2 * MIN_STALL_NANOS || 2 * silentNanos <= load.spanNanos()) {
            return Optional.empty();
        }
        return Optional.of(
                new Obstacle(
                        Obstacle.Cause.NOT_OBSERVED,
                        String.format(
                                Locale.ROOT,
                                "faults hit a system that was not answering during %.1f s of the %.1f s of load",
                                silentNanos / 1e9,
                                load.spanNanos() / 1e9),
                        Obstacle.SLOWER_PACE));
    }

    /// A system that hangs keeps its clients waiting, so that few calls are made. Only the time shows that.
    private Optional<Obstacle> stall() {
        for (String kind : load.by(Call::kind).keySet()) {
            long stalled = windows.stream().mapToLong(window -> stalledNanos(window, kind)).sum();
            long loadNanos = load.spanNanos();
            if (stalled >= MIN_STALL_NANOS && 2 * stalled > loadNanos) {
                return Optional.of(
                        new Obstacle(
                                Obstacle.Cause.UNRESPONSIVE,
                                String.format(
                                        Locale.ROOT,
                                        "no %s was answered during %.1f s of the %.1f s of load, although no fault was in force",
                                        kind,
                                        stalled / 1e9,
                                        loadNanos / 1e9),
                                ""));
            }
        }
        return Optional.empty();
    }

    /// The total length of the periods of over a second in which calls of this kind were made, and none was served.
    private static long stalledNanos(Window window, String kind) {
        boolean isBuiltIn = kind.equals(Call.READ) || kind.equals(Call.WRITE);
        Predicate<Call> isMissed = call -> isBuiltIn ? !call.isServed() : !call.isAnswered();
        Calls calls = window.calls.where(call -> call.kind().equals(kind));
        Calls healthy =
                calls.dropWhile(
                        isMissed.and(call -> call.fromNanos() < window.excusedUntilNanos()));
        return healthy.runsOf(isMissed).stream()
                .mapToLong(Calls::spanNanos)
                .filter(nanos -> nanos > 1_000_000_000L)
                .sum();
    }
}
