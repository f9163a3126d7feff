package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Values that a client recorded otherwise than they were written: as bytes, printed, as a zero value, or a number as text.
record Encoding(AnswerTable table) {
    private static final Pattern BETWEEN_ELEMENTS = Pattern.compile("[\\s,;'\"\\[\\]{}]+");
    private static final Pattern PYTHON_BYTES = Pattern.compile("b'.*'");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");
    private static final Pattern PRINTED =
            Pattern.compile(
                    "(?s)^(?:(?:Some|Ok|Optional)[(\\[](.*)[)\\]]|\"(.*)\"|(.*\\S)\\s+)\\z");

    /// A value that was read. One that nobody wrote may be bytes, or stand for nothing, as Go's zero values do.
    @Nullable Object decoded(Request request, @Nullable Object value) {
        if (table.row == Row.ID) {
            return id(value);
        }
        if (table.row == Row.ELEMENTS) {
            return elements(request, value);
        }
        if (table.rules.convention.equals("bytes")) {
            return text(value);
        }
        if (table.rules.convention.equals("printed")) {
            return request.isValue(value) ? value : printed(value);
        }
        if (isZeroValue(value) && request.mayBeAbsent()) {
            table.zeroValues.add(UserRules.spelling(value));
        }
        if (value != null && !request.isValue(value)) {
            Object printed = printed(value);
            if (isZeroValue(value)) {
                table.suggest(Weight.USUAL, "=" + UserRules.spelling(value) + ":absent");
            } else if (isWritten(request, value, text(value))) {
                table.suggest(Weight.USUAL, "=bytes");
            } else if (printed == null || isWritten(request, value, printed)) {
                table.suggest(Weight.USUAL, "=printed");
            }
        }
        return value;
    }

    private static boolean isWritten(Request request, Object recorded, @Nullable Object decoded) {
        return !recorded.equals(decoded)
                && (request.isValue(decoded) || request.isValue(Status.bare(decoded)));
    }

    /// The value in `Some("v")` or `Optional[v]`, or before a line end.
    private static @Nullable Object printed(@Nullable Object answer) {
        if (answer instanceof String text && PRINTED.matcher(text).matches()) {
            return printed(PRINTED.matcher(text).replaceFirst("$1$2$3"));
        }
        return "Optional.empty".equals(answer) ? null : answer;
    }

    static boolean isZeroValue(@Nullable Object value) {
        return value != null && (value.equals("") || value.equals(0L) || value.equals(-1L));
    }

    /// A list with the newest element first, or a list in one text: `1,2`, `[1 2]` or `{'a', 'b'}`.
    private @Nullable Object elements(Request request, @Nullable Object answer) {
        if (answer instanceof List<?> list && table.rules.convention.equals("reversed")) {
            return list.reversed();
        }
        if (!(answer instanceof String text)
                || Status.isTrouble(text)
                || WordsForNothing.isNothing(text)) {
            return answer;
        }
        if (!table.rules.convention.equals("printed")) {
            table.suggest(Weight.USUAL, "=printed");
            return answer;
        }
        return BETWEEN_ELEMENTS
                .splitAsStream(text)
                .filter(word -> !word.isEmpty())
                .map(word -> request.isValue(word) ? word : Status.bare(word))
                .toList();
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
        if (PYTHON_BYTES.matcher(text).matches()) {
            return text.substring(2, text.length() - 1);
        }
        return text.length() % 4 == 0 && BASE64.matcher(text).matches()
                ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)
                : text;
    }
}
