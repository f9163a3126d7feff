package dev.ordeal.checker;

import dev.ordeal.checker.answers.SecondReading;
import dev.ordeal.checker.answers.SecondReading.Weight;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Vocabulary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes a finding undecided if it depends on what an answer means, and names the options that decide it.
///
/// @param check judges the same record with another history
record DoubtfulAnswers(
        History history,
        Vocabulary words,
        BiFunction<History, Bounds, Finding> check,
        Bounds bounds) {

    private static final String NO_VIOLATION = " there is no violation";
    private static final String NOT_DECIDED = " it was not decided";

    Finding limit(Finding finding) {
        List<String> unclear = history.doubts().unclear();
        if (finding.verdict() instanceof Verdict.Violated violated) {
            // Unclear answers have unknown outcomes, so a violation holds whatever they mean.
            return finding.with(unlessExplained(violated));
        }
        if (!unclear.isEmpty()) {
            return finding.with(new Verdict.Undecided(String.join("; ", unclear)));
        }
        List<SecondReading> strong =
                history.doubts().readings().stream().filter(this::doubtsAValidHistory).toList();
        for (List<SecondReading> readings : combinations(strong)) {
            boolean complete =
                    strong.stream().allMatch(one -> readings.stream().anyMatch(one::excludes));
            if (complete
                    && check.apply(history.doubts().under(readings), bounds).verdict()
                            instanceof Verdict.Violated violated) {
                return finding.with(
                        undecided(readings, defaults() + NO_VIOLATION, rules(readings), violated));
            }
        }
        return finding;
    }

    private boolean doubtsAValidHistory(SecondReading reading) {
        return switch (reading.weight()) {
            case WEAK, USUAL -> false;
            case STRONG -> true;
            case STRONG_IF_FREE ->
                    FreeLocks.wereRefused(history, history.doubts().under(List.of(reading)));
        };
    }

    private Verdict unlessExplained(Verdict.Violated violated) {
        long start = System.nanoTime();
        for (List<SecondReading> readings : combinations(history.doubts().readings())) {
            Duration rest = bounds.time().minusNanos(System.nanoTime() - start);
            if (!rest.isPositive()) {
                return undecided(readings, rules(readings) + NOT_DECIDED, defaults(), violated);
            }
            History other = history.doubts().under(readings);
            boolean weak = readings.stream().anyMatch(reading -> reading.weight() == Weight.WEAK);
            if (weak
                    && violated.evidence().stream().noneMatch(piece -> isReadLater(other, piece))) {
                continue;
            }
            Verdict verdict =
                    check.apply(other, bounds.withTime(rest).withExplainTime(Duration.ZERO))
                            .verdict();
            if (!(verdict instanceof Verdict.Violated)) {
                String outcome = verdict instanceof Verdict.Valid ? NO_VIOLATION : NOT_DECIDED;
                return undecided(readings, rules(readings) + outcome, defaults(), violated);
            }
        }
        return violated;
    }

    /// All that the user could say, the shortest first.
    private static List<List<SecondReading>> combinations(List<SecondReading> readings) {
        List<List<SecondReading>> combinations = new ArrayList<>(List.of(List.of()));
        for (SecondReading reading : readings) {
            for (List<SecondReading> others : List.copyOf(combinations)) {
                if (others.stream().noneMatch(reading::excludes)) {
                    combinations.add(Stream.concat(others.stream(), Stream.of(reading)).toList());
                }
            }
        }
        return combinations.stream().skip(1).sorted(Comparator.comparingInt(List::size)).toList();
    }

    private boolean isReadLater(History other, Evidence evidence) {
        int last = evidence.operations().stream().max(Comparator.naturalOrder()).orElse(0);
        return IntStream.range(last, other.size())
                .anyMatch(i ->
                        other.keyId(i) == other.keyId(last)
                                && words.denial(other.f(i)) == Denial.NOTHING
                                && Observations.observes(other, words, i));
    }

    private Verdict undecided(
            List<SecondReading> readings,
            String excusing,
            String accusing,
            Verdict.Violated violated) {
        return new Verdict.Undecided(
                "%s: the answers of %s have two usual meanings. With --answers %s. With --answers %s it is violated: %s"
                        .formatted(
                                history.doubts().place(readings),
                                joined(readings, SecondReading::f, " and "),
                                excusing,
                                accusing,
                                violated.sentence()));
    }

    static String rules(List<SecondReading> readings) {
        return joined(readings, reading -> reading.f() + reading.rule(), ",");
    }

    /// Rules out every second reading, so that one more command decides.
    private String defaults() {
        return joined(history.doubts().readings(), reading -> reading.f() + "=default", ",");
    }

    private static String joined(
            List<SecondReading> readings, Function<SecondReading, String> part, String between) {
        return readings.stream().map(part).distinct().collect(Collectors.joining(between));
    }
}
