package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.commit.Breaches;
import dev.ordeal.checker.history.History;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Rules for the data that clients saw. Collects those that were broken, and the reasons why it is uncertain that none was.
@SuppressWarnings("AnnotateFormatMethod") // the annotation would need a library
public abstract class DataRules {
    final History history;
    final Budget budget;
    private final String name;
    private final Breaches breaches;
    private final TreeSet<String> open = new TreeSet<>();
    private final Map<String, Damage> amountByRule = new HashMap<>();
    private boolean hasUnclearAnswer;

    /// @param name of the check
    DataRules(String name, History history, Budget budget) {
        this.name = name;
        this.history = history;
        this.budget = budget;
        this.breaches = new Breaches(history);
    }

    public abstract Finding check();

    final Object the(int operation) {
        return breaches.the(operation);
    }

    final void broken(String sentence, Object... parts) {
        breaches.add(sentence, parts);
    }

    /// Sets the amount of the damage that the cases of a rule describe.
    final void count(String rule, Damage amount) {
        if (amount.count() > 0) {
            amountByRule.put(rule, amount);
        }
    }

    /// A reason why the check cannot be certain.
    final void open(String why, Object... parts) {
        open.add(why.formatted(parts));
    }

    final boolean hasDoubt() {
        return !open.isEmpty();
    }

    /// Keeps the check from being valid because of an answer that it cannot use. Only the first one is named.
    final void notUnderstood(int operation, String expected) {
        if (!hasUnclearAnswer) {
            open(
                    "the check %s does not understand %s: it expects %s",
                    name, the(operation), expected);
        }
        hasUnclearAnswer = true;
    }

    final IllegalArgumentException unknown(int operation, String known) {
        return new IllegalArgumentException(
                "the check %s has no operation \"%s\" (it knows %s): say which of them it is with --operations %2$s=NAME"
                        .formatted(name, history.f(operation), known));
    }

    /// @param valid the sentence if no rule was broken and there is no reason for doubt
    final Finding finding(String valid, Compared compared, Map<String, Object> details) {
        Map<String, Object> all = new LinkedHashMap<>(details);
        all.put("broken", breaches.counts());
        List<Evidence> evidence =
                breaches.first().stream()
                        .map(it ->
                                new Evidence(it.whole(), it.operations(), List.of())
                                        .breaking(it.rule()))
                        .toList();
        List<Rule> rules = Rule.of(Rule.Kind.DATA, breaches.counts().keySet());
        return Finding.of(
                name,
                Damage.addToFirstOfRule(evidence, amountByRule),
                open,
                valid,
                compared,
                rules,
                all);
    }
}
