package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A part of an answer that the table passes over, and that may say more than the rest: the `epoch` of a lock, the `prev` of a `cas`.
///
/// @param path empty for a bare answer
record SideField(String path, @Nullable Object value) {
    static final String TOKEN =
            "epoch|term|gen(eration)?|c?zxid|ticket|fenc.*|.*token|(lock|modify)index|"
                    + Fields.REVISION;
    private static final String BEFORE =
            "(prev(ious)?|old|before|actual|existing|witness)(val(ue)?)?";
    static final String FOUND = BEFORE + "|current(val(ue)?)?";

    /// The meaning of an answer under the user's rules for such fields.
    static Meaning readAll(
            AnswerTable table, Request request, @Nullable Object answer, Meaning usual) {
        Fields fields = Fields.of(answer instanceof Map<?, ?> map ? map : Map.of());
        Map<String, @Nullable Object> parts = UserRules.parts(answer);
        parts.put("", answer);
        boolean done = usual == Status.DONE || usual instanceof Meaning.Changed;
        Meaning meaning = usual;
        for (String path : parts.keySet()) {
            Object part = parts.get(path);
            String role = table.rules.sides.get(path);
            if (role == null) {
                if (table.rules.sides.isEmpty()
                        && !table.rules.names(path.split("\\.", 2)[0])
                        && Wrapping.isScalar(part)
                        && table.rules.outcome(path, part) == null) {
                    new SideField(path, part).suggest(table, request, fields, usual);
                }
            } else if (role.equals("token")) {
                if (done && Status.bare(part) instanceof Long token) {
                    meaning = new Meaning.Value(Map.of("token", token));
                }
            } else if (usual == Status.MISMATCH) {
                meaning = new Meaning.Found(part);
            } else if (done && !role.equals("actual")) {
                meaning =
                        role.equals("old")
                                ? table.found(request, part)
                                : AnswerTable.left(request, part);
            }
        }
        return meaning;
    }

    /// HTTP's 409 is an unmet condition or a race; `done: false` is a refusal or a timeout; a `cas` that says `no` may have compared.
    private boolean mayBeARefusal(Row row, Meaning meaning) {
        String word = UserRules.spelling(value);
        if (name().equals("done")) {
            return word.equals("false") && meaning == Status.UNKNOWN;
        }
        boolean answer = Fields.matches(name(), "|result");
        if ((answer || Fields.matches(name(), Fields.CODE)) && word.matches("409|(409)?conflict")) {
            return meaning == Status.UNKNOWN || meaning == Status.REFUSED;
        }
        if (row != Row.CAS) {
            return false;
        }
        if (meaning == Status.DONE) {
            return Fields.matches(name(), "reason|message|msg")
                    && Status.status(value) == Status.MISMATCH;
        }
        return meaning == Status.REFUSED
                && (answer
                        ? word.matches("f|fail(ed)?|no|re(fus|ject)ed|alreadyexists|duplicatekey")
                        : (name() + "=" + word).matches("ok=0|(conflict|re(fus|ject)ed)=true"));
    }

    private String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /// Tells the table what else this field may say about an answer with this meaning.
    private void suggest(AnswerTable table, Request request, Fields answer, Meaning meaning) {
        String field = path.isEmpty() ? "" : "." + path;
        if (mayBeARefusal(table.row, meaning)) {
            table.suggest(Weight.STRONG, field + "=" + UserRules.spelling(value) + ":refused");
        }
        if (path.isEmpty()
                || value instanceof Boolean
                || Fields.isStatus(name(), value)
                || Fields.matches(
                        name(),
                        Fields.INCIDENTAL
                                + "|reason|message|msg|\\d+|body|n|count|"
                                + Fields.CHANGED)) {
            return;
        }
        boolean done = meaning == Status.DONE || meaning instanceof Meaning.Changed;
        if (done && name().equals("result")) {
            return;
        }
        if (table.row == Row.LOCK
                && done
                && !path.startsWith("rows")
                && Status.bare(value) instanceof Long) {
            table.suggest(Weight.STRONG, field + "=token");
        }
        if (table.row != Row.CAS || Fields.matches(name(), Wrapping.RECEIPT)) {
            return;
        }
        // Go fills unused fields with zeros, and some clients repeat what they sent.
        boolean filler =
                value == null
                        || UserRules.spelling(value).matches("0|blank")
                        || (request.isReplacement(value) && !Fields.matches(name(), FOUND))
                        || name().startsWith("expect");
        boolean mayBeAValue =
                value instanceof Number
                        || request.isValue(value)
                        || Fields.matches(name(), FOUND + "|" + Fields.VALUE);
        if (meaning == Status.MISMATCH && mayBeAValue && !filler) {
            table.suggest(Weight.STRONG, field + "=actual");
        } else if (done && answer.has("ok|success|" + Fields.CODE)) {
            // These may say only that the request arrived. MongoDB's `ok: 1` always does.
            if (Fields.matches(name(), BEFORE)) {
                table.suggest(Weight.STRONG, field + "=old");
            } else if (value == null) {
                boolean mongo = answer.first("ok") instanceof Long && path.equals("value");
                table.suggest(mongo ? Weight.STRONG : Weight.USUAL, field + "=null:refused");
            } else if (request.isValue(value)) {
                table.suggest(Weight.USUAL, field + "=old");
                if (!request.isReplacement(value)) {
                    table.suggest(Weight.USUAL, field + "=new");
                }
            }
        }
    }
}
