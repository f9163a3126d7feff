package dev.ordeal.checker.history;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads a field that is either set or not, as programs and spreadsheets save it.
public final class Marks {
    private Marks() {}

    /// Returns whether the mark is set; empty if the value says neither.
    public static Optional<Boolean> read(@Nullable Object value) {
        return switch (String.valueOf(value).strip().toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "1", "1.0" -> Optional.of(true);
            case "false", "f", "no", "n", "0", "0.0", "", "null", "nil", "none" ->
                    Optional.of(false);
            default -> Optional.empty();
        };
    }
}
