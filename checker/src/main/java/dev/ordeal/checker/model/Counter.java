package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.Optional;

/// A number, initially 0 by default. `add` adds its argument, `increment` and `decrement` change it by the argument or by one,
/// `read` returns it, and `add-and-get` returns the new number, as does a change without an argument that answers a number. An
/// unused counter may also be absent. The responses of other changes are ignored, because many clients repeat the argument; readers of
/// histories find out where they are sums.
@Knows(
        reads = "read",
        changes = "add add-and-get increment decrement",
        also = {
            "read: get value count total current fetch load",
            "increment: incr inc incrby",
            "decrement: decr dec decrby subtract",
            "add-and-get: increment-and-get"
        },
        replies = "NUMBER: read")
public record Counter(String name, Long initial) implements OwnModel<Long> {
    public Counter(String name) {
        this(name, 0L);
    }

    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        return value instanceof Long number
                ? Optional.of(new Counter(named, number))
                : Optional.empty();
    }

    @Override
    public Optional<Long> step(Long state, Call call) {
        if (call.f().equals("read")) {
            boolean untouched = state == 0 && call.couldSee(Absent.ABSENT);
            return only(answers(call, state) || untouched, state);
        }
        long next = state + change(call);
        return only(!showsCount(call) || answers(call, next), next);
    }

    private static boolean showsCount(Call call) {
        return call.f().equals("read")
                || call.f().equals("add-and-get")
                || (call.argument() == Absent.ABSENT && Call.number(call.answer()).isPresent());
    }

    /// The count after a call, if its answer is one.
    public Optional<Long> shownCount(Call call) {
        if (!(call.result() instanceof Result.Value(Object answer)) || !showsCount(call)) {
            return Optional.empty();
        }
        return answer == Absent.ABSENT && call.f().equals("read")
                ? Optional.of(0L)
                : Call.number(answer);
    }

    /// Numbers may come back as texts.
    private static boolean answers(Call call, long number) {
        return call.couldSee(number) || call.couldSee(Long.toString(number));
    }

    /// What a call adds to the count.
    public long change(Call call) {
        return switch (call.f()) {
            case "read" -> 0;
            case "add", "add-and-get", "increment" -> call.amount();
            case "decrement" -> -call.amount();
            default -> throw new UnknownOperationException(this, call.f());
        };
    }
}
