package dev.ordeal.checker.model;

import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.Vocabulary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A model whose keys begin differently: `kv from keys {"a": 1}`. A state does not know its key, so the first call that changes it
/// chooses the beginning.
///
/// @param starts by the text of a key
record StartingByKey(String name, Model<?> model, Map<String, Begun<?>> starts)
        implements Model<Object> {
    private enum Untouched {
        UNTOUCHED;

        @Override
        public String toString() {
            return "as at first";
        }
    }

    /// A state, and the model that it belongs to: a semaphore has its permits in the model.
    record Begun<S>(Model<S> model, S state) {
        static <S> Begun<S> of(Model<S> model) {
            return new Begun<>(model, model.initial());
        }

        Optional<Begun<S>> step(Call call) {
            return model.step(state, call).map(next -> new Begun<>(model, next));
        }

        @Override
        public String toString() {
            return state.toString();
        }
    }

    /// Empty if the model cannot begin with one of these values.
    static Optional<Model<?>> of(String name, Model<?> model, Map<?, ?> values) {
        Map<String, Begun<?>> starts = new HashMap<>();
        values.forEach((key, value) ->
                begun(model, Absent.visible(value))
                        .ifPresent(start -> starts.put(String.valueOf(key), start)));
        return starts.size() == values.size()
                ? Optional.of(new StartingByKey(name, model, starts))
                : Optional.empty();
    }

    private static Optional<? extends Begun<?>> begun(Model<?> model, Object value) {
        Optional<Model<?>> started = model.startingWith(value, model.name());
        if (started.isPresent()) {
            return Optional.of(Begun.of(started.get()));
        }
        return Models.adding(model)
                .flatMap(f ->
                        filled(
                                Begun.of(model),
                                f,
                                value instanceof List<?> list ? list : List.of(value)));
    }

    private static <S> Optional<Begun<S>> filled(Begun<S> empty, String f, List<?> elements) {
        Optional<Begun<S>> filled = Optional.of(empty);
        for (Object element : elements) {
            Call add =
                    new Call(
                            f,
                            Absent.ABSENT,
                            Absent.visible(element),
                            new Result.Unknown(),
                            Outcome.OK);
            filled = filled.flatMap(begun -> begun.step(add));
        }
        return filled;
    }

    @Override
    public Object initial() {
        return Untouched.UNTOUCHED;
    }

    @Override
    public Optional<Object> step(Object state, Call call) {
        Begun<?> before = state instanceof Begun<?> begun ? begun : start(call.key());
        return before.step(call).map(after -> after.state.equals(before.state) ? state : after);
    }

    private Begun<?> start(Object key) {
        Begun<?> start = starts.get(key.toString());
        if (start == null && model.needsInitial()) {
            throw new IllegalArgumentException("--initial has no value for the key " + key);
        }
        return start == null ? Begun.of(model) : start;
    }

    @Override
    public List<OperationKind> operations() {
        return model.operations();
    }

    @Override
    public Vocabulary vocabulary() {
        return model.vocabulary();
    }

    @Override
    public boolean readOnly(Call call) {
        return model.readOnly(call);
    }
}
