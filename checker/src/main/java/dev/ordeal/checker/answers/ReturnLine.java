package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The other fields in the line of a return, in any format: `"swapped": false`, `"epoch": 7`. Lines have many that mean nothing, so
/// only those with usual names, and those that the user names, are part of the answer.
public final class ReturnLine {
    /// Where the answer itself stands among the fields.
    public static final String RESULT = "result";

    private static final String ANSWER = Fields.OUTPUT + "|got|seen|won|added";
    private static final String SUM = "new(value)?|total|count(er)?|sum|remaining|balance|n";

    private static final String VALUE = ".*val(ue)?|read|observed|item|element";
    private static final String OF_READS_AND_WRITES =
            String.join(
                    "|",
                    ANSWER,
                    VALUE,
                    Fields.ROWS,
                    Fields.CHANGED,
                    Fields.REVISION,
                    Fields.START_REVISION,
                    "header|reason|message|msg");

    private final AnswerTable table;
    private final Request request;
    private final Fields line;
    private final Row row;

    /// Whether it is an event, whose `type` has said what came of the operation.
    private final boolean event;

    /// Whether only its `ok` says that it failed, and that is to be ignored.
    private final boolean isExcused;

    public ReturnLine(AnswerTable table, Request request, Fields fields, boolean event) {
        this.table = table;
        this.request = request;
        this.event = event;
        row = table.row;
        isExcused = !event && "ignored".equals(table.rules.roles.get("ok")) && fields.isOnlyNotOk();
        line = fields.only((name, value) -> !isIgnored(fields, name, value));
    }

    /// Whether a reader must keep a field that the user does not name. Reads and writes are most lines, and need few.
    public static boolean mayNeed(String name, boolean readsOrWrites) {
        return Fields.isStatus(name, true)
                || name.equals("state")
                || (readsOrWrites
                        ? Fields.matches(name, OF_READS_AND_WRITES)
                        : !Fields.matches(name, Fields.INCIDENTAL));
    }

    /// Whether a field is usual in the answer of this operation, where one line has both the request and the answer.
    public static boolean isUsualInAnswer(String name, String f) {
        boolean acquires = Fields.matches(f, "acquire|lock");
        return Fields.matches(name, OF_READS_AND_WRITES)
                || Fields.matches(name, SideField.FOUND)
                || Fields.matches(name, "etag|offset|term|state|modified(count)?|errmsg")
                || (acquires && Fields.matches(name, SideField.TOKEN))
                || (!acquires && !f.equals("release") && Fields.matches(name, SUM))
                || (f.equals("generate") && name.equals("id"));
    }

    private boolean isIgnored(Fields fields, String name, @Nullable Object value) {
        if (table.rules.names(name)) {
            return "ignored".equals(table.rules.roles.get(name));
        }
        boolean otherWord =
                event && !(value instanceof Long) && Fields.status(name, value) == Status.UNCLEAR;
        return otherWord || fields.isUnusedFlag(name, table.f);
    }

    /// The fields that make up the answer of an operation that was done; empty if its result says it all.
    public Map<String, @Nullable Object> answer() {
        if (!event && Boolean.TRUE.equals(line.first("ok"))) {
            table.shapes.add(Shape.LINE_OK);
        }
        Acceptance.suggestReadings(table, request, line.without(Set.of(RESULT)).all());
        Fields answer = line.only(this::belongs);
        boolean unusual = line.status() != Status.DONE || line.hasStatusZero();
        if (!isExplained()) {
            line.all().forEach(this::suggest);
        }
        if (answer.all().isEmpty() && !unusual) {
            return Map.of();
        }
        answer.all().putAll(line.only(Fields::isStatus).all());
        if (row.shows() && !isExplained() && line.first("status") instanceof String) {
            // A map with such a status could be the value.
            answer.all().put("outcome", answer.all().remove("status"));
        }
        if (line.first(RESULT) != null || (line.has(RESULT) && answer.has(SideField.FOUND))) {
            answer.all().put(RESULT, line.first(RESULT));
        }
        if (answer.has(SideField.FOUND + "|" + SideField.TOKEN)) {
            answer.all().putIfAbsent("ok", true);
        }
        return answer.all();
    }

    /// What an operation that failed has found; [Status#REFUSED] if its line does not say.
    public Meaning failure() {
        if (isExcused) {
            return Status.DONE;
        }
        boolean vague = event ? line.unmet() : line.isOnlyNotOk();
        if (vague && !event && !isExplained()) {
            table.shapes.add(Shape.LINE_NOT_OK);
        }
        if (vague && !isExplained() && row == Row.CAS) {
            line.only((name, value) -> Fields.status(name, value) == Status.REFUSED)
                    .all()
                    .forEach((name, value) -> strong(name, UserRules.spelling(value) + ":refused"));
        } else if (isExplained() || row == Row.CAS || (row.isConditional() && !event)) {
            Fields answer =
                    line.only(
                            (name, value) -> Fields.isStatus(name, value) || belongs(name, value));
            Meaning meaning =
                    answer.status() == Status.DONE && !isExplained()
                            ? Status.REFUSED
                            : table.meaning(request, answer.all());
            if (meaning == Status.MISMATCH
                    || meaning == Status.ABSENT
                    || meaning instanceof Meaning.Found) {
                return meaning;
            }
        }
        return Status.REFUSED;
    }

    private boolean isExplained() {
        return line.all().keySet().stream().anyMatch(table.rules::names);
    }

    /// Whether the result says at most that the request arrived.
    private boolean isSilent() {
        Object result = line.first(RESULT);
        return result == null || (!row.shows() && "ok".equals(UserRules.spelling(result)));
    }

    private boolean belongs(String name, @Nullable Object value) {
        if (table.rules.names(name) || value == null) {
            return table.rules.names(name);
        }
        if (Fields.matches(name, Fields.ROWS + "|" + Fields.CHANGED)) {
            return isSilent()
                    && row != Row.TRANSACTION
                    && (value instanceof List
                            || !(row.shows() || row == Row.EXISTS || row == Row.OWN));
        }
        if (Fields.isStatus(name, value)) {
            // The status is the answer, as that of `HEAD` is.
            boolean http =
                    Fields.matches(name, Fields.CODE) && value instanceof Long && !line.has(RESULT);
            return row == Row.EXISTS
                    ? http || (isSilent() && Fields.matches(name, Fields.FOUND))
                    : http && row == Row.READ;
        }
        if (value instanceof Boolean) {
            return !event
                    && row.isConditional()
                    && line.first(RESULT) == null
                    && line.status() == Status.DONE;
        }
        if (row == Row.LOCK && Fields.matches(name, SideField.TOKEN)) {
            // Beside an epoch, a 1 may be the first token.
            String granted =
                    "true|acquired|granted" + (Fields.matches(name, Fields.TOKEN) ? "|1" : "");
            return Status.bare(value) instanceof Long
                    && (isSilent() || UserRules.spelling(line.first(RESULT)).matches(granted));
        }
        return row == Row.CAS && Fields.matches(name, SideField.FOUND);
    }

    private void suggest(String name, @Nullable Object value) {
        if (Fields.isStatus(name, value)) {
            if (event && contradictsTheType(name, value)) {
                strong(name, "ignored");
            }
        } else if (value != null && !name.equals(RESULT) && isSilent() && !belongs(name, value)) {
            boolean refusal =
                    value.equals(false)
                            || (value instanceof String && Status.status(value) == Status.MISMATCH);
            if (Fields.matches(name, answerNames()) && !(row.shows() && line.has(RESULT))) {
                strong(name, "value");
            } else if (row.shows() && Fields.matches(name, answerNames() + "|" + VALUE)) {
                table.suggest(Weight.USUAL, "." + name + "=value");
            } else if (row == Row.CAS && refusal) {
                table.suggest(
                        Weight.USUAL, "." + name + "=" + UserRules.spelling(value) + ":refused");
            }
        }
    }

    /// An event of type `ok` may have found nothing, or another value. But its status may be that of an earlier attempt.
    private boolean contradictsTheType(String name, @Nullable Object value) {
        Fields field = new Fields(Collections.singletonMap(name, value));
        return switch (field.status()) {
            case DONE -> false;
            case ABSENT -> !row.shows() && row != Row.EXISTS && row != Row.DELETE;
            default ->
                    !(name.equals("status") && value instanceof Long)
                            && !(field.unmet() && (row == Row.CAS || row == Row.LOCK));
        };
    }

    private String answerNames() {
        return switch (row) {
            case SUM, NUMBER -> ANSWER + "|" + SUM;
            case CAS, DELETE -> ANSWER + "|n|modified(count)?";
            case ID -> ANSWER + "|id";
            default -> ANSWER;
        };
    }

    private void strong(String name, String meaning) {
        table.suggest(Weight.STRONG, "." + name + "=" + meaning);
    }
}
