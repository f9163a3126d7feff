package dev.ordeal.results.site;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.files.RunSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds runs by words, for `ordeal results list`. The search box of the index has the same rule in `run-query.js`, and searches the same
/// [texts][#describe].
///
/// A run must have every word of the query, at the beginning of one of its own. A number that follows a name must be whole, so `seed 1`
/// and `k1` find neither `seed 17` nor `k10`. A verdict selects the runs with that verdict, unless the query quotes a sentence.
public final class RunQuery {
    private static final Set<String> VERDICTS =
            Set.of("valid", "violated", "undecided", RunSummary.FAILED, RunSummary.UNFINISHED);

    private static final Pattern TERM =
            Pattern.compile(
                    "(?:seed|process|client|strike|term) -?\\d+(?![^\\s,])|\\d+ node|no faults|[^\\s,]+");

    private static final Pattern SHRUNK = Pattern.compile("\\d{8}-\\d{6}-shrunk-");

    private final String query;
    private final List<String> verdicts;
    private final List<Predicate<String>> terms;

    public RunQuery(String typed) {
        query = normalize(typed);
        List<String> words = TERM.matcher(query).results().map(MatchResult::group).toList();
        verdicts = words.stream().filter(VERDICTS::contains).toList();
        terms = words.stream().map(RunQuery::compile).toList();
    }

    public boolean matches(Run run) {
        if (terms.isEmpty()) {
            return true;
        }
        String text = describe(run);
        boolean isQuote = query.contains(" ") && text.contains(query);
        return (isQuote || verdicts.stream().allMatch(run.summary().verdict()::equals))
                && terms.stream().allMatch(term -> term.test(text));
    }

    /// Returns what the index shows of a run, and its name, in lower case and with each fact in its own line.
    static String describe(Run run) {
        RunSummary summary = run.summary();
        List<String> facts = new ArrayList<>();
        facts.add(run.name());
        facts.add(
                summary.startedAt()
                        .substring(
                                0,
                                Math.min(summary.startedAt().length(), "2000-01-01T00:00".length()))
                        .replace('T', ' '));
        facts.add("seed " + summary.seed());
        facts.add(summary.verdict());
        facts.add(summary.sentence());
        facts.add(summary.system());
        facts.add(summary.workload());
        facts.add(RunFacts.clusterWord(summary.cluster()));
        facts.add(Plural.plain(summary.nodes(), "node"));
        facts.addAll(summary.faults().isEmpty() ? List.of("no faults") : summary.faults());
        facts.addAll(summary.violated());
        facts.addAll(summary.disturbances().keySet());
        summary.bounds().forEach(bound -> facts.add("bound: " + bound.kind()));
        if (summary.bug() != null) {
            facts.add("planted: " + summary.bug());
        }
        if (!summary.excuses().isEmpty()) {
            facts.add("excused evidence");
        }
        if (SHRUNK.matcher(run.name()).lookingAt()) {
            facts.add("shrunk copy");
        }
        return String.join("\n", facts).toLowerCase(Locale.ROOT);
    }

    /// Rewrites the options of `ordeal run` as the index shows them: `--nodes 3 --seed=17` becomes `3 node seed 17`.
    private static String normalize(String typed) {
        return typed.toLowerCase(Locale.ROOT)
                .replaceAll("\\s+", " ")
                .replaceAll("--nodes[ =](\\d+)|\\b(\\d+) nodes?\\b", "$1$2 node")
                .replaceAll("--seed[ =]?", "seed ")
                .replaceAll("--(system|cluster|faults)[ =]?", "")
                .strip();
    }

    private static Predicate<String> compile(String term) {
        String before = Character.isLetterOrDigit(term.codePointAt(0)) ? "(?<![\\p{L}\\p{N}])" : "";
        String after = term.matches("\\p{L}.*\\d") ? "(?!\\d)" : "";
        return Pattern.compile(before + Pattern.quote(term) + after).asPredicate();
    }
}
