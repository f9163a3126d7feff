package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.AppendList;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.OwnedLock;
import dev.ordeal.checker.model.Queue;
import dev.ordeal.checker.model.UniqueIds;
import dev.ordeal.checker.model.ValueSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// The operations outside a core that may help to put it in an order. Each may have happened at any time after its invocation, or never.
///
/// For a small core in a history of a million operations, most must be left out. An operation that changes nothing
/// never helps. A write to a register helps only if it leads to a value that the core saw. In any model, an operation does not help
/// if no other one depends on its state, and an order ends at a state that can never fit the core ([Model#leadsTo]). In queues,
/// sets, lists, sources of ids and locks with an owner, all operations on one value can be removed from a correct order; so only
/// operations on values of the core can help.
public final class CoreHelpers<S> {
    /// Equal calls, with the ranks of their invocations; the first ones are the best choice.
    public record Kind(Call call, List<Integer> invoked) {}

    private final History history;
    private final Model<S> model;
    private final List<Call> calls;
    private final List<Kind> kinds;

    /// @param required the answered operations of the core; each set `done` has places in this list
    /// @param onKey any operation on the key of the core
    public CoreHelpers(History history, Model<S> model, List<Integer> required, int onKey) {
        this.history = history;
        this.model = model;
        calls = required.stream().map(i -> Call.of(history, i)).toList();
        kinds = find(required, onKey);
    }

    /// In the order of their first invocations.
    public List<Kind> kinds() {
        return kinds;
    }

    /// Whether a remaining operation of the core can never fit.
    public boolean isLost(S state, BitSet done) {
        for (int k = done.nextClearBit(0); k < calls.size(); k = done.nextClearBit(k + 1)) {
            Call goal = calls.get(k);
            if (!model.leadsTo(state, goal)
                    && kinds.stream().noneMatch(h -> model.rescues(h.call, goal))
                    && IntStream.range(0, calls.size())
                            .filter(other -> !done.get(other))
                            .noneMatch(other -> model.rescues(calls.get(other), goal))) {
                return true;
            }
        }
        return false;
    }

    /// Whether a later operation depends on the state.
    public boolean isDependedOn(S state, BitSet done) {
        return IntStream.range(0, calls.size())
                        .filter(k -> !done.get(k) && !model.blind(calls.get(k)))
                        .anyMatch(k -> model.leadsTo(state, calls.get(k)))
                || kinds.stream()
                        .filter(helper -> !model.blind(helper.call))
                        .anyMatch(helper -> model.leadsTo(state, helper.call));
    }

    private List<Kind> find(List<Integer> required, int one) {
        int lastReturn = required.stream().mapToInt(history::returnRank).max().orElse(0);
        BitSet mine = new BitSet();
        required.forEach(mine::set);
        Map<Call, List<Integer>> others = new LinkedHashMap<>();
        IntStream related =
                model.byKey()
                        ? history.operationsOnKey(history.keyId(one))
                        : IntStream.range(0, history.size());
        for (int i : related.toArray()) {
            if (!mine.get(i)
                    && history.outcome(i) != Outcome.FAILED
                    && history.invokeRank(i) < lastReturn) {
                Call call = Call.of(history, i);
                if (!model.readOnly(call)) {
                    others.computeIfAbsent(call, c -> new ArrayList<>()).add(history.invokeRank(i));
                }
            }
        }
        if (isOfIndependentValues(model) && calls.stream().allMatch(this::isOfOneValue)) {
            keepThoseOfTheCore(others);
        } else if (isRegister(others.keySet())) {
            keepThoseThatLeadToTheCore(others);
        }
        return others.entrySet().stream().map(e -> new Kind(e.getKey(), e.getValue())).toList();
    }

    /// Except an operation that counts all elements of a container.
    private boolean isOfOneValue(Call call) {
        return !(model instanceof Queue) || Queue.adds(call.f()) || Queue.takes(call.f());
    }

    private boolean isRegister(Collection<Call> others) {
        return !model.accesses().isEmpty()
                && calls.stream().allMatch(c -> model.accesses().containsKey(c.f()))
                && others.stream().allMatch(c -> model.accesses().containsKey(c.f()));
    }

    /// A removal with an unknown element may concern any value; one in the core may need any of them.
    private void keepThoseOfTheCore(Map<Call, List<Integer>> others) {
        if (calls.stream().anyMatch(CoreHelpers::takesAnything)) {
            return;
        }
        Set<Object> concerned = new HashSet<>();
        calls.forEach(call -> concerned.addAll(concerns(call)));
        others.keySet()
                .removeIf(call ->
                        !takesAnything(call)
                                && concerns(call).stream().noneMatch(concerned::contains));
    }

    private static boolean takesAnything(Call call) {
        return Queue.takes(call.f()) && call.result() instanceof Result.Unknown;
    }

    private static Set<Object> concerns(Call call) {
        Set<Object> values = new HashSet<>();
        values.add(call.argument());
        if (call.result() instanceof Result.Value(var seen)) {
            values.addAll(seen instanceof Collection<?> many ? many : List.of(seen));
        }
        if (!(call.f().equals("acquire") || call.f().equals("release"))) {
            // It has no argument, or found nothing; but a lock may be acquired without an
            // owner.
            values.remove(Absent.ABSENT);
        }
        return values;
    }

    /// Follows compare-and-sets backwards from the values that the core saw. If a compare-and-set in the core was refused, some
    /// other value may help too. It does not matter which one, so it includes the earliest ones, one for each refusal.
    private void keepThoseThatLeadToTheCore(Map<Call, List<Integer>> others) {
        Map<Object, List<Call>> writers = new HashMap<>();
        others.keySet()
                .forEach(c -> writers.computeIfAbsent(written(c), v -> new ArrayList<>()).add(c));
        Set<Object> wanted = new HashSet<>();
        Deque<Object> next = new ArrayDeque<>();
        calls.forEach(call -> next.addAll(seen(call)));
        while (!next.isEmpty()) {
            Object value = next.pop();
            if (wanted.add(value)) {
                writers.getOrDefault(value, List.of()).forEach(c -> next.addAll(seen(c)));
            }
        }
        long refusals = calls.stream().filter(call -> !call.mayHaveHappened()).count();
        Set<Call> spare = new HashSet<>();
        for (Call call : others.keySet()) {
            // They are ordered by their first invocations.
            if (spare.size() < refusals
                    && seen(call).isEmpty()
                    && !wanted.contains(written(call))) {
                spare.add(call);
            }
        }
        others.keySet()
                .removeIf(call ->
                        !wanted.contains(written(call))
                                && !spare.contains(call)
                                && (refusals == 0 || seen(call).isEmpty()));
    }

    private Object written(Call call) {
        return model.accesses().get(call.f()) == Access.CAS ? call.replacement() : call.argument();
    }

    private List<Object> seen(Call call) {
        return switch (model.accesses().get(call.f())) {
            case READ ->
                    call.result() instanceof Result.Value(Object value)
                            ? List.of(value)
                            : List.of();
            case CAS -> List.of(call.expected());
            case null, default -> List.of();
        };
    }

    /// Whether all operations on one value can be removed from a correct order.
    private static boolean isOfIndependentValues(Model<?> model) {
        return model instanceof Queue
                || model instanceof ValueSet
                || model instanceof AppendList
                || model instanceof UniqueIds
                || model instanceof OwnedLock;
    }
}
