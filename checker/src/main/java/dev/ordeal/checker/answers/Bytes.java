package dev.ordeal.checker.answers;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Texts that a client recorded as bytes: a list of numbers, as in Node's `Buffer`; Python's `b'text'`; base64, as Go writes `[]byte`.
final class Bytes {
    private Bytes() {}

    /// The text in such an answer; otherwise the same answer.
    static @Nullable Object decoded(@Nullable Object answer) {
        if (answer instanceof List<?> list && list.stream().allMatch(Long.class::isInstance)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            list.forEach(number -> bytes.write(((Long) number).intValue()));
            return bytes.toString(StandardCharsets.UTF_8);
        }
        if (!(answer instanceof String text)) {
            return answer;
        }
        if (text.matches("b'.*'")) {
            return text.substring(2, text.length() - 1);
        }
        return text.length() % 4 == 0 && text.matches("[A-Za-z0-9+/]+={0,2}")
                ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)
                : text;
    }
}
