package dev.ordeal.results.record;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Shortens requests and responses, beginning with what a reader needs least.
public final class BriefText {
    private static final Pattern UUID_MIDDLE =
            Pattern.compile(
                    "(?<=\\b\\p{XDigit}{4})\\p{XDigit}{4}(-\\p{XDigit}{4}){3}-\\p{XDigit}{8}(?=\\p{XDigit}{4}\\b)");

    /// Group 1 is a literal, which stays as it is.
    private static final Pattern QUOTES = Pattern.compile("('[^']*')(?:::\\w+)?|[\"`]");

    private static final Pattern QUALIFIER =
            Pattern.compile("('[^']*')|\\b[A-Za-z_]\\w*\\.(?=[A-Za-z_*])");
    private static final Pattern CLAUSE =
            Pattern.compile(
                    "(?i) (?=(from|where|set|values|on conflict|on duplicate|order by|returning|for (no key )?(update|share))\\b)"
                            + "|(?<=\\)) (?=(select|insert|update|delete)\\b)");
    private static final Pattern LOCATION =
            Pattern.compile("^(201[^\\[]*)\\[Location: [^]]*] (?=[{])");
    private static final Pattern SEVERAL_TABLES =
            Pattern.compile(
                    "(?i)^with |^update .* from |^delete .* using | join |\\(select .* from .* where | from \\w+( as)?( \\w+)?, ");
    private static final Pattern COLUMNS = Pattern.compile("(?i)^select (.*?) from ");
    private static final String HIDDEN = "\0";
    private static final int MIN_ELIDED_COLUMNS = 20;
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
        // Without its qualifiers, a join would compare a column with itself.
        if (!SEVERAL_TABLES.matcher(outline(text, false)).find()) {
            text = QUALIFIER.matcher(text).replaceAll("$1");
        }
        Matcher columns = COLUMNS.matcher(outline(text, true));
        if (text.length() > max
                && columns.find()
                && columns.group(1).length() >= MIN_ELIDED_COLUMNS) {
            text = text.substring(0, columns.start(1)) + "…" + text.substring(columns.end(1));
        }
        if (text.length() <= max) {
            return text;
        }
        List<String> clauses = new ArrayList<>();
        int start = 0;
        for (Matcher next = CLAUSE.matcher(outline(text, true)); next.find(); start = next.end()) {
            clauses.add(text.substring(start, next.start()));
        }
        clauses.add(text.substring(start));
        int share = Math.max(MIN_CLAUSE, max / clauses.size());
        return clauses.stream()
                .map(clause ->
                        cutSql(clause, clause.regionMatches(true, 0, "where", 0, 5) ? max : share))
                .collect(Collectors.joining(" "));
    }

    /// Shortens a part of a statement. It ends after a whole word or within a literal, and closes the quotes and brackets that are open.
    public static String cutSql(String text, int max) {
        String kept = cut(text, max);
        if (kept.equals(text)) {
            return text;
        }
        String outline = outline(kept, false);
        boolean isInLiteral = outline.endsWith(HIDDEN);
        if (!isInLiteral && outline.contains(" ")) {
            outline = outline.substring(0, outline.lastIndexOf(' ') + 1);
            kept = kept.substring(0, outline.length()) + "…";
        }
        int open = outline.replace(")", "").length() - outline.replace("(", "").length();
        return kept + (isInLiteral ? "'" : "") + ")".repeat(Math.max(0, open));
    }

    /// The text with [#HIDDEN] for each character within a literal, and optionally within brackets.
    private static String outline(String text, boolean hidesBrackets) {
        StringBuilder outline = new StringBuilder();
        boolean isQuoted = false;
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            isQuoted ^= next == '\'';
            if (!isQuoted && next == '(') {
                depth++;
            } else if (!isQuoted && next == ')') {
                depth--;
            }
            outline.append(
                    isQuoted || (hidesBrackets && depth > 0) ? HIDDEN : String.valueOf(next));
        }
        return outline.toString();
    }

    private static String cut(String text, int max) {
        return text.codePointCount(0, text.length()) <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
    }
}
