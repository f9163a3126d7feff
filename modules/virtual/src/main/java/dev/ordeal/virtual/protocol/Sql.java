package dev.ordeal.virtual.protocol;

import dev.ordeal.virtual.protocol.Decoded.Purpose;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The text of an SQL statement as tokens. That is enough to name it by its verb and table, and to fill in its parameters.
final class Sql {
    private static final String COMMON_TOKENS = "|\\s++|--[^\\n]*+|/\\*.*?\\*/|[\\p{L}\\w$]++|.";
    private static final String ESCAPED_STRING = "'(?:[^'\\\\]++|\\\\.)*+'";
    private static final Pattern POSTGRES_TOKEN =
            Pattern.compile(
                    "[Ee]"
                            + ESCAPED_STRING
                            + "|'[^']*+'|\"[^\"]*+\"|(\\$[A-Za-z_]*+\\$).*?\\1"
                            + COMMON_TOKENS,
                    Pattern.DOTALL);
    private static final Pattern MYSQL_TOKEN =
            Pattern.compile(
                    ESCAPED_STRING + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`" + COMMON_TOKENS,
                    Pattern.DOTALL);
    private static final Pattern NUMBERED = Pattern.compile("\\$[0-9]{1,5}");
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?");
    static final Pattern IDENTIFIER = Pattern.compile("[\"`]?([\\p{L}_][^\"`']*)[\"`]?");
    private static final Pattern SETUP =
            Pattern.compile(
                    "(?is)(set(?! (local |transaction |statement ))|show|use|discard|reset|deallocate)\\b[^;]*;?|select (1|@@.*|version\\(\\));?|;?");
    private static final Set<String> VERBS =
            Set.of("SELECT", "INSERT", "UPDATE", "DELETE", "REPLACE", "MERGE", "CALL", "COPY");
    private static final Set<String> BEFORE_TABLE =
            Set.of("INTO", "ONLY", "IGNORE", "LOW_PRIORITY");

    /// Comments and white space are a single space.
    private final List<String> tokens = new ArrayList<>();

    private final boolean hasNumberedParameters;
    private final String name;
    private final List<Access> statements = new ArrayList<>();

    private Sql(Matcher token, boolean hasNumberedParameters) {
        this.hasNumberedParameters = hasNumberedParameters;
        while (token.find()) {
            String text = token.group();
            if (!text.isBlank() && !text.startsWith("--") && !text.startsWith("/*")) {
                tokens.add(text);
            } else if (!tokens.isEmpty() && !tokens.getLast().equals(" ")) {
                tokens.add(" ");
            }
        }
        List<String> words = tokens.stream().filter(text -> !text.equals(" ")).toList();
        name = name(words);
        int start = 0;
        while (start < words.size()) {
            int end = find(Set.of(";"), words, start);
            if (end > start) {
                statements.add(SqlAccess.of(words.subList(start, end)));
            }
            start = end + 1;
        }
    }

    static Sql ofPostgres(String text) {
        return new Sql(POSTGRES_TOKEN.matcher(text), true);
    }

    static Sql ofMySql(String text) {
        return new Sql(MYSQL_TOKEN.matcher(text), false);
    }

    int questionMarks() {
        return Collections.frequency(tokens, "?");
    }

    Decoded.Request request(List<@Nullable String> parameters, Transactions session) {
        StringBuilder filled = new StringBuilder();
        int next = 0;
        for (String token : tokens) {
            int index = -1;
            if (!hasNumberedParameters && token.equals("?")) {
                index = next++;
            } else if (hasNumberedParameters
                    && token.startsWith("$")
                    && NUMBERED.matcher(token).matches()) {
                index = Integer.parseInt(token.substring(1)) - 1;
            }
            filled.append(
                    index >= 0 && index < parameters.size()
                            ? literal(parameters.get(index))
                            : token);
        }
        String text = filled.toString().strip();
        Access access = Access.NONE;
        for (Access statement : statements) {
            access = access.and(session.next(statement));
        }
        return new Decoded.Request(
                name, text, SETUP.matcher(text).matches() ? Purpose.SETUP : Purpose.WORK, access);
    }

    private static String literal(@Nullable String value) {
        if (value == null) {
            return "NULL";
        }
        return NUMBER.matcher(value).matches() ? value : "'" + value.replace("'", "''") + "'";
    }

    /// Of several statements, the first one that reads or changes rows gives the name.
    private static String name(List<String> words) {
        for (int start = 0; start < words.size(); start = find(Set.of(";"), words, start) + 1) {
            int verb = upper(words, start).equals("WITH") ? find(VERBS, words, start) : start;
            if (VERBS.contains(upper(words, verb))) {
                return (upper(words, verb) + " " + table(words, verb)).strip();
            }
        }
        String first = upper(words, 0);
        return first.equals("START") ? "BEGIN" : first;
    }

    /// For a SELECT without a table, the function that it calls.
    private static String table(List<String> words, int verb) {
        int at = verb + 1;
        if (upper(words, verb).equals("SELECT") || upper(words, verb).equals("DELETE")) {
            int from = find(Set.of("FROM", ";"), words, at);
            while (upper(words, from + 1).equals("(")) {
                from = find(Set.of("FROM"), words, from + 2);
            }
            at = upper(words, from).equals("FROM") ? from + 1 : at;
        }
        while (BEFORE_TABLE.contains(upper(words, at))) {
            at++;
        }
        while (upper(words, at + 1).equals(".")) {
            at += 2;
        }
        Matcher table = IDENTIFIER.matcher(at < words.size() ? words.get(at) : "");
        return table.matches() ? table.group(1) : "";
    }

    /// The index of the next keyword outside of parentheses, or the end.
    private static int find(Set<String> keywords, List<String> words, int start) {
        int depth = 0;
        for (int at = start; at < words.size(); at++) {
            if (words.get(at).equals("(")) {
                depth++;
            } else if (words.get(at).equals(")")) {
                depth--;
            } else if (depth == 0 && keywords.contains(upper(words, at))) {
                return at;
            }
        }
        return words.size();
    }

    private static String upper(List<String> words, int index) {
        return index < words.size() ? words.get(index).toUpperCase(Locale.ROOT) : "";
    }
}
