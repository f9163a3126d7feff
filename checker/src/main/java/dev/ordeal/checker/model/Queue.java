package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Numbers;
import java.util.List;
import java.util.Optional;

/// A container whose elements are removed one at a time in the order of its discipline; if it is empty, the answer is absent.
/// `enqueue`, `push`, `insert` add; `dequeue`, `pop`, `poll` remove; `peek`, `size` (or `len`) and `is-empty` only read.
@Knows(
        reads = "peek size len is-empty",
        writes = "enqueue push insert",
        takes = "dequeue pop poll",
        also = {Also.ENQUEUE, Also.DEQUEUE, Also.PEEK, Also.SIZE, "is-empty: empty"})
public record Queue(String name, Discipline discipline) implements OwnModel<List<Object>> {
    /// Which element is removed next.
    public enum Discipline {
        /// The oldest.
        FIFO,
        /// The youngest.
        LIFO,
        /// The smallest number, or the first text; the oldest of equals.
        PRIORITY
    }

    @Override
    public List<Object> initial() {
        return SharedList.empty();
    }

    /// Elements are in the order of their removal.
    @Override
    public Optional<List<Object>> step(List<Object> state, Call call) {
        if (adds(call.f())) {
            SharedList<Object> shared = SharedList.of(state);
            return Optional.of(shared.with(place(shared, call.argument()), call.argument()));
        }
        Object first = state.isEmpty() ? Absent.ABSENT : state.getFirst();
        if (!takes(call.f())) {
            Object answer =
                    switch (call.f()) {
                        case "peek" -> first;
                        case "is-empty" -> state.isEmpty();
                        case "size", "len" -> (long) state.size();
                        default -> throw new UnknownOperationException(this, call.f());
                    };
            return only(call.couldSee(answer), state);
        }
        if (!call.couldSee(first)) {
            return Optional.empty();
        }
        return Optional.of(state.isEmpty() ? state : SharedList.of(state).without(0));
    }

    private int place(SharedList<Object> state, Object element) {
        return switch (discipline) {
            case FIFO -> state.size();
            case LIFO -> 0;
            case PRIORITY -> state.count(other -> compare(other, element) <= 0);
        };
    }

    /// Whether this operation adds its argument.
    public static boolean adds(String f) {
        return f.equals("enqueue") || f.equals("push") || f.equals("insert");
    }

    /// Whether this operation removes an element and returns it.
    public static boolean takes(String f) {
        return f.equals("dequeue") || f.equals("pop") || f.equals("poll");
    }

    /// Numbers by size, then texts by their characters.
    public static int compare(Object a, Object b) {
        if (a instanceof Long x && b instanceof Long y) {
            return x.compareTo(y);
        }
        if (a instanceof Number x && b instanceof Number y) {
            return Numbers.compare(x, y);
        }
        if (a instanceof Number || b instanceof Number) {
            return a instanceof Number ? -1 : 1;
        }
        return a.toString().compareTo(b.toString());
    }
}
