package dev.ordeal.results.report.summary;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.report.findings.Findings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// A judgement in a line.
///
/// @param verdict `valid`, `violated` or `undecided`
/// @param engine the engines that decided; empty if none was needed
/// @param reason the engine that decided and why, such as `distinct: no value is written twice`; empty if none was needed
/// @param millis the total time of the checks that were measured
public record Summary(String verdict, String sentence, String engine, String reason, long millis) {
    public static Summary of(Judgement judgement) {
        Map<String, String> whys = new LinkedHashMap<>();
        Map<String, Integer> keys = new LinkedHashMap<>();
        double millis = 0;
        for (Finding finding : judgement.findings()) {
            millis += Math.max(0, Findings.millis(finding));
            // Results that are not valid come first, because the sentence is about them.
            Findings.keys(finding).forEach(key -> whys.putIfAbsent(key.engine(), key.why()));
            finding.details()
                    .engines()
                    .forEach((engine, some) -> keys.merge(engine, some, Integer::sum));
        }
        List<String> reasons = new ArrayList<>();
        whys.forEach((engine, why) -> {
            String part = " for " + Plural.of(keys.getOrDefault(engine, 0), "key");
            reasons.add(engine + (whys.size() == 1 ? "" : part) + ": " + why);
        });
        Verdict verdict = judgement.verdict();
        List<Finding> judged = Findings.promises(judgement).toList();
        String sentence =
                verdict instanceof Verdict.Valid && judged.size() == 1
                        ? judged.getFirst().verdict().sentence()
                                + Findings.describeLimits(judgement)
                        : Findings.headline(judgement);
        return new Summary(
                verdict.label(),
                Printable.line(sentence),
                engine(judgement, whys),
                String.join("; ", reasons),
                Math.round(millis));
    }

    /// A sentence of this judgement without the rows that it quotes as JSON, for a reader who gets them as a table.
    public static String withoutRows(String sentence, Judgement judgement) {
        String brief = sentence;
        for (Finding finding : judgement.violated()) {
            for (Evidence evidence : Findings.evidence(finding)) {
                brief = brief.replace(evidence.sentence(), FindingCard.sentence(finding, evidence));
            }
        }
        return brief;
    }

    private static String engine(Judgement judgement, Map<String, String> whys) {
        Stream<String> engines =
                judgement.findings().stream().map(Findings::engine).filter(Objects::nonNull);
        return String.join(", ", whys.isEmpty() ? engines.toList() : whys.keySet());
    }
}
