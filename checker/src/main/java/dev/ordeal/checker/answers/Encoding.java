package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Values that a client recorded otherwise than they were written: as bytes, as a zero value, or a number as text.
record Encoding(AnswerTable table) {
    /// A value that was read. One that nobody wrote may be bytes, or stand for nothing, as Go's zero values do.
    @Nullable Object decoded(Request request, @Nullable Object value) {
        if (table.row == Row.ID) {
            return id(value);
        }
        if (table.rules.convention.equals("bytes")) {
            return text(value);
        }
        if (isZeroValue(value) && request.mayBeAbsent()) {
            table.zeroValues.add(UserRules.spelling(value));
        }
        if (value != null && !request.isValue(value)) {
            Object text = text(value);
            if (isZeroValue(value)) {
                table.suggest(Weight.USUAL, "=" + UserRules.spelling(value) + ":absent");
            } else if (!value.equals(text)
                    && (request.isValue(text) || request.isValue(Status.bare(text)))) {
                table.suggest(Weight.USUAL, "=bytes");
            }
        }
        return value;
    }

    static boolean isZeroValue(@Nullable Object value) {
        return value != null && (value.equals("") || value.equals(0L) || value.equals(-1L));
    }

    /// One driver answers an id as 7, and another as "7".
    private @Nullable Object id(@Nullable Object value) {
        if (value instanceof List<?> ids
                && ids.stream().map(Status::bare).allMatch(Long.class::isInstance)) {
            return ids.stream().map(this::id).toList();
        }
        if (value instanceof String text && Status.bare(text) instanceof Long number) {
            if (table.rules.convention.equals("number")) {
                return number;
            }
            if (table.f.equals("generate") && text.equals(number.toString())) {
                table.suggest(Weight.STRONG, "=number");
            }
        }
        return value;
    }

    /// The text in a list of bytes, in Python's `b'text'`, or in base64, as Go writes `[]byte`; otherwise the same answer.
    static @Nullable Object text(@Nullable Object answer) {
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
