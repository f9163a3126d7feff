package dev.ordeal.virtual.protocol;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;

/// Follows the transactions of one session. A call is described before the server answers it, so the requests predict the state, and the
/// status in a response corrects it.
final class Transactions {
    private final IntSupplier numbers;
    private final Set<String> written = new TreeSet<>();

    /// 0 if none is open.
    private int current;

    private boolean autocommits = true;

    Transactions(IntSupplier numbers) {
        this.numbers = numbers;
    }

    /// Takes what the session's next request would do on its own, and returns what it does in its transaction.
    Access next(Access alone) {
        CallEffect effect = alone.effect();
        if (effect == CallEffect.BEGIN || (!autocommits && effect != CallEffect.NONE)) {
            open();
        }
        if (current == 0) {
            return alone;
        }
        written.addAll(alone.writes());
        boolean commits = effect == CallEffect.COMMIT && !written.isEmpty();
        Access access =
                new Access(
                        effect,
                        alone.reads(),
                        commits ? List.copyOf(written) : alone.writes(),
                        current,
                        commits);
        if (effect == CallEffect.COMMIT || effect == CallEffect.ROLLBACK) {
            close();
        }
        return access;
    }

    /// Without autocommit, any request begins a transaction.
    void setAutocommit(boolean isOn) {
        autocommits = isOn;
    }

    /// Takes the server's status after its response to the latest request.
    void correct(boolean isOpen) {
        if (!isOpen) {
            close();
        } else if (current == 0) {
            // A procedure may have begun it, and written anything.
            open();
            written.add(Access.ANY);
        }
    }

    void open() {
        if (current == 0) {
            current = numbers.getAsInt();
        }
    }

    void close() {
        current = 0;
        written.clear();
    }
}
