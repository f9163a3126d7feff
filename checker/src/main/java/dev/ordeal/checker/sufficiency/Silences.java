package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.events.FaultPeriods.Period;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.reach.Reach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The times of the load in which clients sent operations and none got an answer. A fault that strikes a silent system tests nothing.
///
/// A correct system is silent, too: during the fault that began the silence, in the failover from it, and while faults
/// [leave it unable to answer][FaultPeriods#availableNanos]. The rest of a silence is *unexplained*.
final class Silences {
    private static final long SECOND = 1_000_000_000L;

    /// A shorter pause is no silence. A fault within this distance of the beginning of a silence counts as its cause.
    private static final long MIN_NANOS = SECOND;

    /// Less silence in all says nothing, because two elections in a row take as long.
    private static final long MIN_TOTAL_NANOS = 5 * SECOND;

    /// A silence may outlast its fault by this much, even if the next fault has begun.
    private static final long ELECTION_NANOS = 2 * SECOND;

    /// On an overloaded machine, one silence of this length spoils the run, however long its load went on afterwards.
    private static final long STALL_NANOS = 15 * SECOND;

    /// So do shorter ones that add up to this, and to a quarter of the load.
    private static final long TOTAL_STALL_NANOS = 10 * SECOND;

    /// A single operation may have gone to the one node that was down.
    private static final int MIN_UNANSWERED = 2;

    private record Gap(long fromNanos, long toNanos) {
        long nanos() {
            return toNanos - fromNanos;
        }
    }

    private final History history;
    private final String subject;
    private final FaultPeriods faults;
    private final boolean isOverloaded;
    private final long loadNanos;
    private final long endNanos;
    private final List<Gap> gaps = new ArrayList<>();

    private Silences(
            History history, FaultPeriods faults, String subject, Predicate<Operation> counts) {
        this.history = history;
        this.subject = subject;
        this.faults = faults;
        isOverloaded = Overload.in(history).isPresent();
        long ended = Math.min(history.enteredNanos(RunPhase.HEAL), history.endNanos());
        long began = Math.min(history.enteredNanos(RunPhase.LOAD), ended);
        loadNanos = ended - began;
        endNanos = ended;
        LongStream.Builder answers = LongStream.builder().add(ended);
        LongStream.Builder unanswered = LongStream.builder();
        for (Operation operation : history.operations()) {
            if (operation.invokedNanos() < began || !counts.test(operation)) {
                continue;
            }
            if (!OperationProgress.isAnswered(history, operation)) {
                unanswered.add(operation.invokedNanos());
            } else {
                boolean hasEnd = operation.returnedNanos() != Operation.NEVER;
                answers.add(
                        Math.min(
                                ended,
                                hasEnd ? operation.returnedNanos() : operation.invokedNanos()));
            }
        }
        findGaps(answers.build().sorted().toArray(), unanswered.build().sorted().toArray());
    }

    /// Those of all operations or, if only the writes or only the reads were mostly unanswered, those of that kind.
    static Silences of(RunRecord run, FaultPeriods faults) {
        History history = run.history();
        Silences ofAll = new Silences(history, faults, "operation", operation -> true);
        // Only the workloads with this check say which of their operations read.
        if (ofAll.dominate() || !run.checks().contains(Progress.NAME)) {
            return ofAll;
        }
        Predicate<Operation> reads =
                operation -> Operation.reads(operation.f(), operation.argument());
        Silences ofWrites = new Silences(history, faults, "write", reads.negate());
        if (ofWrites.dominate()) {
            return ofWrites;
        }
        Silences ofReads = new Silences(history, faults, "read", reads);
        return ofReads.dominate() ? ofReads : ofAll;
    }

    /// A gap begins with an unanswered operation, so the idle time of a light load is none.
    private void findGaps(long[] answerNanos, long[] unansweredNanos) {
        int next = 0;
        for (long answer : answerNanos) {
            int first = next;
            while (next < unansweredNanos.length && unansweredNanos[next] < answer) {
                next++;
            }
            if (next - first >= MIN_UNANSWERED && answer - unansweredNanos[first] >= MIN_NANOS) {
                gaps.add(new Gap(unansweredNanos[first], answer));
            }
        }
    }

    /// Whether the system was silent for most of the time in which it could have answered, or an overload stalled it.
    boolean dominate() {
        if (isOverloaded && hasStalled()) {
            return true;
        }
        long answeringNanos = loadNanos - silentNanos();
        // The limit keeps a trickle of answers from passing as a series of elections.
        long electionsNanos =
                Math.min(
                        answeringNanos,
                        ELECTION_NANOS
                                * gaps.stream().filter(gap -> !causesOf(gap).isEmpty()).count());
        return coverMostOfLoad() && unexplainedNanos() - electionsNanos > answeringNanos;
    }

    private boolean hasStalled() {
        LongSummaryStatistics stalls = stalls();
        return stalls.getMax() >= STALL_NANOS
                || stalls.getSum() >= Math.max(TOTAL_STALL_NANOS, loadNanos / 4);
    }

    /// Of each silence, the time in which the faults allowed an answer.
    private LongSummaryStatistics stalls() {
        return gaps.stream()
                .mapToLong(gap -> faults.availableNanos(gap.fromNanos, gap.toNanos))
                .summaryStatistics();
    }

    /// Whether the reader of a valid verdict should know about them.
    boolean areNotable() {
        return coverMostOfLoad() || (isOverloaded && stalls().getMax() >= MIN_TOTAL_NANOS);
    }

    /// Whether it was silent for most of the load, perhaps rightly.
    private boolean coverMostOfLoad() {
        return silentNanos() >= MIN_TOTAL_NANOS && 2 * silentNanos() > loadNanos;
    }

    boolean isEmpty() {
        return gaps.isEmpty();
    }

    private long silentNanos() {
        return gaps.stream().mapToLong(Gap::nanos).sum();
    }

    private long unexplainedNanos() {
        return gaps.stream()
                .mapToLong(gap ->
                        faults.availableNanos(
                                Math.clamp(explainedUntil(gap), gap.fromNanos, gap.toNanos),
                                gap.toNanos))
                .sum();
    }

    /// A failover only explains a silence if it ended within the load and before the next disruption, and if the machine did not slow it down.
    private long explainedUntil(Gap gap) {
        List<Period> causes = causesOf(gap);
        long lifted = causes.stream().mapToLong(Period::toNanos).max().orElse(gap.fromNanos);
        boolean isFailover =
                !isOverloaded
                        && !causes.isEmpty()
                        && gap.toNanos < endNanos
                        && faults.during(gap.fromNanos, gap.toNanos).stream()
                                .filter(Period::disrupts)
                                .allMatch(causes::contains);
        return isFailover ? lifted + Reach.FAILOVER_NANOS : lifted;
    }

    private List<Period> causesOf(Gap gap) {
        return faults.during(gap.fromNanos - MIN_NANOS, gap.fromNanos + MIN_NANOS).stream()
                .filter(Period::disrupts)
                .toList();
    }

    /// Only if there is a silence.
    String sentence() {
        Gap longest = gaps.stream().max(Comparator.comparingLong(Gap::nanos)).orElseThrow();
        return String.format(
                Locale.ROOT,
                "no %s was answered during %.1f s of the %.1f s of load, and the longest silence lasted %.1f s, from %.1f s on%s",
                subject,
                silentNanos() / 1e9,
                loadNanos / 1e9,
                longest.nanos() / 1e9,
                longest.fromNanos / 1e9,
                firstError(longest));
    }

    private String firstError(Gap gap) {
        return IntStream.range(0, history.size())
                .filter(i -> history.invokedNanos(i) == gap.fromNanos && history.error(i) != null)
                .mapToObj(i -> " (first error: %.100s)".formatted(history.error(i)))
                .findFirst()
                .orElse("");
    }
}
