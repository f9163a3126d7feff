package dev.ordeal.workloads.run.clients;

import dev.ordeal.nemesis.client.Operation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Six digits that turn the planned keys into keys that no earlier run had: with the tag 481230, `k1` becomes `k481230001`.
///
/// The new name is still the old prefix and a number that fits into 32 bits, because clients tell the type of a key from its
/// prefix, and may parse its number.
///
/// @param keptUpTo the keys with a number up to this one keep their names
/// @param inArguments the keys that also get the tag where the argument of an operation names them
public record KeyTag(int digits, int keptUpTo, Set<String> inArguments) {
    private static final int NUMBER_DIGITS = 3;

    /// Longer numbers are never kept, and may not fit into an `int`.
    private static final int MAX_KEPT_DIGITS = 9;

    /// Draws a tag for all keys.
    public static KeyTag draw(RandomGenerator random) {
        return new KeyTag(random.nextInt(100_000, 1_000_000), -1, Set.of());
    }

    /// The same tag for only the keys after the first `count`.
    public KeyTag sparing(int count) {
        return new KeyTag(digits, count, inArguments);
    }

    /// The same tag for a user's operations, whose arguments may name these keys, as the target of a transfer does.
    public KeyTag alsoInArguments(Collection<String> keys) {
        return new KeyTag(digits, keptUpTo, Set.copyOf(keys));
    }

    /// Returns the operation on the tagged keys.
    public Operation apply(Operation operation) {
        if (operation.f().equals(Operation.TXN)) {
            return Operation.txn(
                    operation.steps().stream()
                            .map(step ->
                                    new Operation.Step(step.f(), apply(step.key()), step.value()))
                            .toList());
        }
        String key = operation.key();
        return new Operation(
                operation.f(),
                key == null ? null : apply(key),
                inArguments.isEmpty() ? operation.argument() : applyToValue(operation.argument()));
    }

    private @Nullable Object applyToValue(@Nullable Object value) {
        return switch (value) {
            case String text when inArguments.contains(text) -> apply(text);
            case List<?> list -> list.stream().map(this::applyToValue).toList();
            case Map<?, ?> map -> {
                Map<@Nullable Object, @Nullable Object> tagged = new LinkedHashMap<>();
                map.forEach((name, each) -> tagged.put(applyToValue(name), applyToValue(each)));
                yield tagged;
            }
            case null, default -> value;
        };
    }

    /// Returns the tagged name of a key. A name that has the tag stays, because some operations, such as the release of a lock, take
    /// their key from one that was sent.
    public String apply(String key) {
        int start = key.length();
        while (start > 0 && key.charAt(start - 1) >= '0' && key.charAt(start - 1) <= '9') {
            start--;
        }
        String number = key.substring(start);
        String tag = Integer.toString(digits);
        boolean isTagged =
                number.length() >= tag.length() + NUMBER_DIGITS && number.startsWith(tag);
        if (isTagged || isKept(number)) {
            return key;
        }
        String padding = "0".repeat(Math.max(0, NUMBER_DIGITS - number.length()));
        return key.substring(0, start) + tag + padding + number;
    }

    private boolean isKept(String number) {
        return !number.isEmpty()
                && number.length() <= MAX_KEPT_DIGITS
                && Integer.parseInt(number) <= keptUpTo;
    }
}
