package dev.ordeal.results.report.findings;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.Titles;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.results.report.words.Descriptions;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class Findings {
    private Findings() {}

    /// The verdict in one sentence. For a valid run the judgement has only the sentence of the first check, so all checks are
    /// listed instead.
    public static String headline(Judgement judgement) {
        Verdict verdict = judgement.verdict();
        return verdict instanceof Verdict.Valid
                ? "every check holds: "
                        + promises(judgement)
                                .filter(finding -> !finding.isNotExercised())
                                .map(Finding::check)
                                .collect(Collectors.joining(", "))
                        + describeLimits(judgement)
                : verdict.sentence();
    }

    /// Returns the end of the sentence of a valid run, which says what it has left out.
    public static String describeLimits(Judgement judgement) {
        return judgement.bounds().stream()
                        .filter(bound -> bound.kind() == Bound.Kind.CHECK_OFF)
                        .map(bound -> "; " + bound.sentence())
                        .collect(Collectors.joining())
                + MistakeTable.describeLeftOut(judgement)
                + (judgement.wasCutShort() ? "; but the run was cut short" : "");
    }

    /// Replaces the untested mistakes in the sentence of a valid run by their number, for a reader who has just seen them.
    public static String shortenLimits(String sentence, Judgement judgement) {
        long leftOut = judgement.mistakes().stream().filter(TestedMistake::isLeftOut).count();
        return leftOut == 0
                ? sentence
                : sentence.replace(
                        MistakeTable.describeLeftOut(judgement),
                        "; %s could not be tested".formatted(Plural.of(leftOut, "mistake")));
    }

    /// Returns the findings of all checks except `assumptions`.
    public static Stream<Finding> promises(Judgement judgement) {
        return judgement.findings().stream().filter(Finding::isAboutAPromise);
    }

    /// Whether this finding says that too little was tested, although another check found a violation.
    public static boolean isMoot(Finding finding, Judgement judgement) {
        return !finding.isAboutAPromise()
                && finding.verdict() instanceof Verdict.Undecided
                && !judgement.violated().isEmpty();
    }

    /// Lists what a reader must know who sees only the verdict: the bounds of a valid run, except those that its headline names, and
    /// the warnings of an old record. A violation needs none of them.
    public static List<String> listLimits(Judgement judgement) {
        if (!judgement.violated().isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        judgement.findings().stream()
                                .flatMap(finding -> finding.details().warnings().stream())
                                .map("Warning: "::concat),
                        judgement.bounds().stream()
                                .filter(bound -> bound.kind() != Bound.Kind.UNTESTED_MISTAKE)
                                .filter(bound -> bound.kind() != Bound.Kind.CHECK_OFF)
                                .map(Bound::toLine))
                .toList();
    }

    /// The evidence, or the progress of an undecided check.
    public static List<Evidence> evidence(Finding finding) {
        return switch (finding.verdict()) {
            case Verdict.Valid ignored -> List.of();
            case Verdict.Violated violated -> violated.evidence();
            case Verdict.Undecided undecided -> undecided.progress();
        };
    }

    /// Returns at most `limit` pieces of evidence, in their order. The kinds take turns, so that a frequent one hides no other.
    public static List<Evidence> sampleEvidence(Finding finding, int limit) {
        List<Evidence> pieces = evidence(finding);
        Map<String, Integer> counts = new HashMap<>();
        int[] turns = new int[pieces.size()];
        for (int i = 0; i < turns.length; i++) {
            turns[i] = counts.merge(pieces.get(i).symptom(), 1, Integer::sum);
        }
        return IntStream.range(0, turns.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> turns[i]))
                .limit(limit)
                .sorted()
                .map(pieces::get)
                .toList();
    }

    /// The violated findings, beginning with that of the verdict, and then the undecided ones that show how far they got.
    public static List<Finding> withEvidence(Judgement judgement) {
        Stream<Finding> undecided =
                judgement.findings().stream()
                        .filter(finding ->
                                finding.verdict() instanceof Verdict.Undecided
                                        && !evidence(finding).isEmpty()
                                        && !isMoot(finding, judgement));
        return Stream.concat(judgement.violated().stream(), undecided).toList();
    }

    /// What went wrong, in a few words; empty if the evidence has neither a kind nor a rule.
    public static String title(Finding finding, Evidence piece) {
        return Titles.of(finding.check(), piece.symptom());
    }

    public static String label(Finding finding) {
        return finding.isNotExercised() ? "not exercised" : finding.verdict().label();
    }

    public static String sign(Finding finding) {
        return finding.isNotExercised() ? "–" : sign(finding.verdict());
    }

    public static String sign(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Valid ignored -> "✓";
            case Verdict.Violated ignored -> "✕";
            case Verdict.Undecided ignored -> "?";
        };
    }

    /// The duration of the check, or -1.
    public static double millis(Finding finding) {
        Duration time = finding.details().time();
        return time == null ? -1 : time.toNanos() / 1e6;
    }

    /// The engine that decided, or several with their numbers of keys; null if the check has none.
    public static @Nullable String engine(Finding finding) {
        SortedMap<String, Integer> engines = finding.details().engines();
        if (engines.size() < 2) {
            return engines.isEmpty() ? null : engines.firstKey();
        }
        return engines.entrySet().stream()
                .map(it -> it.getKey() + " (" + Plural.of(it.getValue(), "key") + ")")
                .collect(Collectors.joining(", "));
    }

    /// Why this engine decided; null if there is no single reason.
    public static @Nullable String why(Finding finding) {
        List<String> whys =
                finding.details().keys().stream().map(KeyResult::why).distinct().toList();
        return whys.size() == 1 ? whys.getFirst() : null;
    }

    /// The results of each key, those that are not valid first.
    public static List<KeyResult> keys(Finding finding) {
        return finding.details().keys().stream()
                .sorted(Comparator.comparing(key -> key.state() == KeyResult.State.VALID))
                .toList();
    }

    /// The operations to show: all of a violation, or the end of an order.
    public static List<Integer> shown(History history, Finding finding, Evidence piece, int most) {
        if (finding.verdict() instanceof Verdict.Undecided) {
            List<Integer> order = piece.operations();
            return order.subList(Math.max(0, order.size() - Math.min(most, 16)), order.size());
        }
        NamedInSentence named = new NamedInSentence(history, piece);
        List<Integer> operations = named.operations();
        return operations.size() <= most ? operations : named.operations(most);
    }

    /// The numbers among the figures, such as `steps 1,204`.
    public static List<String> figures(Finding finding) {
        return finding.details().figures().entrySet().stream()
                .filter(e -> e.getValue() instanceof Number)
                .map(e -> figure(nameFigure(finding, e.getKey()), (Number) e.getValue()))
                .toList();
    }

    /// The verdict of a run stores the number of its failed operations under the key `refused`, but that includes errors.
    private static String nameFigure(Finding finding, String key) {
        return key.equals("refused") && !finding.isAboutAPromise() ? "failed" : key;
    }

    public static Map<String, Object> rest(Finding finding) {
        Map<String, Object> rest = new TreeMap<>(finding.details().figures());
        rest.values().removeIf(it -> it instanceof Number || List.of().equals(it));
        return rest;
    }

    private static String figure(String key, Number number) {

        String value =
                key.endsWith("Nanos")
                        ? Descriptions.span(number.longValue())
                        : number instanceof Double
                                ? number.toString()
                                : Descriptions.count(number.longValue());
        return toWords(key) + " " + value;
    }

    /// Turns the name of a figure into words: `failedCas` becomes `failed cas`. Other names, such as `G2-item`, stay as they are.
    public static String toWords(String name) {
        return name.matches("[a-z][a-zA-Z0-9]*")
                ? name.replace("Nanos", "")
                        .replaceAll("([a-z])([A-Z])", "$1 $2")
                        .toLowerCase(Locale.ROOT)
                : name;
    }
}
