package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A part of an answer that the table passes over, and that may say more than the rest: the `epoch` of a lock, the `prev` of a `cas`.
///
/// @param path empty for a bare answer
public record SideField(String path, @Nullable Object value) {
    private static final String TOKEN =
            "epoch|term|generation|c?zxid|ticket|fenc.*|" + Fields.REVISION;
    private static final String BEFORE =
            "(prev(ious)?|old|before|actual|existing|witness)(val(ue)?)?";
    private static final String FOUND = BEFORE + "|current(val(ue)?)?";
    private static final String INCIDENTAL =
            "key|node|server|owner|client|holder|reason|message|msg|ttl|ts|.*time(stamp|out)?|.*[mn]s|expir.*|took|latency|attempts?|retries|(member|cluster|request|lease)id|raftterm";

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

    /// Whether a field of a line belongs to its answer. Lines have many others, so here only the usual names count.
    public boolean belongsToAnswer(boolean ofLock) {
        return mayBeARefusal() || Fields.matches(path, ofLock ? TOKEN : FOUND);
    }

    /// HTTP's 409 is an unmet condition or a race; `done: false` is a refusal or a timeout.
    private boolean mayBeARefusal() {
        String word = UserRules.spelling(value);
        return name().equals("done")
                ? word.equals("false")
                : Fields.matches(name(), "|result|" + Fields.CODE)
                        && word.matches("409|(409)?conflict");
    }

    private String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /// Tells the table what else this field may say about an answer with this meaning.
    private void suggest(AnswerTable table, Request request, Fields answer, Meaning meaning) {
        String field = path.isEmpty() ? "" : "." + path;
        if ((meaning == Status.UNKNOWN || (meaning == Status.REFUSED && table.row.isConditional()))
                && mayBeARefusal()) {
            table.suggest(Weight.STRONG, field + "=" + UserRules.spelling(value) + ":refused");
        }
        if (path.isEmpty()
                || value instanceof Boolean
                || Fields.isStatus(name(), value)
                || Fields.matches(name(), INCIDENTAL + "|\\d+|body|n|count|" + Fields.CHANGED)) {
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
                table.suggest(Weight.USUAL, field + "=new");
            }
        }
    }
}
