package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One key of a store whose values are texts or lists: `read`, `write` and `cas` of texts, `append` to a list, `delete`, and
/// `increment` of a text that is a whole number. An absent key differs from an empty text; it counts as an empty list, and as 0.
///
/// An operation that does not fit the kind of the value has no effect, and its failure is no observation.
@Knows(
        reads = "read exists",
        takes = "get-and-delete delete-if-present",
        writes = "write append",
        changes = "delete increment",
        refusable = "cas",
        also = {
            Also.READ,
            Also.WRITE,
            Also.DELETE,
            Also.EXISTS,
            Also.CAS,
            Also.INCREMENT,
            "append: rpush push"
        })
public record ListsAndTexts(String name) implements Cell {
    @Override
    public Object initial() {
        return Absent.ABSENT;
    }

    @Override
    public Optional<Object> changed(Object state, Call call) {
        return switch (call.f()) {
            case "append" -> appended(state, call.argument());
            case "delete" -> Optional.of(Absent.ABSENT);
            case "increment" -> incremented(state, call);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    private static Optional<Object> appended(Object state, Object element) {
        List<?> list = state instanceof List<?> elements ? elements : List.of();
        return only(
                state == Absent.ABSENT || state instanceof List,
                Stream.concat(list.stream(), Stream.of(element)).toList());
    }

    private static Optional<Object> incremented(Object state, Call call) {
        long by = call.amount();
        Object before = state == Absent.ABSENT ? "0" : state;
        return (before instanceof String ? KeyValue.sum(before, by) : Optional.<Long>empty())
                .map(sum -> (Object) Long.toString(sum))
                .filter(call::couldSee);
    }

    /// A sum is a text too, even if the answers were recorded as numbers.
    @Override
    public Optional<Object> step(Object state, Call call) {
        return Cell.super.step(state, inTexts(call));
    }

    private static Call inTexts(Call call) {
        Result result =
                call.result() instanceof Result.Value(Object seen)
                        ? new Result.Value(text(seen))
                        : call.result();
        Object argument =
                call.f().equals("cas")
                        ? List.of(text(call.expected()), text(call.replacement()))
                        : call.f().equals("append") ? call.argument() : text(call.argument());
        return new Call(call.f(), call.key(), argument, result, call.outcome());
    }

    private static Object text(Object value) {
        return value instanceof Long number ? number.toString() : value;
    }

    /// An absent key, or a list, leads to longer lists.
    @Override
    public boolean growsTo(Object state, Object later) {
        return state.equals(later)
                || (later instanceof List<?> longer
                        && (state == Absent.ABSENT
                                || (state instanceof List<?> list
                                        && list.size() <= longer.size()
                                        && longer.subList(0, list.size()).equals(list))));
    }

    @Override
    public boolean leadsTo(Object state, Call later) {
        Call goal = inTexts(later);
        return goal.f().equals("append")
                ? state == Absent.ABSENT || state instanceof List<?>
                : Cell.super.leadsTo(state, goal);
    }

    @Override
    public boolean rescues(Call call, Call goal) {
        return Cell.super.rescues(inTexts(call), goal);
    }
}
