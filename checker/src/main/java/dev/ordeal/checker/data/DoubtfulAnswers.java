package dev.ordeal.checker.data;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.answers.SecondReading;
import dev.ordeal.checker.answers.SecondReading.Weight;
import dev.ordeal.checker.answers.UnclearAnswer;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Exhausted;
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

/// Makes a finding undecided if it depends on what an answer means, and names the options that decide it. Each is tried first.
///
/// @param check judges the same record with another history
/// @param isTrial whether the history is that of such an option, so that only its verdict matters
public record DoubtfulAnswers(
        History history,
        Vocabulary words,
        BiFunction<History, Bounds, Finding> check,
        Bounds bounds,
        boolean isTrial) {

    private static final String NO_VIOLATION = " there is no violation";
    private static final String NOT_DECIDED = " it was not decided";

    public Finding judge() {
        Finding finding = Observations.require(limit(check.apply(history, bounds)), history, words);
        return isTrial ? finding : UnreadRequests.limit(finding, history);
    }

    /// The verdict that the user gets with the option that gives this history.
    private Verdict trial(History other, long startNanos) {
        Duration rest = bounds.time().minusNanos(System.nanoTime() - startNanos);
        if (!rest.isPositive()) {
            return new Verdict.Undecided("no time was left");
        }
        try {
            return new DoubtfulAnswers(
                            other,
                            words,
                            check,
                            bounds.withTime(rest).withExplainTime(Duration.ZERO),
                            true)
                    .judge()
                    .verdict();
        } catch (Exhausted e) {
            return new Verdict.Undecided(e.why());
        }
    }

    private Finding limit(Finding finding) {
        long start = System.nanoTime();
        List<UnclearAnswer> unclear = history.doubts().unclearAnswers();
        if (finding.verdict() instanceof Verdict.Violated violated) {
            // Unclear answers have unknown outcomes, so a violation holds whatever they mean.
            return finding.with(unlessExplained(violated));
        }
        if (!unclear.isEmpty()) {
            Stream<String> sentences =
                    unclear.stream()
                            .map(answer ->
                                    isTrial
                                            ? answer.sentence()
                                            : TriedAdvice.sentence(
                                                    answer, history, other -> trial(other, start)));
            return finding.with(new Verdict.Undecided(sentences.collect(Collectors.joining("; "))));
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
                        undecided(
                                readings,
                                defaults(history) + outcome(defaults(history), start),
                                accusing(readings, start),
                                violated));
            }
        }
        return finding;
    }

    /// What comes of rules under which the check finds no violation.
    private String outcome(String rules, long startNanos) {
        return isTrial
                        || trial(history.doubts().withAnswers(rules), startNanos)
                                instanceof Verdict.Valid
                ? NO_VIOLATION
                : NOT_DECIDED;
    }

    /// The rules of readings that show a violation. If other readings would excuse it, they are ruled out.
    private String accusing(List<SecondReading> readings, long startNanos) {
        History other = history.doubts().under(readings);
        return isTrial
                        || other.doubts().readings().isEmpty()
                        || trial(other, startNanos) instanceof Verdict.Violated
                ? rules(readings)
                : rules(readings) + "," + defaults(other);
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
        Verdict fallback = violated;
        for (List<SecondReading> readings : combinations(history.doubts().readings())) {
            Duration rest = bounds.time().minusNanos(System.nanoTime() - start);
            if (!rest.isPositive()) {
                return fallback instanceof Verdict.Undecided
                        ? fallback
                        : undecided(
                                readings,
                                rules(readings) + NOT_DECIDED,
                                defaults(history),
                                violated);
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
            if (verdict instanceof Verdict.Violated) {
                continue;
            }
            if (outcome(rules(readings), start).equals(NO_VIOLATION)) {
                return undecided(
                        readings, rules(readings) + NO_VIOLATION, defaults(history), violated);
            }
            // A later reading may decide the history.
            if (fallback instanceof Verdict.Violated) {
                fallback =
                        undecided(
                                readings,
                                rules(readings) + NOT_DECIDED,
                                defaults(history),
                                violated);
            }
        }
        return fallback;
    }

    /// All that the user could say, the shortest first.
    static List<List<SecondReading>> combinations(List<SecondReading> readings) {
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
    private static String defaults(History history) {
        return joined(history.doubts().readings(), reading -> reading.f() + "=default", ",");
    }

    private static String joined(
            List<SecondReading> readings, Function<SecondReading, String> part, String between) {
        return readings.stream().map(part).distinct().collect(Collectors.joining(between));
    }
}
