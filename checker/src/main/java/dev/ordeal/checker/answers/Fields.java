package dev.ordeal.checker.answers;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The fields of a line or of an answer, by their [plain names][#plainName], and what they say about the outcome.
public record Fields(Map<String, @Nullable Object> all) {
    /// The names of a value.
    public static final String VALUE = "val(ue)?|v|body|payload";

    public static final String OUTPUT =
            "out(put)?|response|result|answer|reply|ret(urn)?val(ue)?|res|resp";
    public static final String START_REVISION = "(start|from)rev(ision)?";
    static final String FOUND = "found|exists|present";

    /// The names under which drivers answer rows, or how many were changed.
    public static final String ROWS = "rows|recordset";

    public static final String CHANGED =
            "rowcount|(rows|num)(affected|changed|deleted|updated)|affected(rows)?|changes|(deleted|matched|upserted|inserted)(count)?|updated|removed|existed";

    public static final String TOKEN = "token|fence|fencingtoken";

    public static final String REVISION = "(mod)?rev(ision)?|ver(sion)?";

    /// These are no part of an answer.
    static final String INCIDENTAL =
            "key|node|server|owner|client|holder|ttl|ts|.*time(stamp|out)?|.*[mn]s|expir.*|took|latency|attempts?|retries|(member|cluster|req(uest)?|trace|span|op|lease)id|raftterm";

    private static final String ERROR =
            "(is|has)?(errors?|err|exception)(code|no|message|msg|text|type)?|rc|(ret|return|exit)code|sqlstate|pgcode";

    /// If one of these is false, the condition of the operation was not met. `ok` may be false for any reason.
    static final String COMPARED =
            "success(ful)?|succeeded|(was)?applied|swapped|acquired|granted|locked|released";

    /// Clients of HTTP write 0 where no response came. For gRPC, 0 is success.
    private static final String HTTP = "http(status)?code|httpstatus|responsecode";

    static final String ANY_CODE = "status(code)?|code";
    static final String CODE = ANY_CODE + "|outcome|grpc(status|code)|" + HTTP;
    private static final String STATUS = CODE + "|ok|committed|acked|acknowledged|" + COMPARED;
    private static final int MAX_REMEMBERED = 1_000;

    /// By pattern: whether each name fits, because all lines have the same names.
    private static final Map<String, Map<String, Boolean>> MATCHED = new ConcurrentHashMap<>();

    /// Whoever delivers objects adds names with `_` or `@`, which are left out.
    public static Fields of(Map<?, ?> object) {
        Map<String, @Nullable Object> plain = new LinkedHashMap<>();
        object.forEach((field, value) -> {
            String name = String.valueOf(field);
            if (!name.startsWith("_") && !name.startsWith("@")) {
                plain.put(plainName(name), value);
            }
        });
        if (plain.get("type") instanceof String type && type.matches("ok|fail|info")) {
            plain.put("status", plain.remove("type"));
        }
        return new Fields(plain);
    }

    /// A name in lower case, without underscores, hyphens and the brackets of Cassandra's `[applied]`.
    public static String plainName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.replace("_", "").replace("-", "").replace("[", "").replace("]", "");
    }

    public static boolean matches(String name, String pattern) {
        var matched = MATCHED.computeIfAbsent(pattern, first -> new ConcurrentHashMap<>());
        if (matched.size() > MAX_REMEMBERED) {
            matched.clear();
        }
        return matched.computeIfAbsent(name, unseen -> name.matches(pattern));
    }

    public boolean has(String pattern) {
        return all.keySet().stream().anyMatch(name -> matches(name, pattern));
    }

    public @Nullable Object first(String pattern) {
        for (Map.Entry<String, @Nullable Object> field : all.entrySet()) {
            if (field.getValue() != null && matches(field.getKey(), pattern)) {
                return field.getValue();
            }
        }
        return null;
    }

    /// What the fields say together. An error says more than a status, unless only the status says what was found.
    public Status status() {
        Status error = Status.error(error());
        Status status = Status.DONE;
        boolean coded = false;
        for (Map.Entry<String, @Nullable Object> field : all.entrySet()) {
            Status one = status(field.getKey(), field.getValue());
            if (one == Status.UNKNOWN || one == Status.UNCLEAR) {
                boolean vague = "error".equalsIgnoreCase(String.valueOf(field.getValue()));
                return vague && error != Status.DONE && error != Status.UNCLEAR ? error : one;
            }
            boolean found =
                    matches(field.getKey(), CODE)
                            && (one == Status.ABSENT || one == Status.MISMATCH);
            if (found || status == Status.DONE) {
                status = one;
            }
            coded |= found;
        }
        return switch (error) {
            case DONE -> status == Status.REFUSED && isCaughtError() ? Status.UNKNOWN : status;
            case UNCLEAR -> status == Status.DONE ? Status.UNKNOWN : status;
            case UNKNOWN -> coded ? status : error;
            case REFUSED, MISMATCH, ABSENT -> error;
        };
    }

    /// Whether a failure only passes an error on, as a rejected promise does.
    private boolean isCaughtError() {
        Object reason = first("reason|message|msg");
        return (has("ok|success") || "rejected".equals(all.get("status")))
                && (reason instanceof String text
                        ? Status.isTrouble(text) || Status.isGivenUp(text)
                        : reason instanceof Map && Status.error(reason) == Status.UNKNOWN);
    }

    /// What one field says about the outcome; done if that is not what it is for.
    public static Status status(String name, @Nullable Object value) {
        if (!matches(name, STATUS)) {
            Status flag = Status.flag(name, value);
            return flag == Status.UNCLEAR ? Status.DONE : flag;
        }
        boolean code = matches(name, CODE);
        if (code && matches(String.valueOf(value), matches(name, HTTP) ? "0+|-1" : "000|-1")) {
            return Status.UNKNOWN;
        }
        // Fields such as `success` may be 1 or 0.
        return Status.status(value instanceof Long truth && !code ? truth != 0 : value);
    }

    /// What the first field with an error says, but for those that say that there was none.
    public @Nullable Object error() {
        return only((name, error) -> matches(name, ERROR) && Status.error(error) != Status.DONE)
                .first(ERROR);
    }

    /// Whether a field says that the condition of the operation was not met.
    public boolean unmet() {
        return status("success", first(COMPARED)) == Status.REFUSED;
    }

    /// Whether a field is the HTTP status 202.
    public static boolean isAccepted(String name, @Nullable Object value) {
        return matches(name, CODE) && (value + " ").startsWith(Status.HTTP_ACCEPTED + " ");
    }

    /// Whether a status is 0, and its name does not say of which protocol.
    public boolean hasStatusZero() {
        return String.valueOf(first(ANY_CODE)).equals("0") && status() == Status.DONE;
    }

    /// Whether `ok` is false and nothing says why, as in Go's `value, ok`.
    public boolean isOnlyNotOk() {
        return Boolean.FALSE.equals(all.get("ok"))
                && !isCaughtError()
                && without(Set.of("ok")).status() == Status.DONE;
    }

    /// Whether a flag is false only because it is for other operations: Go writes every field of a struct.
    public boolean isUnusedFlag(String name, String f) {
        if (!Boolean.FALSE.equals(all.get(name))) {
            return false;
        }
        return switch (name) {
            case "swapped" -> matches(f, "get|read|put|write|append|delete|exists|(in|de)crement");
            case "acquired", "granted", "locked" -> matches(f, "release|unlock");
            case "ok" -> matches(f, "get|read") && Boolean.TRUE.equals(first(FOUND));
            case "released" -> matches(f, "acquire|lock|refresh|renew");
            case "applied", "stored", "written", "saved", "accepted", "enqueued" ->
                    matches(f, "get|read|dequeue|pop");
            case "found", "exists", "present" ->
                    matches(f, "put|write|append|enqueue|push")
                            || (f.equals("cas") && Boolean.TRUE.equals(first("swapped|applied")));
            default -> false;
        };
    }

    Fields without(Set<String> names) {
        return only((name, value) -> !names.contains(name));
    }

    public Fields only(BiPredicate<String, @Nullable Object> wanted) {
        Map<String, @Nullable Object> rest = new LinkedHashMap<>(all);
        rest.entrySet().removeIf(field -> !wanted.test(field.getKey(), field.getValue()));
        return new Fields(rest);
    }

    public static boolean isError(String name) {
        return matches(name, ERROR);
    }

    /// Whether a field says what came of the operation.
    public static boolean isStatus(String name, @Nullable Object value) {
        return matches(name, ERROR)
                || matches(name, STATUS)
                || Status.flag(name, value) != Status.UNCLEAR;
    }

    /// The revision in a field, also in the header of etcd.
    public @Nullable Object revision() {
        return all.get("header") instanceof Map<?, ?> header
                ? of(header).revision()
                : Status.bare(first(REVISION));
    }
}
