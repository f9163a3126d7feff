package dev.ordeal.nemesis.client;

import dev.ordeal.checker.history.Result;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Turns a result that is nested too deep for a history into an unknown outcome.
public final class DeepResults {
    /// Of a result. The reader of a history accepts 500 levels, including those of the line itself.
    private static final int MAX_DEPTH = 490;

    private DeepResults() {}

    public static Completion storable(Completion completion) {
        return completion instanceof Completion.Ok(Result.Value(var value), long version)
                        && isDeeper(value, MAX_DEPTH)
                ? new Completion.Unknown(
                        "the result is nested deeper than %s, which a history cannot hold: select a part of it with  result"
                                .formatted(MAX_DEPTH))
                : completion;
    }

    private static boolean isDeeper(@Nullable Object value, int depth) {
        Collection<?> parts =
                switch (value) {
                    case Map<?, ?> fields -> fields.values();
                    case Collection<?> elements -> elements;
                    case null, default -> List.of();
                };
        for (Object part : parts) {
            if (depth == 0 || isDeeper(part, depth - 1)) {
                return true;
            }
        }
        return false;
    }
}
