package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.JsonObjects;
import dev.ordeal.checker.history.Numbers;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads EDN values one after the other. Keywords and symbols become their names, vectors and sets lists, tagged literals values.
final class EdnParser {
    private static final int MAX_ATOM = 20_000_000;
    private static final int MAX_DEPTH = 500;

    /// As in JSON. The time to read a number grows with the square of its length.
    private static final int MAX_DIGITS = 1_000;

    /// Returned instead of a value at a closing bracket.
    private static final Object END = new Object();

    private final Reader in;

    /// The next character, or -1 at the end.
    private int ahead;

    private long line = 1;
    private int depth;
    private boolean closed;

    EdnParser(Reader in) throws IOException {
        this.in = in;
        this.ahead = in.read();
    }

    long line() {
        return line;
    }

    /// Enters a vector or list, if it is the next value.
    boolean enterVector() throws IOException {
        int c = skip();
        return (c == '[' || c == '(') && read() == c;
    }

    /// Whether another value follows; at the end of an entered vector, it leaves the vector.
    boolean more() throws IOException {
        int c = skip();
        if (c == ']' || c == ')') {
            closed = true;
            read();
        }
        return skip() >= 0;
    }

    /// Whether [#more] found the end of an entered vector.
    boolean closed() {
        return closed;
    }

    /// The next value. An [EOFException] says that the file ends within it.
    @Nullable Object value() throws IOException {
        Object value = next();
        if (END.equals(value)) {
            throw wrong("not EDN: a bracket is closed that was not opened");
        }
        return value;
    }

    /// All text after the last value.
    String rest() throws IOException {
        StringBuilder rest = new StringBuilder();
        while (ahead >= 0) {
            rest.append((char) read());
        }
        return rest.toString();
    }

    /// The next value, or END before a closing bracket.
    private @Nullable Object next() throws IOException {
        return switch (skip()) {
            case -1 -> throw new EOFException("the file ends within a value");
            case '{' -> map();
            case '[' -> list(']');
            case '(' -> list(')');
            case '}', ']', ')' -> END;
            case '"' -> text();
            case '#' -> dispatch();
            case '\\', ':' -> atom().substring(1);
            default -> symbolOrNumber(atom());
        };
    }

    /// A set, a value behind one to ignore, or one with a tag.
    private @Nullable Object dispatch() throws IOException {
        read();
        if (ahead == '{') {
            return list('}');
        }
        if (ahead == '#') {
            throw wrong("#" + atom() + " is no value that could be compared with another");
        }
        boolean ignores = ahead == '_';
        if (ignores) {
            read();
        } else if (!atEnd()) {
            atom();
        }
        deeper();
        Object value = value();
        Object next = ignores ? next() : value;
        depth--;
        return next;
    }

    private List<@Nullable Object> list(int close) throws IOException {
        read();
        deeper();
        List<@Nullable Object> list = new ArrayList<>();
        for (Object value = next(); !END.equals(value); value = next()) {
            list.add(value);
        }
        depth--;
        int c = read();
        if (c != close) {
            throw wrong("not EDN: expected " + (char) close + " but found " + (char) c);
        }
        return Collections.unmodifiableList(list);
    }

    private Object map() throws IOException {
        List<@Nullable Object> pairs = list('}');
        if (pairs.size() % 2 == 1) {
            throw wrong("not EDN: the map's key " + pairs.getLast() + " has no value");
        }
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            map.put(pairs.get(i), pairs.get(i + 1));
        }
        return map;
    }

    private HistoryFormatException wrong(String problem) {
        return new HistoryFormatException(line, problem);
    }

    private void deeper() {
        if (++depth > MAX_DEPTH) {
            throw wrong("not a history: values are nested more than " + MAX_DEPTH + " deep");
        }
    }

    private String text() throws IOException {
        read();
        StringBuilder text = new StringBuilder();
        for (int c = read(); c != '"'; c = read()) {
            if (c < 0) {
                throw new EOFException("the file ends within a text");
            }
            if (c == '\\') {
                c = read();
                c = c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? '\r' : c;
            }
            append(text, c);
        }
        return text.toString();
    }

    /// A name or number, or whatever stands before the next space or bracket; at least one character.
    private String atom() throws IOException {
        StringBuilder atom = new StringBuilder();
        do {
            append(atom, read());
        } while (!atEnd());
        return atom.toString();
    }

    private boolean atEnd() {
        return ahead < 0 || Character.isWhitespace(ahead) || ",;\"{}[]()".indexOf(ahead) >= 0;
    }

    private void append(StringBuilder text, int c) {
        if (text.length() == MAX_ATOM) {
            throw wrong("not a history: a text or name is longer than " + MAX_ATOM);
        }
        text.append((char) c);
    }

    private @Nullable Object symbolOrNumber(String atom) {
        char first = atom.charAt(0);
        boolean signed = (first == '-' || first == '+') && atom.length() > 1;
        if (Character.isDigit(signed ? atom.charAt(1) : first)) {
            return number(atom);
        }
        return switch (atom) {
            case "nil" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> atom;
        };
    }

    /// Exact, whatever its size; a ratio that is no decimal stays a text, as Clojure prints it in lowest terms.
    private Object number(String atom) {
        if (atom.length() > MAX_DIGITS) {
            throw wrong(
                    "a number is longer than %s digits: %s …"
                            .formatted(MAX_DIGITS, atom.substring(0, 20)));
        }
        boolean suffixed = atom.endsWith("N") || atom.endsWith("M");
        String number = suffixed ? atom.substring(0, atom.length() - 1) : atom;
        try {
            return Long.valueOf(number);
        } catch (NumberFormatException notSmallAndWhole) {
            if (number.matches("[+-]?0[xX][0-9a-fA-F]+")) {
                return Numbers.exact(new BigInteger(number.replaceFirst("0[xX]", ""), 16));
            }
            if (number.matches("[+-]?\\d+/\\d+")) {
                return number;
            }
            Number exact = Numbers.parse(number).orElse(null);
            if (exact == null && number.matches("[+-]?\\d+(\\.\\d*)?[eE][+-]?\\d+")) {
                throw wrong(JsonObjects.NOT_COMPARABLE + number);
            }
            return exact == null ? number : exact;
        }
    }

    /// Skips white space, commas and comments, and returns the character that follows.
    private int skip() throws IOException {
        boolean comment = ahead == ';';
        while (ahead >= 0 && (comment || Character.isWhitespace(ahead) || ahead == ',')) {
            int c = read();
            boolean ends = c == '\n' || c == '\r';
            comment = ahead == ';' || (comment && !ends);
        }
        return ahead;
    }

    private int read() throws IOException {
        int c = ahead;
        ahead = in.read();
        line += c == '\n' || (c == '\r' && ahead != '\n') ? 1 : 0;
        return c;
    }
}
