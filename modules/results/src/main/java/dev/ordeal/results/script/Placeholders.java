package dev.ordeal.results.script;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.results.record.Secrets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes templates as shell words. A placeholder becomes a command that prints its value, and a secret a variable that the user sets.
final class Placeholders {
    private static final Pattern LABEL = Pattern.compile("([A-Za-z]\\w*)\\W*$");

    /// How a value is written where its placeholder stands.
    enum Encoding {
        TEXT(""),
        URL(" | url"),
        LINK(" | link"),
        IN_JSON(" | escaped"),
        /// As [#IN_JSON], but a string that is only a placeholder gets the type of its value.
        JSON_VALUE(" | escaped"),
        SQL(" | literal");

        private final String filter;

        Encoding(String filter) {
            this.filter = filter;
        }

        static Encoding ofType(String contentType) {
            if (contentType.contains("json")) {
                return IN_JSON;
            }
            return contentType.contains("urlencoded") ? URL : TEXT;
        }
    }

    sealed interface Value {
        /// In a file of the script, as JSON.
        record Stored(String file) implements Value {}

        /// Letters, digits and variables of the script, which need no encoding.
        record Plain(String code, boolean isString) implements Value {}
    }

    /// The script cannot send a request.
    static final class UnknownValueException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnknownValueException(String name) {
            super("the record does not tell where {" + name + "} comes from");
        }
    }

    /// The variables that the user must set, with what each one is.
    final Map<String, String> inputs = new LinkedHashMap<>();

    private final Map<String, String> variablesBySecret = new HashMap<>();

    /// Adds a template to a word. Secrets are masked before anything is quoted, so masking cannot turn text into a command.
    ///
    /// @param label what would stand before it in a message, such as the name of a header, which may show it to be a secret
    Word fill(
            Word word,
            String label,
            String template,
            Encoding encoding,
            Map<String, Value> values) {
        String whole = label + template;
        String masked = Secrets.KNOWN.masked(whole);
        String[] texts = masked.split(Pattern.quote(Secrets.MASK), -1);
        StringBuilder pending =
                new StringBuilder(texts[0].substring(Math.min(label.length(), texts[0].length())));
        int position = texts[0].length();
        for (int i = 1; i < texts.length; i++) {
            int next =
                    i == texts.length - 1
                            ? whole.length() - texts[i].length()
                            : whole.indexOf(texts[i], position + 1);
            String secret = next > position ? whole.substring(position, next) : whole + i;
            position = Math.max(position, next) + texts[i].length();
            if (secret.equals(Secrets.MASK)
                    || RequestTemplates.PLACEHOLDER.matcher(secret).matches()) {
                pending.append(secret);
            } else {
                fillOpenText(word, pending.toString(), encoding, values);
                pending.setLength(0);
                word.expansion("${" + variableOf(secret, texts[i - 1]) + "}");
            }
            pending.append(texts[i]);
        }
        fillOpenText(word, pending.toString(), encoding, values);
        return word;
    }

    private String variableOf(String secret, String before) {
        Matcher label =
                LABEL.matcher(before).region(Math.max(0, before.length() - 60), before.length());
        String name = label.find() ? label.group(1) : "value";
        return variablesBySecret.computeIfAbsent(
                secret,
                first ->
                        input(
                                "SECRET_" + name.toUpperCase(Locale.ROOT),
                                "the masked value of " + name));
    }

    /// Returns the name of a new variable.
    String input(String name, String meaning) {
        String free = inputs.containsKey(name) ? name + "_" + inputs.size() : name;
        inputs.put(free, meaning);
        return free;
    }

    private static void fillOpenText(
            Word word, String text, Encoding encoding, Map<String, Value> values) {
        int copied = 0;
        for (Matcher found = RequestTemplates.PLACEHOLDER.matcher(text); found.find(); ) {
            String name = found.group("name");
            if (name == null) {
                word.text(text.substring(copied, found.start()) + found.group("plain"));
                copied = found.end();
                continue;
            }
            Value value = values.get(name);
            if (value == null) {
                throw new UnknownValueException(name);
            }
            String form = String.valueOf(found.group("form"));
            boolean isWholeString =
                    encoding == Encoding.JSON_VALUE
                            && text.startsWith("\"", found.start() - 1)
                            && !text.startsWith("\\", found.start() - 2)
                            && text.startsWith("\"", found.end())
                            && !text.startsWith(":", found.end() + 1);
            boolean hasOwnType =
                    isWholeString
                            && !form.equals("base64")
                            && (form.equals("number")
                                    || !(value instanceof Value.Plain plain && plain.isString));
            int quotes = hasOwnType ? 1 : 0;
            word.text(text.substring(copied, found.start() - quotes));
            word.expansion(
                    hasOwnType
                                    && !form.equals("number")
                                    && value instanceof Value.Stored(String file)
                            ? "$(cat " + file + ")"
                            : code(value, form, encoding));
            copied = found.end() + quotes;
        }
        word.text(text.substring(copied));
    }

    private static String code(Value value, String form, Encoding encoding) {
        String conversion =
                switch (form) {
                    case "number" -> " | digits";
                    case "base64" -> " | encoded";
                    default -> "";
                };
        return switch (value) {
            case Value.Stored(String file) -> "$(text " + file + conversion + encoding.filter + ")";
            case Value.Plain plain ->
                    conversion.isEmpty() && encoding != Encoding.SQL
                            ? plain.code
                            : "$(printf %s \""
                                    + plain.code
                                    + "\""
                                    + conversion
                                    + encoding.filter
                                    + ")";
        };
    }
}
