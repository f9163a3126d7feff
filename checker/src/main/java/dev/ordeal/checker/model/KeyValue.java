package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import java.util.Optional;
import java.util.Set;

/// One key of a key/value store: `get`, `put`, `append` (to the text), `delete`, `cas`, `increment`, `decrement`; also `read`
/// and `write`. `put-if-absent` answers what was there, or whether it took effect; `compare-and-delete` deletes only its argument.
/// `exists` and `delete-if-present` answer whether the key had a value, and `get-and-delete` answers the value.
///
/// `increment` adds its argument (by default 1) to a whole number and returns the sum; an absent key counts as 0. The sum is [Computed]:
/// it may come back as a number or as a text, whatever was written before.
///
/// @param initial the value of a key before its first write; the empty text for stores that have no absent keys
@Knows(
        reads = "get read exists read-or-absent",
        takes = "get-and-delete delete-if-present",
        writes = "put write append cas-or-same",
        changes = "delete increment decrement",
        refusable = "cas put-if-absent compare-and-delete",
        also = {
            Also.GET,
            Also.PUT,
            Also.DELETE,
            Also.EXISTS,
            "get-and-delete: getdel",
            Also.CAS,
            Also.INCREMENT,
            Also.DECREMENT,
            "put-if-absent: set-if-absent insert-if-absent create-if-absent setnx set-nx",
            "compare-and-delete: delete-if delete-if-equals remove-if remove-if-equals"
        })
public record KeyValue(String name, Object initial) implements Cell {
    /// What a change answers that took effect.
    private static final Set<Object> DONE = Set.of(true, 1L, "OK", "true");

    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        return Optional.of(new KeyValue(named, value));
    }

    @Override
    public Optional<Object> changed(Object state, Call call) {
        return switch (call.f()) {
            case "append" -> Optional.of(Computed.of(text(state) + call.argument()));
            case "delete" -> Optional.of(deleted());
            case "compare-and-delete" ->
                    only(
                            holds(state, call.argument()) == call.mayHaveHappened(),
                            call.mayHaveHappened() ? deleted() : state);
            case "put-if-absent" -> putIfAbsent(state, call);
            case "increment" -> increment(state, call, call.amount());
            case "decrement" -> increment(state, call, -call.amount());
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    private Optional<Object> putIfAbsent(Object state, Call call) {
        boolean absent = state.equals(deleted());
        if (!call.mayHaveHappened()) {
            return only(!absent && call.couldSee(state, this::holds), state);
        }
        Object answer = call.answer();
        boolean refused = call.refused() || answer.equals(0L);
        return absent
                ? only(
                        answer == Absent.ABSENT
                                || DONE.contains(answer)
                                || answer.equals(call.argument()),
                        call.argument())
                : only(answer != Absent.ABSENT && (refused || holds(state, answer)), state);
    }

    private static String text(Object state) {
        return state == Absent.ABSENT ? "" : state.toString();
    }

    @Override
    public Object deleted() {
        return initial.equals("") ? initial : Absent.ABSENT;
    }

    @Override
    public boolean holds(Object state, Object value) {
        return Computed.same(state, value);
    }

    private Optional<Object> increment(Object state, Call call, long by) {
        return sum(state.equals(deleted()) ? 0L : state, by)
                .map(sum -> (Object) new Computed(sum))
                .filter(sum -> call.answer() == Absent.ABSENT || holds(sum, call.answer()));
    }

    /// A whole number plus another one; empty if it is none, or if the sum is too large.
    static Optional<Long> sum(Object held, long by) {
        return (held instanceof Computed computed
                        ? Optional.of(computed.number())
                        : Call.number(held))
                .filter(number -> ((number ^ (number + by)) & (by ^ (number + by))) >= 0)
                .map(number -> number + by);
    }

    /// A text leads to all texts of which it is a prefix, also if they are read as numbers.
    @Override
    public boolean growsTo(Object state, Object later) {
        return holds(state, later) || text(later).startsWith(text(state));
    }

    @Override
    public boolean blind(Call call) {
        return Cell.super.blind(call) || call.f().equals("append");
    }
}
