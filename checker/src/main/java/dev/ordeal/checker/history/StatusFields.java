package dev.ordeal.checker.history;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the fields that say what came of an operation, in a line or in its answer: `status`, `error`, `ok`. Their names are
/// [plain][FieldNames#plain]. One for each file.
public final class StatusFields {
    private static final String ERROR =
            "(is|has)?(error|err|exception)(code|no|message|msg|text|type)?|rc|(ret|return|exit)code|sqlstate|pgcode";

    /// If one of these is false, a compare-and-set found another value. `ok` may be false for any reason.
    private static final String COMPARED =
            "success(ful)?|succeeded|applied|swapped|acquired|granted|locked|released";

    private static final String CODE =
            "status(code)?|outcome|http(status)?code|httpstatus|responsecode|grpc(status|code)|code";

    private static final String STATUS = CODE + "|ok|committed|acked|acknowledged|" + COMPARED;

    private final FieldNames names = new FieldNames();

    /// Whether codes are those of HTTP, whose clients write 0 where no response came. For gRPC, 0 is success.
    private boolean http;

    /// Learns from an object which codes the file has. All are shown before the first is read.
    public void look(Map<String, @Nullable Object> fields) {
        fields.forEach((name, value) ->
                http |=
                        names.matches(name, CODE)
                                && (name.startsWith("http")
                                        || String.valueOf(value).matches("[1-5]\\d\\d(\\s.*)?")));
    }

    /// What the fields say together. An error says more than a status, unless only the status says what was found.
    ///
    /// @throws HistoryFormatException if a status is no usual word
    public Said said(Map<String, @Nullable Object> fields) {
        Said error = Said.error(error(fields));
        Said status = Said.DONE;
        boolean coded = false;
        for (Map.Entry<String, @Nullable Object> field : fields.entrySet()) {
            Said one = said(field.getKey(), field.getValue());
            if (one == Said.UNKNOWN) {
                boolean vague = "error".equalsIgnoreCase(String.valueOf(field.getValue()));
                return vague && error != Said.DONE && error != Said.UNCLEAR ? error : one;
            }
            boolean found =
                    names.matches(field.getKey(), CODE)
                            && (one == Said.ABSENT || one == Said.MISMATCH);
            if (found || (status == Said.DONE && one != Said.UNCLEAR)) {
                status = one;
            }
            coded |= found;
        }
        return switch (error) {
            case DONE -> status;
            case UNCLEAR -> status == Said.DONE ? Said.UNKNOWN : status;
            case UNKNOWN -> coded ? status : error;
            case REFUSED, MISMATCH, ABSENT -> error;
        };
    }

    /// What one field says about the outcome; unclear if that is not what it is for.
    private Said said(String name, @Nullable Object value) {
        if (!names.matches(name, STATUS)) {
            return Said.flag(name, value);
        }
        boolean code = names.matches(name, CODE);
        if (code && http && String.valueOf(value).matches("0+|-1")) {
            return Said.UNKNOWN;
        }
        // Fields such as `success` may be 1 or 0.
        Said status = Said.status(value instanceof Long truth && !code ? truth != 0 : value);
        if (status == Said.UNCLEAR) {
            throw new HistoryFormatException(
                    "the %s \"%s\" does not say whether the operation happened: write ok, fail, or info if nobody knows"
                            .formatted(name, value));
        }
        return status;
    }

    /// What the first field with an error says, but for those that say that there was none.
    public @Nullable Object error(Map<String, @Nullable Object> fields) {
        for (Map.Entry<String, @Nullable Object> field : fields.entrySet()) {
            if (names.matches(field.getKey(), ERROR) && Said.error(field.getValue()) != Said.DONE) {
                return field.getValue();
            }
        }
        return null;
    }

    /// Whether a field says that the condition of the operation was not met.
    public boolean unmet(Map<String, @Nullable Object> fields) {
        Object met = names.first(fields, COMPARED);
        return met != null && Said.status(met instanceof Long n ? n != 0 : met) == Said.REFUSED;
    }

    /// Whether a field says what came of the operation.
    public boolean knows(String name, @Nullable Object value) {
        return names.matches(name, ERROR)
                || names.matches(name, STATUS)
                || Said.flag(name, value) != Said.UNCLEAR;
    }
}
