package dev.ordeal.checker.data;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.elements.DeclarationRules;
import dev.ordeal.checker.elements.ElementRules;
import dev.ordeal.checker.elements.ListRules;
import dev.ordeal.checker.elements.SetRules;
import dev.ordeal.checker.events.RefusedFinalReads;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.DeclaredList;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.ValueSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Checks that data is linearizable and was read back: an element that nobody looked for may be lost.
///
/// @param name of the check
/// @param adds the operation that adds an element
/// @param reads the operation that returns all elements
public record ReadBack(String name, Model<?> model, String adds, String reads) {
    private static final List<ReadBack> ALL =
            List.of(
                    new ReadBack("list-append", new AppendList("append-list"), "append", "read"),
                    new ReadBack("set", new ValueSet("set"), "add", "read"),
                    new ReadBack(
                            "declared-lists", new DeclaredList("declared-list"), "declare", "read"),
                    // Each watch delivers all writes of its key, so they are a list.
                    new ReadBack(
                            "watch",
                            new AppendList("list of writes", "write", "watch"),
                            "write",
                            "watch"));

    public static Optional<ReadBack> named(String check) {
        return ALL.stream().filter(it -> it.name.equals(check)).findFirst();
    }

    public Check check(Check data) {
        return Check.of(
                name,
                (run, bounds) -> {
                    Verdict verdict = data.check(run, bounds).verdict();
                    return readBack(verdict, run.history(), bounds.startExplaining());
                });
    }

    private ElementRules rules(History history, Budget budget) {
        return switch (model) {
            case ValueSet set -> new SetRules(history, budget);
            case DeclaredList list -> new DeclarationRules(history, budget);
            default -> new ListRules(history, budget);
        };
    }

    private static final class Key {
        /// The rank of the last return of an acknowledged addition.
        int added = -1;

        /// The rank of the last invocation of a successful read.
        int read = -1;

        boolean seen;
    }

    private Finding readBack(Verdict verdict, History history, Budget budget) {
        Map<Integer, Key> keys = new HashMap<>();
        int acknowledged = 0;
        int answered = 0;
        for (int i = 0; i < history.size(); i++) {
            Key key = keys.computeIfAbsent(history.keyId(i), id -> new Key());
            if (history.outcome(i) != Outcome.OK) {
                continue;
            }
            if (history.f(i).equals(adds)) {
                acknowledged++;
                key.added = Math.max(key.added, history.returnRank(i));
            } else if (history.f(i).equals(reads)) {
                answered++;
                int list = history.resultId(i);
                key.read = history.invokeRank(i);
                key.seen |= history.values().isList(list) && history.values().listSize(list) > 0;
            }
        }
        long seen = keys.values().stream().filter(key -> key.seen).count();
        long unread = keys.values().stream().filter(key -> key.read < key.added).count();
        Set<String> refusing = RefusedFinalReads.in(history).keySet();
        List<String> open = new ArrayList<>();
        if (acknowledged == 0) {
            open.add("no %s was acknowledged, so there is nothing to lose".formatted(adds));
        } else if (seen == 0) {
            open.add("no read saw an element, so it is unknown whether they are still there");
        } else if (unread > 0 && (model instanceof AppendList || !refusing.isEmpty())) {
            open.add(
                    "%s of %s keys were not read after their last %s, so it is unknown whether that element is still there"
                            .formatted(unread, keys.size(), adds));
        }
        Set<String> silent = model instanceof ValueSet ? silentNodes(history, refusing) : Set.of();
        if (!silent.isEmpty()) {
            open.add(
                    "%s answered no read at the end, so it is unknown whether elements are missing there"
                            .formatted(String.join(", ", silent)));
        }
        String valid =
                "%s acknowledged elements on %s keys were read back"
                        .formatted(acknowledged, keys.size());
        Map<String, Integer> broken =
                verdict instanceof Verdict.Violated
                        ? rules(history, budget).broken(adds, reads)
                        : Map.of();
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("keys", keys.size());
        if (model instanceof DeclaredList) {
            figures.put("rounds", keys.size());
        }
        figures.put("acknowledged", acknowledged);
        figures.put("reads", answered);
        figures.put("seen", seen);
        figures.put("broken", broken);
        Rule.Kind kind = model instanceof ValueSet ? Rule.Kind.SET : Rule.Kind.LIST;
        List<Rule> rules = Rule.of(kind, broken.keySet());
        Finding finding =
                Finding.of(
                        name,
                        List.of(),
                        open,
                        valid,
                        Compared.of(acknowledged, Unit.ELEMENT).and(answered, Unit.READ),
                        rules,
                        figures);
        return verdict instanceof Verdict.Valid ? finding : finding.with(verdict);
    }

    /// Returns the nodes that neither answered nor refused a read at the end of a run. An element may be missing on one node only.
    private Set<String> silentNodes(History history, Set<String> refusing) {
        Set<String> silent = new TreeSet<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.PhaseEntered(long began, RunPhase phase)
                    && phase == RunPhase.FINAL) {
                List<Operation> all = history.operations();
                all.stream().map(Operation::node).filter(Objects::nonNull).forEach(silent::add);
                all.stream()
                        .filter(it -> it.f().equals(reads) && it.outcome() == Outcome.OK)
                        .filter(it -> it.invokedNanos() >= began && it.node() != null)
                        .forEach(it -> silent.remove(it.node()));
            }
        }
        silent.removeAll(refusing);
        return silent;
    }
}
