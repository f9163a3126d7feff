package dev.ordeal.junit;

import dev.ordeal.checker.history.PlainValues;
import dev.ordeal.nemesis.client.Operation;
import java.util.random.RandomGenerator;

/// The choices for one operation of a test's [own load][SystemOrdeal#operations]. All operations are drawn before the run and stored
/// in its plan, so a draw must depend on nothing else.
public final class Draw {

    /// Above every value that the planner hands out.
    private static final long FURTHER_VALUES = 10_000_000_000L;

    private final String key;
    private final String firstValue;
    private final RandomGenerator random;
    private int valuesTaken;

    Draw(String key, String firstValue, RandomGenerator random) {
        this.key = key;
        this.firstValue = firstValue;
        this.random = random;
    }

    /// The key that was drawn for this operation: `k1`, `k2`, …
    public String key() {
        return key;
    }

    /// Returns a value that no other operation or call of this method has, so that a read shows which write it saw. It consists of
    /// digits. The first one of a draw fits into an `int`, and further ones into a `long`.
    public String fresh() {
        int taken = valuesTaken++;
        return taken == 0
                ? firstValue
                : Long.toString(taken * FURTHER_VALUES + Long.parseLong(firstValue));
    }

    /// The source of all other choices. The seed of the run determines it.
    public RandomGenerator random() {
        return random;
    }

    /// Creates an operation on the [#key]. Built-in operations that need an argument, such as `write`, `append`, `add` and `enqueue`,
    /// get a [#fresh] one; `increment` gets 1, and `cas` expects the last value that a client saw. Others get none.
    public Operation operation(String name) {
        if (name.equals(Operation.INCREMENT)) {
            return Operation.increment(key, 1);
        }
        return new Operation(name, key, Operation.needsArgument(name) ? fresh() : null);
    }

    /// Creates an operation on the [#key] with an argument: a text, a number, a boolean, an enum, or a record, list, set or map of
    /// these. The client and the model get it back with `argument(Type.class)`.
    public Operation operation(String name, Object argument) {
        return new Operation(name, key, PlainValues.convert(argument));
    }
}
