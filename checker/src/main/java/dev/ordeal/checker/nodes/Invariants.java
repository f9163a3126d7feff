package dev.ordeal.checker.nodes;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Titles;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Reports the rules that an observer of the running nodes saw broken.
public final class Invariants {
    public static final String NAME = "invariants";

    private Invariants() {}

    public static Finding check(History history) {
        Predicate<String> selected = rule -> !RepeatedAnswers.RULES.contains(rule);
        Compared compared = Compared.of(history.size(), Unit.OPERATION);
        return check(
                history,
                NAME,
                selected,
                "no step broke a rule of the algorithm during " + compared.words(Unit.OPERATION),
                compared);
    }

    /// @param selected selects the rules to report
    static Finding check(
            History history,
            String name,
            Predicate<String> selected,
            String none,
            Compared compared) {
        List<Evidence> broken = new ArrayList<>();
        Set<String> rules = new LinkedHashSet<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.RuleBroken breach && selected.test(breach.rule())) {
                rules.add(breach.rule());
                String sentence = Titles.of(name, breach.rule()) + ": " + breach.sentence();
                broken.add(
                        new Evidence(timed(sentence, breach.timeNanos()), List.of(), List.of())
                                .breaking(breach.rule())
                                .seenAt(breach.timeNanos()));
            }
        }
        Map<String, Object> figures = Map.of("rules broken", List.copyOf(rules));
        List<Rule> all = Rule.of(Rule.Kind.ALGORITHM, rules);
        return Finding.of(name, broken, List.of(), none, compared, all, figures);
    }

    static String timed(String sentence, long nanos) {
        return String.format(Locale.ROOT, "%s (at %.3f s)", sentence, nanos / 1e9);
    }
}
