package dev.ordeal.virtual.protocol;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the tables that one SQL statement reads and writes, from its tokens. It errs towards writing: an unknown statement or function may
/// write any table. It cannot see what views, triggers and foreign keys add.
final class SqlAccess {
    /// Keywords and types that a parenthesis may follow, and built-in functions that change no data.
    private static final Pattern HARMLESS_CALL =
            Pattern.compile(
                    ("SELECT FROM JOIN ON USING WHERE HAVING BY AND OR XOR NOT IN IS AS ANY ALL SOME EXISTS BETWEEN"
                                    + " [IR]?LIKE REGEXP CASE WHEN THEN ELSE UNION EXCEPT INTERSECT DISTINCT LIMIT OFFSET OVER"
                                    + " FILTER GROUP LATERAL MATERIALIZED VALUES? SET CONFLICT RETURNING INSERT INDEX KEY PARTITION"
                                    + " MATCH AGAINST ROW ARRAY ZONE INTERVAL BINARY (VAR)?CHAR VARYING DECIMAL NUMERIC"
                                    + " COUNT SUM MIN MAX AVG EVERY BOOL_(AND|OR) STRING_AGG GROUP_CONCAT ROW_NUMBER (DENSE_)?RANK"
                                    + " LAG LEAD (FIRST|LAST)_VALUE CAST CONVERT COALESCE NULLIF IF IFNULL ISNULL GREATEST LEAST"
                                    + " ABS ROUND FLOOR CEIL(ING)? MOD POWER SQRT RAND(OM)? LOWER UPPER (CHAR_|OCTET_)?LENGTH"
                                    + " CONCAT(_WS)? SUBSTR(ING)? [LRB]?TRIM [LR]PAD LEFT RIGHT REPLACE POSITION LOCATE INSTR"
                                    + " SPLIT_PART FORMAT FIELD FIND_IN_SET MD5 SHA[12] (UN)?HEX (EN|DE)CODE REGEXP_(REPLACE|LIKE|MATCH(ES)?)"
                                    + " NOW CURDATE (CURRENT|UNIX|UTC|CLOCK|STATEMENT)_TIMESTAMP EXTRACT YEAR MONTH DAY AGE"
                                    + " DATE(_ADD|_SUB|_FORMAT|_PART|_TRUNC|DIFF)? TIMESTAMP(DIFF)? TIMEZONE FROM_UNIXTIME"
                                    + " JSONB?_((BUILD_)?(OBJECT|ARRAY)|(OBJECT_?|ARRAY)?AGG|EXTRACT(_PATH(_TEXT)?)?|UNQUOTE|VALUE)"
                                    + " JSONB?_(CONTAINS|SET|EACH|TYPEOF|ARRAY_(LENGTH|ELEMENTS(_TEXT)?)|(TO|POPULATE)_RECORD(SET)?)"
                                    + " ARRAY_(AGG|LENGTH|APPEND|REMOVE|POSITION|TO_(JSON|STRING)) ROW_TO_JSON TO_(JSONB?|CHAR|DATE|TIMESTAMP|TSVECTOR|TSQUERY)"
                                    + " UNNEST CARDINALITY GENERATE_SERIES (GEN_RANDOM_)?UUID FOUND_ROWS ROW_COUNT LAST_INSERT_ID"
                                    + " CURRVAL LASTVAL VERSION DATABASE CURRENT_(SETTING|SCHEMAS?|DATABASE) SET_CONFIG")
                            .replace(' ', '|'));

    private static final Set<String> MODIFIERS =
            Set.of(
                    "INTO",
                    "FROM",
                    "ONLY",
                    "IGNORE",
                    "LOW_PRIORITY",
                    "HIGH_PRIORITY",
                    "DELAYED",
                    "QUICK",
                    "LATERAL");

    /// After these, a comma no longer separates tables.
    private static final Set<String> AFTER_TABLES =
            Set.of(
                    "SELECT",
                    "SET",
                    "WHERE",
                    "GROUP",
                    "ORDER",
                    "LIMIT",
                    "FOR",
                    "WINDOW",
                    "RETURNING",
                    "VALUES",
                    "CONFLICT",
                    "DUPLICATE");

    /// `UPDATE` and its like begin no statement in `FOR UPDATE`, in an upsert, and in a branch of `MERGE`.
    private static final Set<String> BEFORE_CLAUSE = Set.of("FOR", "KEY", "DO", "THEN", ".", "AS");

    private final List<String> words;
    private final Set<String> reads = new HashSet<>();
    private final Set<String> writes = new HashSet<>();

    /// The places of the tables of inserts. Their lists of columns look like arguments.
    private final Set<Integer> insertTargets = new HashSet<>();

    private SqlAccess(List<String> tokens) {
        words = tokens.stream().map(token -> token.toUpperCase(Locale.ROOT)).toList();
    }

    /// @param tokens without white space and comments
    static Access of(List<String> tokens) {
        return new SqlAccess(tokens).access();
    }

    private Access access() {
        return switch (word(0)) {
            case "BEGIN", "START" ->
                    words.contains("ATOMIC") ? Access.UNKNOWN : Access.of(CallEffect.BEGIN);
            case "COMMIT", "END" ->
                    word(1).equals("PREPARED") ? Access.UNKNOWN : Access.of(CallEffect.COMMIT);
            case "ROLLBACK", "ABORT" ->
                    words.contains("TO") ? Access.NONE : Access.of(CallEffect.ROLLBACK);
            case "SAVEPOINT",
                    "RELEASE",
                    "SHOW",
                    "DESCRIBE",
                    "USE",
                    "DISCARD",
                    "RESET",
                    "DEALLOCATE",
                    "CLOSE",
                    "LISTEN",
                    "UNLISTEN" ->
                    Access.NONE;
            case "SET" -> word(1).equals("STATEMENT") ? Access.UNKNOWN : scan(CallEffect.NONE);
            case "SELECT",
                    "WITH",
                    "VALUES",
                    "(",
                    "INSERT",
                    "UPDATE",
                    "DELETE",
                    "REPLACE",
                    "MERGE" ->
                    scan(CallEffect.READ);
            default -> Access.UNKNOWN;
        };
    }

    private Access scan(CallEffect withoutWrites) {
        for (int at = 0; at < words.size(); at++) {
            switch (word(at)) {
                case "FROM", "USING" -> reads.addAll(tablesAfter(at));
                case "INSERT", "REPLACE", "MERGE", "INTO" -> addInsert(at);
                case "UPDATE", "DELETE" -> addUpdate(at);
                default -> {
                    if (callsUnknownFunction(at)) {
                        writes.add(Access.ANY);
                    }
                }
            }
        }
        reads.addAll(writes);
        return new Access(
                writes.isEmpty() ? withoutWrites : CallEffect.WRITE,
                List.copyOf(reads),
                List.copyOf(writes),
                0,
                !writes.isEmpty());
    }

    /// `INSERT` and `REPLACE` are also functions on strings.
    private void addInsert(int verb) {
        if (!BEFORE_CLAUSE.contains(word(verb - 1)) && !word(verb + 1).equals("(")) {
            int table = placeOfName(verb + 1);
            insertTargets.add(table);
            writes.add(name(table).orElse(Access.ANY));
        }
    }

    /// MySQL can change all the tables of a join.
    private void addUpdate(int verb) {
        if (!BEFORE_CLAUSE.contains(word(verb - 1))) {
            List<String> tables = tablesAfter(verb);
            writes.addAll(tables.isEmpty() ? List.of(Access.ANY) : tables);
        }
    }

    /// The tables of a list or a join, without those of its subqueries.
    private List<String> tablesAfter(int keyword) {
        List<String> tables = new ArrayList<>();
        int depth = 0;
        for (int at = keyword; at < words.size() && depth >= 0; at++) {
            String word = word(at);
            if (word.equals("(") || word.equals(")")) {
                depth += word.equals("(") ? 1 : -1;
            } else if (depth == 0 && AFTER_TABLES.contains(word)) {
                break;
            } else if (at == keyword
                    || word.endsWith("JOIN")
                    || (depth == 0 && (word.equals(",") || word.equals("FROM")))) {
                name(placeOfName(at + 1)).ifPresent(tables::add);
            }
        }
        return tables;
    }

    /// Skips modifiers, the parentheses of nested joins, and a schema.
    private int placeOfName(int start) {
        int at = start;
        while (MODIFIERS.contains(word(at)) || word(at).equals("(")) {
            at++;
        }
        while (word(at + 1).equals(".")) {
            at += 2;
        }
        return at;
    }

    private boolean callsUnknownFunction(int at) {
        return word(at + 1).equals("(")
                && name(at).isPresent()
                && !insertTargets.contains(at)
                // An alias with its columns, or a type with its size.
                && !List.of("AS", "WITH", "RECURSIVE", ":").contains(word(at - 1))
                && !isBuiltIn(at);
    }

    private boolean isBuiltIn(int at) {
        return HARMLESS_CALL.matcher(word(at)).matches()
                && (!word(at - 1).equals(".") || word(at - 2).equals("PG_CATALOG"));
    }

    private Optional<String> name(int at) {
        Matcher identifier = Sql.IDENTIFIER.matcher(word(at));
        return identifier.matches() && !AFTER_TABLES.contains(word(at))
                ? Optional.of(
                        Texts.cut(identifier.group(1).toLowerCase(Locale.ROOT), Texts.MAX_NAME))
                : Optional.empty();
    }

    private String word(int at) {
        return at >= 0 && at < words.size() ? words.get(at) : "";
    }
}
