package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A list that only grows: `append` adds an element at its end, and `read` returns all; without elements also absent.
public record AppendList(String name, String append, String read) implements Model<List<Object>> {
    public AppendList(String name) {
        this(name, "append", "read");
    }

    @Override
    public List<OperationKind> operations() {
        return List.of(OperationKind.withValue(append), OperationKind.of(read));
    }

    @Override
    public Map<String, String> synonyms() {
        return append.equals("append")
                ? Also.names(
                        List.of("append: add push rpush push-back", "read: get list lrange all"))
                : Map.of();
    }

    @Override
    public Vocabulary vocabulary() {
        return Also.withReplies(Model.super.vocabulary(), "ELEMENTS: " + read);
    }

    @Override
    public List<Object> initial() {
        return SharedList.empty();
    }

    @Override
    public Optional<List<Object>> step(List<Object> state, Call call) {
        if (call.f().equals(append)) {
            return Optional.of(SharedList.of(state).with(state.size(), call.argument()));
        }
        if (!call.f().equals(read)) {
            throw new UnknownOperationException(this, call.f());
        }
        boolean none = state.isEmpty() && call.couldSee(Absent.ABSENT);
        return only(none || call.couldSee(state), state);
    }

    /// A list leads to all lists of which it is a prefix.
    @Override
    public boolean leadsTo(List<Object> state, Call goal) {
        return goal.f().equals(append)
                || switch (goal.result()) {
                    case Result.Unknown() -> true;
                    case Result.Value(List<?> seen) ->
                            state.size() <= seen.size()
                                    && state.equals(seen.subList(0, state.size()));
                    case Result.Value(Object seen) -> step(state, goal).isPresent();
                };
    }

    @Override
    public boolean rescues(Call call, Call goal) {
        return false;
    }

    @Override
    public boolean blind(Call call) {
        return call.f().equals(append);
    }

    @Override
    public boolean readOnly(Call call) {
        return call.f().equals(read);
    }
}
