package dev.ordeal.checker.io;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;

/// The mappers that all modules share, so that each type is analyzed once. Never configure them: for other settings, derive a
/// `reader()` or a `writer()`, or build a mapper of your own.
public final class Json {
    static {
        Library.requireJackson();
    }

    /// With Jackson's default settings.
    public static final ObjectMapper JSON = new ObjectMapper();

    /// For values that users type: it keeps all digits of a fraction, and refuses text after the value.
    public static final ObjectMapper EXACT_JSON =
            new ObjectMapper()
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private Json() {}
}
