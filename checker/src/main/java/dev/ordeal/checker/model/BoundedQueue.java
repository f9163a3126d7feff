package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import java.util.List;
import java.util.Optional;

/// A queue that holds only so many elements. If it is full, and only then, `enqueue` (or `offer`) fails or answers `false`.
@Knows(
        reads = "peek size is-empty",
        takes = "dequeue poll",
        refusable = "enqueue offer",
        also = {Also.ENQUEUE, Also.DEQUEUE, Also.PEEK, Also.SIZE},
        replies = "SUCCESS: enqueue")
public record BoundedQueue(String name, long capacity) implements OwnModel<List<Object>> {
    private Queue unbounded() {
        return new Queue(name, Queue.Discipline.FIFO);
    }

    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        return value instanceof Long number && number > 0
                ? Optional.of(new BoundedQueue(named, number))
                : Optional.empty();
    }

    @Override
    public boolean needsInitial() {
        return true;
    }

    @Override
    public List<Object> initial() {
        return unbounded().initial();
    }

    @Override
    public Optional<List<Object>> step(List<Object> state, Call call) {
        if (!adds(call)) {
            return unbounded().step(state, call);
        }
        boolean full = state.size() >= capacity;
        if (refused(call)) {
            return only(full, state);
        }
        List<Object> after = SharedList.of(state).with(state.size(), call.argument());
        return only(!full, after);
    }

    private static boolean adds(Call call) {
        return call.f().equals("enqueue") || call.f().equals("offer");
    }

    private static boolean refused(Call call) {
        return !call.mayHaveHappened() || call.answer().equals(false);
    }

    @Override
    public boolean readOnly(Call call) {
        return adds(call) ? refused(call) : unbounded().readOnly(call);
    }
}
