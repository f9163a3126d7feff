package dev.ordeal.results.record;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Shortens requests and responses, beginning with what a reader needs least.
final class BriefText {
    private static final Pattern UUID_MIDDLE =
            Pattern.compile(
                    "(?<=\\b\\p{XDigit}{4})\\p{XDigit}{4}(-\\p{XDigit}{4}){3}-\\p{XDigit}{8}(?=\\p{XDigit}{4}\\b)");

    /// Group 1 is a literal, which stays as it is.
    private static final Pattern QUOTES = Pattern.compile("('[^']*')(?:::\\w+)?|[\"`]");

    private static final Pattern QUALIFIER =
            Pattern.compile("('[^']*')|\\b[A-Za-z_]\\w*\\.(?=[A-Za-z_*])");
    private static final Pattern CLAUSE =
            Pattern.compile(
                    "(?i) (?=(from|where|set|values|on conflict|on duplicate|order by|returning|for (no key )?(update|share))\\b)");
    private static final Pattern LOCATION =
            Pattern.compile("^(201[^\\[]*)\\[Location: [^]]*] (?=[{])");
    private static final int MIN_CLAUSE = 40;

    private BriefText() {}

    static String of(String text, int max) {
        return cut(UUID_MIDDLE.matcher(text).replaceAll("…"), max);
    }

    /// The address of a new object would leave no room for the object.
    static String ofResponse(String text, int max) {
        return of(text.length() > max ? LOCATION.matcher(text).replaceFirst("$1") : text, max);
    }

    static String ofSql(String statement, int max) {
        String text = QUOTES.matcher(of(statement, statement.length())).replaceAll("$1");
        if (text.length() > max || !text.toLowerCase(Locale.ROOT).contains(" join ")) {
            text = QUALIFIER.matcher(text).replaceAll("$1");
        }
        if (text.length() > max) {
            text = text.replaceFirst("(?i)^(select) .{20,}? (from) ", "$1 … $2 ");
        }
        if (text.length() <= max) {
            return text;
        }
        List<String> clauses = List.of(CLAUSE.split(text, -1));
        int share = Math.max(MIN_CLAUSE, max / clauses.size());
        return clauses.stream()
                .map(clause ->
                        cut(clause, clause.regionMatches(true, 0, "where", 0, 5) ? max : share))
                .collect(Collectors.joining(" "));
    }

    private static String cut(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
    }
}
