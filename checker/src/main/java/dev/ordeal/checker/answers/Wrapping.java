package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.Meaning.Bare;
import dev.ordeal.checker.answers.Meaning.Changed;
import dev.ordeal.checker.answers.Meaning.Found;
import dev.ordeal.checker.answers.Meaning.Value;
import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Opens what clients and drivers put around an answer: `{"status": 200, "value": 3}`, `{"rows": [{"v": 3}]}`, `[3, true]`. What it does
/// not know stays [Bare].
record Wrapping(AnswerTable table, Row row, UserRules rules, Request request) {
    private static final String COUNTS = Fields.ROWS + "|" + Fields.CHANGED;
    private static final String KEY_COUNTS = COUNTS + "|n|count";
    private static final String RESULT = "result|data";

    /// Around the entries of a bank. In other answers it is a field like any other.
    static final String BALANCES = "balances";

    static final String PARTS = String.join("|", Fields.VALUE, RESULT, COUNTS);

    private static final String KEY = "id|k|key|name|account(id)?";

    /// What only a change gets that was done.
    static final String RECEIPT =
            Fields.REVISION + "|etag|(version|message|inserted|lease)?id|offset|index|seq(uence)?";

    static boolean isScalar(@Nullable Object answer) {
        return !(answer instanceof Map || answer instanceof List);
    }

    Meaning open(@Nullable Object answer) {
        Status named = rules.outcome("", answer);
        if (named == Status.ABSENT
                && row == Row.READ
                && answer != null
                && Encoding.isZeroValue(answer)) {
            return new Meaning.ValueOrAbsent(answer);
        }
        if (named != null) {
            return named;
        }
        if (isScalar(answer)) {
            return new Bare(answer);
        }
        return rules.fields.isEmpty() ? byTable(answer) : byRules(answer);
    }

    private Meaning byTable(@Nullable Object answer) {
        if (row != Row.ENTRIES && request.isValue(answer)) {
            return new Bare(answer);
        }
        return switch (answer) {
            case Map<?, ?> node when "Buffer".equals(node.get("type")) ->
                    new Bare(Encoding.text(node.get("data")));
            case Map<?, ?> rust
                    when rust.size() == 1
                            && rust.containsKey("Ok")
                            && !(rust.get("Ok") instanceof Boolean) ->
                    open(rust.get("Ok"));
            case Map<?, ?> map -> map(map, Fields.of(map).without(rules.roles.keySet()));
            case List<?> list -> list(list);
            case null, default -> new Bare(answer);
        };
    }

    private Meaning byRules(@Nullable Object answer) {
        Fields others =
                Fields.of(answer instanceof Map<?, ?> map ? map : Map.of()).without(rules.fields);
        Map<String, @Nullable Object> parts = UserRules.parts(answer);
        boolean namesStatus =
                parts.keySet().stream()
                        .anyMatch(path ->
                                Fields.matches(path, Fields.CODE)
                                        && rules.outcome(path, parts.get(path)) == Status.MISMATCH);
        if (others.status() != Status.DONE && !others.isOnlyNotOk() && !namesStatus) {
            return byTable(others.all());
        }
        boolean done = false;
        for (String path : rules.outcomes.keySet()) {
            Status named = parts.containsKey(path) ? rules.outcome(path, parts.get(path)) : null;
            if (named != null && named != Status.DONE) {
                return named;
            }
            done |= named != null;
        }
        if (!done && Collections.disjoint(parts.keySet(), rules.roles.keySet())) {
            // Only an answer that the table does not know has left out a field that is false.
            Meaning usual = byTable(answer);
            if (rules.roles.isEmpty() || !usual.equals(new Bare(answer))) {
                return usual;
            }
        }
        Meaning meaning = null;
        for (Map.Entry<String, String> role : rules.roles.entrySet()) {
            Object part = parts.get(role.getKey());
            boolean set = !UserRules.spelling(part).matches("null|false|0|blank|no?|f");
            Meaning said =
                    switch (role.getValue()) {
                        case "value" -> row.shows() ? new Value(part) : scalarOrTable(part);
                        case "found" -> set ? new Changed() : Status.ABSENT;
                        case "done" -> set ? new Changed() : Status.MISMATCH;
                        case "refused" -> set ? Status.MISMATCH : new Changed();
                        case "status" -> set ? Status.DONE : Status.REFUSED;
                        default -> Status.DONE;
                    };
            if (said instanceof Status && said != Status.DONE) {
                return said;
            }
            boolean enough =
                    said instanceof Changed && !row.shows() && row != Row.SUM && row != Row.LOCK;
            if (role.getValue().equals("value") || (enough && meaning == null)) {
                meaning = said;
            }
        }
        if (meaning != null) {
            return meaning;
        }
        others.all().putIfAbsent("ok", true);
        return answer instanceof Map<?, ?> map ? map(map, others) : new Bare(answer);
    }

    private Meaning scalarOrTable(@Nullable Object part) {
        return isScalar(part) ? open(part) : byTable(part);
    }

    private Meaning list(List<?> list) {
        if (row == Row.ID
                && table.f.equals("send")
                && isStep(list.isEmpty() ? null : list.getFirst())) {
            return new Value(list);
        }
        boolean namedColumns = !list.isEmpty() && list.getFirst() instanceof Map;
        if ((row == Row.ENTRIES && namedColumns)
                || (row == Row.ELEMENTS
                        && !request.holdsMaps()
                        && !request.holdsLists()
                        && list.stream().noneMatch(request::isValue))) {
            return rows(list);
        }
        boolean oneValue =
                row == Row.NUMBER
                        || row == Row.ID
                        || row == Row.SUM
                        || row == Row.EXISTS
                        || (row == Row.READ && !request.holdsLists());
        if (row == Row.LOCK
                && list.size() == 2
                && list.get(0) instanceof Long token
                && list.get(1) instanceof Boolean granted) {
            return granted ? new Value(token) : Status.MISMATCH;
        }
        if (list.size() == 2
                && (oneValue || row == Row.CAS)
                && (list.get(0) instanceof Boolean) != (list.get(1) instanceof Boolean)) {
            Object value = list.get(list.get(0) instanceof Boolean ? 1 : 0);
            if (table.f.equals("put-if-absent") && list.get(1) instanceof Boolean) {
                // Go's `LoadOrStore` answers whether the key was there.
                table.suggest(Weight.USUAL, ".1=refused");
            }
            if (list.contains(false)) {
                return row == Row.CAS ? new Found(value) : Status.ABSENT;
            }
            if (row != Row.CAS) {
                return new Value(value);
            }
            boolean fits =
                    value == null
                            || value.equals(request.argument())
                            || (request.argument() instanceof List<?> pair && pair.contains(value));
            return fits ? new Changed() : new Bare(list);
        }
        if (list.size() == 1 && row.isConditional()) {
            // Any other cell may be a column that the change returned.
            Object only = list.getFirst();
            if (!isScalar(only) || row == Row.LOCK || "OK".equals(only)) {
                return open(only);
            }
        }
        return oneValue && list.size() < 2 ? rows(list) : new Bare(list);
    }

    /// Jepsen's `[send, key, [offset, value]]`, which is not a row of a table.
    private static boolean isStep(@Nullable Object element) {
        return element instanceof List<?> parts
                && parts.size() == 3
                && "send".equals(parts.getFirst());
    }

    private Meaning map(Map<?, ?> answer, Fields recorded) {
        Fields fields =
                recorded.only((name, flag) -> row.isOwn() || !recorded.isUnusedFlag(name, table.f));

        if ((row == Row.ENTRIES || (row.shows() && request.holdsMaps())) && !isAroundAMap(fields)) {
            return new Value(answer);
        }
        if (fields.has("message")
                && fields.first("name") instanceof String name
                && name.endsWith("Error")) {
            return Status.error(answer);
        }
        if (fields.hasStatusZero()) {
            table.suggest(Weight.USUAL, "=http");
            if (rules.convention.equals("http")) {
                return Status.UNKNOWN;
            }
        }
        if (fields.isOnlyNotOk()) {
            table.shapes.add(Shape.NOT_OK);
            return row.looksUp() ? Status.ABSENT : Status.MISMATCH;
        }
        Object value = fields.first(Fields.VALUE);
        Status status = fields.status();
        if (status == Status.REFUSED && fields.unmet()) {
            // Cassandra answers the column of the condition, whatever its name.
            Object found =
                    row != Row.CAS
                                    || request.expected() == null
                                    || fields.has(Fields.REVISION)
                                    || fields.has(KEY)
                            ? value
                            : cell(fields.without(Set.of("applied")).all());
            return answer.containsKey("[applied]")
                            && found != null
                            && (value != null || isScalar(found))
                    ? new Found(found)
                    : Status.MISMATCH;
        }
        if (row == Row.WRITE
                && recorded.has(Fields.FOUND)
                && (status == Status.ABSENT
                        || (status == Status.DONE && !fields.has(Fields.FOUND)))) {
            return Status.DONE;
        }
        if (status == Status.ABSENT
                && (row == Row.CAS || row == Row.SUM)
                && fields.all().size() > 1) {
            fields.only((name, flag) -> Fields.matches(name, Fields.FOUND))
                    .all()
                    .keySet()
                    .forEach(name -> table.suggest(Weight.STRONG, "." + name + "=ignored"));
        }
        if (status != Status.DONE) {
            return status == Status.UNCLEAR ? new Bare(answer) : status;
        }
        boolean asks = row.shows() || row == Row.EXISTS;
        if (fields.first(Fields.ROWS) instanceof List<?> rows) {
            if (asks || (row == Row.SUM && !rows.isEmpty())) {
                return rows(rows);
            }
            // `SELECT pg_try_advisory_lock(1)` has a row also if it was refused.
            if (row == Row.LOCK
                    && rows.size() == 1
                    && String.valueOf(cell(rows.getFirst())).matches("true|false|f|0")) {
                return open(cell(rows.getFirst()));
            }
            if (rows.size() == 1
                    && rows.getFirst() instanceof Map<?, ?> only
                    && Fields.of(only).has(Fields.COMPARED)) {
                return open(only);
            }
        }
        if (row == Row.EXISTS && fields.has(Fields.FOUND)) {
            return new Value(true);
        }
        return row.shows() ? shown(answer, fields) : changed(answer, fields);
    }

    private Meaning shown(Map<?, ?> answer, Fields fields) {
        Object value = fields.first(Fields.VALUE);
        if (fields.has(Fields.VALUE)) {
            fields.all()
                    .forEach((name, flag) -> {
                        if (flag instanceof Boolean set
                                && !rules.names(name)
                                && Fields.matches(
                                        name,
                                        set
                                                ? "deleted|tombstone|missing|notfound"
                                                : "hit|valid|hasvalue")) {
                            table.suggest(Weight.STRONG, "." + name + "=" + set + ":absent");
                        }
                    });
            return value instanceof Map || rules.outcome("", value) != null
                    ? open(value)
                    : new Value(value);
        }
        if (fields.has(RESULT)) {
            return open(fields.first(RESULT));
        }
        if (hasBalances(fields)) {
            return open(fields.first(BALANCES));
        }
        if (isOnlyStatus(fields)) {
            return new Value(null);
        }
        boolean counted = (row == Row.NUMBER || row == Row.ID) && fields.all().size() == 1;
        if (row == Row.ID && !counted && fields.has("id")) {
            table.suggest(Weight.STRONG, ".id=value");
        }
        return counted ? new Value(cell(answer)) : new Bare(answer);
    }

    private Meaning changed(Map<?, ?> answer, Fields fields) {
        Object value = fields.first(Fields.VALUE);
        if (row == Row.LOCK && Status.bare(fields.first(Fields.TOKEN)) instanceof Long token) {
            return new Value(Map.of("token", token));
        }
        // Many servers say so whether the key was there or not.
        if (row == Row.DELETE && fields.all().equals(Map.of("deleted", true))) {
            return open(true);
        }
        List<Boolean> counts = counts(fields);
        if (!counts.isEmpty() && (row != Row.SUM || value == null)) {
            return counts.contains(true) ? new Changed() : Status.ABSENT;
        }
        if (!fields.has(Fields.VALUE) && fields.has(RESULT)) {
            return open(fields.first(RESULT));
        }
        if (row.isOwn()) {
            return isOnlyStatus(fields)
                    ? Status.DONE
                    : new Value(fields.has(Fields.VALUE) ? value : answer);
        }
        if (row == Row.DELETE && fields.has(Fields.FOUND) && value == null) {
            return new Changed();
        }
        if (fields.all().entrySet().stream().anyMatch(field -> mayBeTheAnswer(field, fields))) {
            return new Bare(answer);
        }
        if (value != null) {
            // Go fills the fields that an operation does not use.
            boolean filler =
                    isScalar(value) && !(value instanceof Boolean) && !fields.has("body|payload");
            if (filler && row == Row.WRITE) {
                return new Value(value);
            }
            boolean affirmed =
                    row != Row.LOCK && row.isConditional() && fields.has("ok|" + Fields.COMPARED);
            return filler && (affirmed || (row == Row.DELETE && value.equals(0L)))
                    ? Status.DONE
                    : open(value);
        }
        boolean receipt =
                fields.has(RECEIPT) || (!row.isConditional() && fields.has("header|existed"));
        boolean hasStatus =
                fields.all().entrySet().stream()
                        .anyMatch(field -> Fields.isStatus(field.getKey(), field.getValue()));
        boolean empty = isOnlyStatus(fields) || (answer.isEmpty() && row != Row.CAS);
        boolean explained = !Collections.disjoint(fields.all().keySet(), rules.sides.keySet());
        return receipt || hasStatus || empty || explained ? Status.DONE : new Bare(answer);
    }

    /// Whether an unknown field may say more than the status beside it.
    private boolean mayBeTheAnswer(Map.Entry<String, @Nullable Object> field, Fields fields) {
        String name = field.getKey();
        Object part = field.getValue();
        if (fields.has(Fields.COMPARED)
                && row != Row.SUM
                && !(row.isConditional() && fields.has("success") && Boolean.FALSE.equals(part))) {
            return false;
        }
        boolean telling =
                switch (row) {
                    case SUM ->
                            !fields.has(Fields.VALUE)
                                    && (Status.bare(part) instanceof Long || part instanceof Map);
                    case WRITE -> Boolean.FALSE.equals(part);
                    case CAS, LOCK ->
                            part instanceof Boolean
                                    || Long.valueOf(0).equals(part)
                                    || (part != null && !fields.has("ok"));
                    default -> part instanceof Boolean;
                };
        return telling
                && !rules.sides.containsKey(name)
                && !Fields.isStatus(name, part)
                && !Fields.matches(name, PARTS)
                && !Fields.matches(
                        name, row == Row.SUM ? Fields.REVISION + "|.*id|index|offset" : RECEIPT)
                && !Fields.matches(name, "key|node|server|header|ttl|ts|time(stamp)?");
    }

    /// Where values are maps, one may have a `status` or a `value` of its own.
    private boolean isAroundAMap(Fields fields) {
        Object status = fields.first("status(code)?|state");
        return fields.first("status(code)?") instanceof Long
                || fields.first(Fields.VALUE + "|" + RESULT) instanceof Map
                || fields.first(Fields.ROWS) instanceof List
                || hasBalances(fields)
                || (isOnlyStatus(fields.without(Set.of("result"))) && !(status instanceof String));
    }

    private boolean hasBalances(Fields fields) {
        return row == Row.ENTRIES && !isScalar(fields.first(BALANCES));
    }

    /// Whether all fields say what came of the operation, or hold no value.
    private static boolean isOnlyStatus(Fields fields) {
        for (Map.Entry<String, @Nullable Object> field : fields.all().entrySet()) {
            Object value = field.getValue();
            boolean empty =
                    Fields.matches(field.getKey(), PARTS) && (value == null || "".equals(value));
            if (!empty && !Fields.isStatus(field.getKey(), value)) {
                return false;
            }
        }
        return !fields.all().isEmpty();
    }

    /// For each field that counts changed rows, whether there were any. Drivers write -1 if they do not know.
    private List<Boolean> counts(Fields fields) {
        List<Boolean> counts = new ArrayList<>();
        String names = row == Row.DELETE || row == Row.EXISTS ? KEY_COUNTS : COUNTS;
        fields.all()
                .forEach((name, count) -> {
                    if (Fields.matches(name, Fields.CHANGED) && count instanceof Boolean any) {
                        // A write that only says that it replaced nothing was done.
                        if (name.equals("existed") ? row == Row.DELETE : any || row != Row.WRITE) {
                            counts.add(any);
                        }
                    } else if (Fields.matches(name, names)
                            && Status.bare(count) instanceof Long n
                            && n >= 0) {
                        counts.add(n > 0);
                    } else if (name.equals("upsertedid") && count != null) {
                        // MongoDB matched nothing, and made the document.
                        counts.add(true);
                    }
                });
        return counts;
    }

    /// Several rows where one is expected stay a list, which no model takes for a value.
    private Meaning rows(List<?> rows) {
        if (row == Row.ENTRIES) {
            return new Value(entries(rows));
        }
        List<@Nullable Object> cells = new ArrayList<>();
        rows.forEach(each -> cells.add(cell(each)));
        if (row == Row.ELEMENTS || cells.size() > 1) {
            return new Value(cells);
        }
        if (cells.isEmpty()) {
            return Status.ABSENT;
        }
        Object cell = cells.getFirst();
        return row.shows() && isScalar(cell) ? new Value(cell) : open(cell);
    }

    /// The value in a row: its only column, or the only one beside the key.
    private static @Nullable Object cell(@Nullable Object row) {
        if (row instanceof List<?> columns && columns.size() == 1) {
            return columns.getFirst();
        }
        if (!(row instanceof Map<?, ?> named)) {
            return row;
        }
        if ("Buffer".equals(named.get("type"))) {
            return Encoding.text(named.get("data"));
        }
        Fields columns = Fields.of(named);
        if (columns.has(Fields.VALUE)) {
            return columns.first(Fields.VALUE);
        }
        if (columns.all().size() > 1) {
            columns.all().keySet().removeIf(name -> Fields.matches(name, KEY));
        }
        return columns.all().size() == 1 ? columns.first(".*") : row;
    }

    /// Rows of a key and a value as a map; the same rows if they are something else.
    private static Object entries(List<?> rows) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        for (Object row : rows) {
            if (row instanceof List<?> pair && pair.size() == 2) {
                entries.put(String.valueOf(pair.get(0)), pair.get(1));
            } else if (row instanceof Map<?, ?> named && Fields.of(named).has(KEY)) {
                entries.put(String.valueOf(Fields.of(named).first(KEY)), cell(row));
            }
        }
        return entries.size() == rows.size() ? entries : rows;
    }
}
