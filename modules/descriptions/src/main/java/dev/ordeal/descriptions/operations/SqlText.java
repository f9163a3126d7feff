package dev.ordeal.descriptions.operations;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One entry of an operation's `sql`, which may have several statements. It is only scanned for quotes and comments, not parsed.
final class SqlText {
    private static final String ESCAPED_STRING = "'(?:[^'\\\\]++|\\\\.|'')*+'";
    private static final Pattern POSTGRESQL_QUOTED =
            Pattern.compile(
                    "(?s)\\b[eE]"
                            + ESCAPED_STRING
                            + "|'[^']*'|\"[^\"]*\"|(\\$\\w*\\$).*?\\1|--[^\n]*|/\\*.*?\\*/");

    /// A comment that begins with `/*!` is code.
    private static final Pattern MARIADB_QUOTED =
            Pattern.compile(
                    "(?s)"
                            + ESCAPED_STRING
                            + "|"
                            + ESCAPED_STRING.replace('\'', '"')
                            + "|`[^`]*`|(?:--(?=\\s)|#)[^\n]*|/\\*(?!M?!).*?\\*/");

    /// PostgreSQL rolls DDL back, and does not let a procedure end the client's transaction.
    private static final Pattern POSTGRESQL_COMMITS =
            Pattern.compile("(?i)(commit|end|prepare\\s+transaction)\\b");

    /// Most other statements commit implicitly, or run code that may commit.
    private static final Pattern MARIADB_NEVER_COMMITS =
            Pattern.compile(
                    "(?is)[(\\s]*(select|with|values|insert|update|delete|replace|do|show|signal|savepoint|release|rollback|set(?!\\s+(password|statement|default)\\b|.*autocommit))\\b");

    private static final Pattern CHANGES_ROWS =
            Pattern.compile("(?i)\\b(insert|update|delete|merge|replace)\\b");
    private static final Pattern SINGLE_QUESTION_MARK = Pattern.compile("(?<!\\?)\\?(?!\\?)");

    private final String text;
    private final boolean isPostgresql;

    /// The text with spaces in place of strings, quoted names and comments.
    private final String code;

    private final List<String> statements;

    SqlText(String text, Database.Driver driver) {
        this.text = text;
        isPostgresql = driver == Database.Driver.POSTGRESQL;
        code =
                (isPostgresql ? POSTGRESQL_QUOTED : MARIADB_QUOTED)
                        .matcher(text)
                        .replaceAll(quoted -> " ".repeat(quoted.end() - quoted.start()));
        statements =
                Stream.of(code.split(";", -1))
                        .map(String::strip)
                        .filter(statement -> !statement.isEmpty())
                        .toList();
    }

    /// The text with PostgreSQL's operators `?`, `?|` and `?&` escaped, which JDBC would take for parameters. `??` is escaped already.
    String forJdbc() {
        StringBuilder escaped = new StringBuilder(text);
        if (isPostgresql) {
            SINGLE_QUESTION_MARK
                    .matcher(code)
                    .results()
                    .toList()
                    .reversed()
                    .forEach(mark -> escaped.insert(mark.start(), '?'));
        }
        return escaped.toString();
    }

    /// Whether it may commit the transaction, even if it fails afterwards.
    boolean mayCommit() {
        return statements.stream()
                .anyMatch(statement ->
                        isPostgresql
                                ? POSTGRESQL_COMMITS.matcher(statement).lookingAt()
                                : !MARIADB_NEVER_COMMITS.matcher(statement).lookingAt());
    }

    /// Whether the statement with this index is meant to change rows.
    boolean changesRows(int index) {
        return index < statements.size() && CHANGES_ROWS.matcher(statements.get(index)).find();
    }

    /// Whether the placeholder with this index is cast to `json` or `jsonb`.
    boolean castsToJson(int index) {
        String name = Variables.namesIn(text).get(index);
        return code.matches("(?is).*\\{" + name + "}\\s*(::|as)\\s*jsonb?\\b(?!\\[).*");
    }
}
