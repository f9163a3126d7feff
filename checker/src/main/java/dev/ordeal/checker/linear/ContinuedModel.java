package dev.ordeal.checker.linear;

import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.Optional;

/// A model that begins in a later state of another. It asks that model which calls only read, because a read may change the state:
/// the first one of a bank determines its balances.
record ContinuedModel<S>(Model<S> model, S initial) implements Model<S> {
    @Override
    public String name() {
        return model.name();
    }

    @Override
    public Optional<S> step(S state, Call call) {
        return model.step(state, call);
    }

    @Override
    public boolean readOnly(Call call) {
        return model.readOnly(call);
    }

    @Override
    public boolean readOnlyFrom(S state, Call call) {
        return model.readOnlyFrom(state, call);
    }
}
