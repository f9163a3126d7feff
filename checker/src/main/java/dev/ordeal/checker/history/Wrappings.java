package dev.ordeal.checker.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Opens what clients and drivers put around an answer: `{"status": 200, "value": 3}`, `{"rows": [{"v": 3}]}`, `UPDATE 1`.
public final class Wrappings {
    /// The names of a value.
    public static final String VALUE = "val(ue)?|v|body|payload";

    /// The names under which drivers answer rows, or how many were changed.
    public static final String ROWS = "rows|recordset";

    public static final String CHANGED =
            "rowcount|(rows|num)(affected|changed|deleted|updated)|affected(rows)?|changes|(deleted|matched|upserted|inserted)(count)?|updated|removed|existed";

    private static final String COUNTS = ROWS + "|" + CHANGED;
    private static final String RESULT = "result|data";
    private static final String PARTS = String.join("|", VALUE, RESULT, COUNTS);
    private static final String KEY = "id|k|key|name|account(id)?";
    private static final String TOKEN = "token|fence|fencingtoken";

    /// What PostgreSQL answers to a change.
    private static final Pattern TAG =
            Pattern.compile("(?:INSERT \\d+|UPDATE|DELETE|MERGE) (\\d+)");

    /// What was inside.
    sealed interface Inside {
        /// An answer that might have stood alone.
        record Bare(@Nullable Object answer) implements Inside {}

        /// A value, which is no word and no code.
        record Value(@Nullable Object value) implements Inside {}

        /// Only what came of the operation.
        record Status(Said said) implements Inside {}

        /// It changed something.
        record Changed() implements Inside {}
    }

    final StatusFields status = new StatusFields();

    /// Fields of answers that mean nothing here.
    final Set<String> unused = new TreeSet<>();

    private final FieldNames names = new FieldNames();

    /// Whether a map with a field of this name may be around an answer.
    boolean mayWrap(String field) {
        String name = FieldNames.plainName(field);
        return names.matches(name, PARTS) || status.knows(name, true);
    }

    /// The number of rows in a text such as `UPDATE 1`; otherwise the same text.
    static Inside ofText(String text) {
        Matcher tag = TAG.matcher(text);
        return tag.matches() ? changed(!tag.group(1).equals("0")) : new Inside.Bare(text);
    }

    private static Inside changed(boolean any) {
        return any ? new Inside.Changed() : new Inside.Status(Said.ABSENT);
    }

    /// @param documents whether the values of the history are maps themselves
    Inside of(Map<?, ?> answer, Reply reply, boolean documents) {
        Map<String, @Nullable Object> fields = FieldNames.plain(answer);
        Object value = names.first(fields, VALUE);
        Object rows = names.first(fields, ROWS);
        boolean around =
                names.first(fields, "status(code)?") instanceof Long
                        || value instanceof Map
                        || names.first(fields, RESULT) instanceof Map
                        || rows instanceof List
                        || onlyStatus(fields, documents);
        if ((reply == Reply.ENTRIES || (documents && reply.shows())) && !around) {
            return new Inside.Value(answer);
        }
        Said said = status.said(fields);
        if (said == Said.ABSENT && reply == Reply.RECEIPT && names.has(fields, "found|exists")) {
            return new Inside.Bare(false);
        }
        if (said != Said.DONE) {
            boolean unmet = said == Said.REFUSED && status.unmet(fields);
            return new Inside.Status(unmet ? Said.MISMATCH : said);
        }
        boolean asks = reply.shows() || reply == Reply.TRUTH;
        if (rows instanceof List<?> list && (asks || (reply == Reply.SUM && !list.isEmpty()))) {
            return new Inside.Value(rows(list, reply));
        }
        if (reply == Reply.GRANT && names.first(fields, TOKEN) instanceof Long token) {
            return new Inside.Value(Map.of("token", token));
        }
        // Many servers say so whether the key was there or not.
        if (reply == Reply.REMOVAL && fields.equals(Map.of("deleted", true))) {
            return new Inside.Bare(true);
        }
        List<Boolean> counts = counts(fields);
        if (!reply.shows() && !counts.isEmpty() && (reply != Reply.SUM || value == null)) {
            return changed(counts.contains(true));
        }
        if (reply == Reply.TRUTH && names.has(fields, "found|exists|present")) {
            return new Inside.Value(true);
        }
        if (!names.has(fields, VALUE) && names.has(fields, RESULT)) {
            return new Inside.Bare(names.first(fields, RESULT));
        }
        boolean opens = names.has(fields, VALUE) || onlyStatus(fields, false);
        if (!opens && (asks || reply == Reply.OWN)) {
            boolean counted = reply == Reply.NUMBER && fields.size() == 1;
            return new Inside.Value(counted ? cell(answer) : answer);
        }
        fields.forEach((name, each) -> {
            if (each != null && !names.matches(name, PARTS) && !status.knows(name, each)) {
                unused.add(name);
            }
        });
        return names.has(fields, VALUE) || reply.shows()
                ? new Inside.Value(value)
                : new Inside.Status(Said.DONE);
    }

    /// Whether all fields say what came of the operation, or hold no value.
    ///
    /// @param strictly whether words do not count, because a document may have a status too
    private boolean onlyStatus(Map<String, @Nullable Object> fields, boolean strictly) {
        for (Map.Entry<String, @Nullable Object> field : fields.entrySet()) {
            Object value = field.getValue();
            boolean empty =
                    names.matches(field.getKey(), PARTS) && (value == null || "".equals(value));
            boolean word = strictly && value instanceof String && field.getKey().startsWith("stat");
            if (word || !(empty || status.knows(field.getKey(), value))) {
                return false;
            }
        }
        return !fields.isEmpty();
    }

    /// For each field that counts changed rows, whether there were any. Drivers write -1 if they do not know.
    private List<Boolean> counts(Map<String, @Nullable Object> fields) {
        List<Boolean> counts = new ArrayList<>();
        fields.forEach((name, count) -> {
            if (names.matches(name, CHANGED) && count instanceof Boolean any) {
                // A write that only says that it replaced nothing was done.
                if (any || name.matches("deleted|removed")) {
                    counts.add(any);
                }
            } else if (names.matches(name, COUNTS) && count instanceof Long n && n >= 0) {
                counts.add(n > 0);
            } else if (name.equals("upsertedid") && count != null) {
                // MongoDB matched nothing, and made the document.
                counts.add(true);
            }
        });
        return counts;
    }

    /// Whether a list is one row with one column, as `fetchall` answers.
    static boolean isOneCell(List<?> list) {
        return list.size() == 1
                && ((list.getFirst() instanceof List<?> row && row.size() == 1)
                        || (list.getFirst() instanceof Map<?, ?> named && named.size() == 1));
    }

    /// What rows say as the answer of such an operation. Several rows where one is expected stay a list, which no model takes for a value.
    @Nullable Object rows(List<?> rows, Reply reply) {
        if (reply == Reply.ENTRIES) {
            return entries(rows);
        }
        List<@Nullable Object> cells = new ArrayList<>();
        rows.forEach(row -> cells.add(cell(row)));
        if (reply == Reply.ELEMENTS || cells.size() > 1) {
            return cells;
        }
        if (cells.isEmpty()) {
            return reply == Reply.TRUTH ? false : null;
        }
        return cells.getFirst();
    }

    /// The value in a row: its only column, or the only one beside the key.
    private @Nullable Object cell(@Nullable Object row) {
        if (row instanceof List<?> columns && columns.size() == 1) {
            return columns.getFirst();
        }
        if (!(row instanceof Map<?, ?> named)) {
            return row;
        }
        Map<String, @Nullable Object> columns = FieldNames.plain(named);
        if (names.has(columns, VALUE)) {
            return names.first(columns, VALUE);
        }
        if (columns.size() > 1) {
            columns.keySet().removeIf(name -> names.matches(name, KEY));
        }
        return columns.size() == 1 ? columns.values().iterator().next() : row;
    }

    /// Rows of a key and a value as a map; the same rows if they are something else.
    private Object entries(List<?> rows) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        for (Object row : rows) {
            if (row instanceof List<?> pair && pair.size() == 2) {
                entries.put(String.valueOf(pair.get(0)), pair.get(1));
            } else if (row instanceof Map<?, ?> named && names.has(FieldNames.plain(named), KEY)) {
                entries.put(String.valueOf(names.first(FieldNames.plain(named), KEY)), cell(row));
            }
        }
        return entries.size() == rows.size() ? entries : rows;
    }
}
