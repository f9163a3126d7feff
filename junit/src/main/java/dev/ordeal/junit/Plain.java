package dev.ordeal.junit;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.history.Numbers;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Copies a value of a test into the form of histories: numbers, texts, lists and maps. Equal values must become equal, and stay what they
/// were. So arrays, buffers and what `Optional` holds are read at once, and a value without a text of its own is refused.
final class Plain {
    /// An array in a text: `[B@1b28cdfa`.
    private static final Pattern ADDRESS =
            Pattern.compile("\\[([BCDFIJSZ]|L[\\w.$]+;)@\\p{XDigit}+");

    private Plain() {}

    /// @throws IllegalArgumentException if nothing says what the value is
    @SuppressWarnings("JavaUtilDate") // Tests may record one.
    static @Nullable Object of(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Boolean flag -> flag;
            case Number number -> number(number);
            case CharSequence text -> text.toString();
            case AtomicBoolean flag -> flag.get();
            case AtomicReference<?> reference -> of(reference.get());
            case Optional<?> held -> of(held.orElse(null));
            case OptionalInt held -> held.isPresent() ? of(held.getAsInt()) : null;
            case OptionalLong held -> held.isPresent() ? held.getAsLong() : null;
            case OptionalDouble held -> held.isPresent() ? held.getAsDouble() : null;
            case byte[] bytes -> bytes(bytes);
            case char[] text -> new String(text);
            case ByteBuffer buffer -> {
                byte[] bytes = new byte[buffer.remaining()];
                buffer.duplicate().get(bytes);
                yield bytes(bytes);
            }
            // Its text has no milliseconds.
            case Date date when date.getClass() == Date.class -> date.toInstant().toString();
            // The order of others means something, as that of a list does.
            case Set<?> set when !(set instanceof SequencedCollection) -> {
                List<@Nullable Object> elements = list(set);
                elements.sort(Comparator.comparing(String::valueOf));
                yield elements;
            }
            case Collection<?> list -> list(list);
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> plain = new TreeMap<>();
                map.forEach((key, one) -> plain.put(String.valueOf(of(key)), of(one)));
                yield plain;
            }
            case Map.Entry<?, ?> entry -> Arrays.asList(of(entry.getKey()), of(entry.getValue()));
            case Record parts -> parts(parts);
            default -> value.getClass().isArray() ? elements(value) : text(value);
        };
    }

    /// A number that may change later is read now.
    private static Object number(Number number) {
        try {
            return Numbers.exact(number);
        } catch (NumberFormatException e) {
            return text(number);
        }
    }

    /// A text if the bytes are one, as keys and values of stores mostly are; otherwise their numbers.
    private static Object bytes(byte[] bytes) {
        try {
            String text =
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return text.chars().anyMatch(Character::isISOControl) ? elements(bytes) : text;
        } catch (CharacterCodingException e) {
            return elements(bytes);
        }
    }

    private static List<@Nullable Object> elements(Object array) {
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < Array.getLength(array); i++) {
            elements.add(of(Array.get(array, i)));
        }
        return elements;
    }

    private static List<@Nullable Object> list(Collection<?> collection) {
        List<@Nullable Object> list = new ArrayList<>();
        collection.forEach(one -> list.add(of(one)));
        return list;
    }

    /// The text of a record, from its parts unless it has one of its own: the usual one does not say what arrays and buffers hold, and
    /// differs for equal sets.
    private static String parts(Record parts) {
        String text = parts.toString();
        Map<String, @Nullable Object> plain = new LinkedHashMap<>();
        for (RecordComponent part : parts.getClass().getRecordComponents()) {
            try {
                part.getAccessor().setAccessible(true);
                plain.put(part.getName(), of(part.getAccessor().invoke(parts)));
            } catch (ReflectiveOperationException e) {
                return text(parts);
            }
        }
        // The compiler's method is final.
        boolean usual = Modifier.isFinal(toStringOf(parts).getModifiers());
        return usual || ADDRESS.matcher(text).find()
                ? plain.entrySet().stream()
                        .map(part -> part.getKey() + "=" + part.getValue())
                        .collect(joining(", ", parts.getClass().getSimpleName() + "[", "]"))
                : text;
    }

    private static String text(Object value) {
        String text = value.toString();
        String address = "@" + Integer.toHexString(System.identityHashCode(value));
        if (text.contains(address) || ADDRESS.matcher(text).find() || !hasText(value)) {
            throw new IllegalArgumentException(
                    "%s has no string form that shows its content, only %s, so that equal values would differ: record its content, or give the class a toString"
                            .formatted(value.getClass().getName(), text));
        }
        return text;
    }

    /// The text of a buffer says only how full it is.
    private static boolean hasText(Object value) {
        return !(value instanceof Buffer) && toStringOf(value).getDeclaringClass() != Object.class;
    }

    private static Method toStringOf(Object value) {
        try {
            return value.getClass().getMethod("toString");
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
