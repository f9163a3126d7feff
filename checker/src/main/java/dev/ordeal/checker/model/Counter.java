package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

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
            boolean untouched = state == 0 && call.couldAnswer(Absent.ABSENT);
            return only(answers(call, state) || untouched, state);
        }
        long next = state + change(call);
        boolean answers =
                call.f().equals("add-and-get")
                        || (call.argument() == Absent.ABSENT
                                && Call.number(call.answer()).isPresent());
        return only(!answers || answers(call, next), next);
    }

    /// Numbers may come back as texts.
    private static boolean answers(Call call, long number) {
        return call.couldAnswer(number) || call.couldAnswer(Long.toString(number));
    }

    private long change(Call call) {
        return switch (call.f()) {
            case "add", "add-and-get", "increment" -> call.amount();
            case "decrement" -> -call.amount();
            default -> throw new UnknownOperationException(this, call.f());
        };
    }
}
