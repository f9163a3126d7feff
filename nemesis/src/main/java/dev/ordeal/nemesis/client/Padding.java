package dev.ordeal.nemesis.client;

import dev.ordeal.checker.history.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Makes values long on their way to the system, and short again on their way back, so that plans and histories stay small. `17` is sent
/// as `17_xpad4k0q7z…`. The padding follows from the value, so every byte that comes back is checked, and it compresses badly. Every second
/// character is a digit, because a search takes such words in messages and logs for numbers, and not for new kinds of event.
///
/// @param bytes the length of a padded value
public record Padding(int bytes) {

    public static final int MIN_BYTES = 32;
    public static final int MAX_BYTES = 16_000_000;

    private static final String MARK = "_xpad";
    private static final Pattern PADDING = Pattern.compile(MARK + "(?:[0-9][a-z]?)*+");
    private static final int MAX_QUOTED = 20;

    private static final Set<String> WITH_VALUE =
            Set.of(
                    Operation.WRITE,
                    Operation.CAS,
                    Operation.APPEND,
                    Operation.ADD,
                    Operation.ENQUEUE);

    /// Removes the padding from the values that a text quotes, such as a line of a log.
    public static String removeFrom(String text) {
        return text.contains(MARK) ? PADDING.matcher(text).replaceAll("") : text;
    }

    /// Returns the operation with long values.
    public Operation addTo(Operation operation) {
        if (operation.f().equals(Operation.TXN)) {
            return Operation.txn(operation.steps().stream().map(this::addTo).toList());
        }
        return WITH_VALUE.contains(operation.f())
                ? operation.with(padAll(operation.argument()))
                : operation;
    }

    private Operation.Step addTo(Operation.Step step) {
        String value = step.value();
        return value == null ? step : new Operation.Step(step.f(), step.key(), pad(value));
    }

    private @Nullable Object padAll(@Nullable Object value) {
        return switch (value) {
            case String text -> pad(text);
            case List<?> list -> list.stream().<@Nullable Object>map(this::padAll).toList();
            case null, default -> value;
        };
    }

    private String pad(String value) {
        StringBuilder padded = new StringBuilder(bytes).append(value).append(MARK);
        SplittableRandom random = new SplittableRandom(value.hashCode());
        for (boolean isDigit = true; padded.length() < bytes; isDigit = !isDigit) {
            padded.append((char) (isDigit ? '0' + random.nextInt(10) : 'a' + random.nextInt(26)));
        }
        return padded.toString();
    }

    /// Returns the outcome with short values. A value that is not exactly as it was sent becomes a text that nobody wrote, and that says
    /// what is wrong with it.
    public Completion removeFrom(Operation operation, Completion outcome) {
        return switch (outcome) {
            case Completion.Ok(Result.Value(var seen), long version) ->
                    Completion.saw(
                            operation.f().equals(Operation.TXN) && seen instanceof List<?> steps
                                    ? steps.stream().map(this::unpadStep).toList()
                                    : unpadAll(seen),
                            version);
            case Completion.Failed(String why) -> new Completion.Failed(removeFrom(why));
            case Completion.Unknown(String why) -> new Completion.Unknown(removeFrom(why));
            case Completion.Ok done -> done;
            case Completion.Refused refused -> refused;
        };
    }

    private @Nullable Object unpadStep(@Nullable Object step) {
        return step instanceof List<?> parts && parts.size() == 3
                ? Arrays.asList(parts.get(0), parts.get(1), unpadAll(parts.get(2)))
                : step;
    }

    private @Nullable Object unpadAll(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case List<?> list -> list.stream().<@Nullable Object>map(this::unpadAll).toList();
            default -> unpad(value.toString());
        };
    }

    private String unpad(String seen) {
        int mark = seen.indexOf(MARK);
        String value = mark < 0 ? seen : seen.substring(0, mark);
        String sent = pad(value);
        if (seen.equals(sent) || seen.isEmpty()) {
            return value;
        }
        String quoted = value.length() > MAX_QUOTED ? value.substring(0, MAX_QUOTED) + "…" : value;
        int same = 0;
        while (same < Math.min(seen.length(), sent.length())
                && seen.charAt(same) == sent.charAt(same)) {
            same++;
        }
        return seen.length() == sent.length()
                ? "%s (differs from byte %s on)".formatted(quoted, same + 1)
                : "%s (%s bytes instead of %s)".formatted(quoted, seen.length(), sent.length());
    }
}
