package dev.ordeal.checker.data;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.OperationNames;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.EtcdStore;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.WatchedRegister;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// What the model has not seen of a linearizable history.
///
/// @param doubts about answers that it needs, but could not read
/// @param bounds about answers that it does not need
record Overlooked(List<String> doubts, List<Bound> bounds) {
    /// Limits a valid finding accordingly.
    Finding applyTo(Finding finding) {
        return doubts.isEmpty() ? finding.withBounds(bounds) : finding.withDoubt(doubts.getFirst());
    }

    /// @param checksVersions whether other checks compare the versions in the answers, as in the record of a run
    static Overlooked in(History history, Model<?> model, boolean checksVersions) {
        int silent = 0;
        int answered = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) != Outcome.OK) {
                continue;
            }
            int result = history.resultId(i);
            if (result == Values.NONE && isRead(history, model, i)) {
                silent++;
            }
            if (model.accesses().get(history.f(i)) == Access.WRITE
                    && result != Values.NONE
                    && result != Values.ABSENT
                    && result != history.argumentId(i)) {
                answered++;
            }
        }
        List<String> doubts = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        if (silent > 0) {
            long reads =
                    IntStream.range(0, history.size())
                            .filter(i -> isRead(history, model, i))
                            .count();
            String who = silent == reads ? "none" : String.valueOf(silent);
            String what = silent == reads ? "says" : silent == 1 ? "does not say" : "do not say";
            if (history.takesNilForUnknown() && silent < reads) {
                ignored.add(
                        "%s of %s reads returned nil, and were not compared"
                                .formatted(silent, reads));
            } else {
                doubts.add(
                        "%s of %s reads %s what it saw: a return needs a \"value\", null for absent"
                                .formatted(who, reads, what));
            }
        }
        if (answered > 0) {
            ignored.add(
                    "%s writes answered something else than they wrote, which the model ignores%s"
                            .formatted(
                                    answered,
                                    fitsGetAndSet(history)
                                            ? ": if that is the previous value, take --model get-and-set"
                                            : ""));
        }
        if (!checksVersions
                && model.accesses().isEmpty()
                && !(model instanceof WatchedRegister)
                && Versions.given(history)) {
            ignored.add(
                    "answers came with versions, which the model ignores: revision-register and etcd check them");
        }
        if (model instanceof EtcdStore) {
            IntStream.range(0, history.size())
                    .filter(i -> hasUnreadRevision(history, i))
                    .findFirst()
                    .ifPresent(i ->
                            doubts.add(
                                    "the model ignores answers like that of %s: record a revision as {\"revision\": 7}"
                                            .formatted(Descriptions.operation(history, i))));
        }
        return new Overlooked(
                doubts, ignored.stream().map(Bound.Kind.IGNORED_ANSWERS::saying).toList());
    }

    /// Whether a change of etcd answered a bare number, or a response whose revision is still inside its header.
    private static boolean hasUnreadRevision(History history, int i) {
        int result = history.resultId(i);
        if (history.outcome(i) != Outcome.OK
                || result == Values.NONE
                || result == history.argumentId(i)
                || !Set.of("put", "write", "delete", "cas").contains(history.f(i))) {
            return false;
        }
        Object answer = history.values().get(result);
        return answer instanceof Long
                || (answer instanceof Map<?, ?> map
                        && map.containsKey("header")
                        && !map.containsKey("revision"));
    }

    private static boolean fitsGetAndSet(History history) {
        OperationNames names =
                new OperationNames(
                        Import.USUAL.withVocabulary(
                                KnownOperations.of(LinearizableCheck.PREFIX + "get-and-set")));
        return IntStream.range(0, history.size()).mapToObj(history::f).noneMatch(names::isForeign);
    }

    private static boolean isRead(History history, Model<?> model, int i) {
        return history.outcome(i) == Outcome.OK && model.readOnly(Call.of(history, i));
    }
}
