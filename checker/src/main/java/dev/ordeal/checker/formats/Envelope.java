package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.FieldNames;
import dev.ordeal.checker.history.TimeUnits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The words of the format `operations` for who made a call and when: Porcupine's `ClientId`, `Call`, `Return`, or `client`, `start`, `end`.
final class Envelope {
    private static final String CLIENT =
            "(client|process|worker|thread|session)(id|name|num(ber)?)?|proc|vu";

    /// Whoever opened a connection, where no field says which client it was.
    private static final String CONNECTION = "(conn(ection)?|user)(id|name|num(ber)?)?";

    private static final String MOMENT = "[_-]?(time|timestamp|ts|at)";
    private static final String CALL =
            "((t|ts|time)[_-]?)?(call(ed)?|inv|start(ed)?|begin|began|invoked?|invocation)(%s)?%s"
                    .formatted(MOMENT, TimeUnits.SUFFIX);
    private static final String RETURN =
            "((t|ts|time)[_-]?)?((return|end|finish)(ed)?|ret|stop(ped)?|completed?|completion)(%1$s)?%2$s"
                    .formatted(MOMENT, TimeUnits.SUFFIX);

    /// The times of requests and responses, in files without the ones above: log shippers add such fields, too.
    private static final String SENT =
            "(sent|req(uest)?|issued|submitted)%s%s|t[_-]?0".formatted(MOMENT, TimeUnits.SUFFIX);

    private static final String RECEIVED =
            "(received|recv|resp(onse)?|answered)%s%s|t[_-]?1".formatted(MOMENT, TimeUnits.SUFFIX);

    private static final String DURATION =
            "(duration|latency|elapsed|took|rtt|resp(onse)?[_-]?time)" + TimeUnits.SUFFIX;

    /// The only time of an operation: nobody knows whether it is that of its call or of its return.
    private static final String STAMP = "time(stamp)?|ts";

    /// All names that are read here, or that say only where an object stands in its file.
    static final String WORDS =
            String.join(
                    "|",
                    "time|index",
                    CLIENT,
                    CONNECTION,
                    CALL,
                    RETURN,
                    SENT,
                    RECEIVED,
                    DURATION,
                    STAMP);

    /// Fields that log shippers add, and that differ when they deliver an operation again.
    static final String DELIVERY = "(offset|partition|ingest|received|deliver|ship|log).*";

    /// The names that compete for each role.
    static final List<String> ROLES =
            List.of(
                    CLIENT,
                    CALL,
                    "(?!ret(urn)?$)" + RETURN,
                    DURATION,
                    "(@?timestamp|time|ts|t)" + TimeUnits.SUFFIX);

    private static final Pattern FIELDS =
            Pattern.compile(
                    "(?is)[\\[{]((?=.*\"(%1$s|%2$s)\"\\s*:)(?=.*\"(%3$s|%4$s|%5$s)\"\\s*:)|(?=.*\"(%3$s|%6$s)\"\\s*:)(?=.*\"(%5$s)\"\\s*:)).*"
                            .formatted(CALL, SENT, RETURN, RECEIVED, DURATION, STAMP));

    private static final Pattern END = Pattern.compile(RETURN);

    private static final String CALL_LINE = "(?s).*\"type\"\\s*:\\s*\"invoke\".*";

    private final FieldNames fieldNames = new FieldNames();

    /// Whether a file begins with objects that have the times of a call and a return.
    static boolean recognized(Beginning file) {
        return FIELDS.matcher(file.text()).matches() && !file.text().matches(CALL_LINE);
    }

    /// Whether a column with this name says when something was done.
    static boolean namesATime(String column) {
        return column.matches(String.join("|", CALL, SENT, RETURN, STAMP));
    }

    /// The same fields. But beside an `end`, a `ret` or `return` is no time: it is named `result`.
    static Map<String, @Nullable Object> withResult(Map<String, @Nullable Object> fields) {
        for (String name : List.of("ret", "return")) {
            if (fields.containsKey(name)
                    && !fields.containsKey("result")
                    && fields.entrySet().stream()
                            .anyMatch(other ->
                                    !other.getKey().equals(name)
                                            && !(other.getValue() instanceof Boolean)
                                            && END.matcher(other.getKey()).matches())) {
                fields.put("result", fields.remove(name));
            }
        }
        return fields;
    }

    boolean hasTimes(Map<String, @Nullable Object> fields) {
        return call(fields) != null || returned(fields) != null;
    }

    @Nullable Object client(Map<String, @Nullable Object> fields) {
        return fieldNames.first(fields, fieldNames.has(fields, CLIENT) ? CLIENT : CONNECTION);
    }

    private Optional<Map.Entry<String, @Nullable Object>> called(
            Map<String, @Nullable Object> fields) {
        return fieldNames.field(fields, CALL).or(() -> fieldNames.field(fields, SENT));
    }

    @Nullable Object call(Map<String, @Nullable Object> fields) {
        return called(fields).map(Map.Entry::getValue).orElse(null);
    }

    /// The time of an event, or of the call of a whole operation.
    @Nullable Object time(Map<String, @Nullable Object> fields) {
        Object call = call(fields);
        return call == null ? fieldNames.first(fields, "time(stamp)?|ts|t") : call;
    }

    /// A response time that is before the call is a duration.
    @Nullable Object returned(Map<String, @Nullable Object> fields) {
        if (fieldNames.has(fields, RETURN)) {
            return fieldNames.first(fields, RETURN);
        }
        Object received = fieldNames.first(fields, RECEIVED);
        boolean duration =
                received instanceof Number took
                        && fieldNames.has(fields, DURATION)
                        && (!(call(fields) instanceof Number call)
                                || took.doubleValue() < call.doubleValue());
        return duration ? null : received;
    }

    /// The time of an operation of which it is unknown whether it began or ended then; null where that is known.
    @Nullable Object stamp(Map<String, @Nullable Object> fields) {
        return hasTimes(fields) || !fieldNames.has(fields, DURATION)
                ? null
                : fieldNames.first(fields, STAMP);
    }

    /// The field that says how long an operation took, in files that have only the time of its call or of its return.
    Optional<Map.Entry<String, @Nullable Object>> duration(Map<String, @Nullable Object> fields) {
        boolean both = call(fields) != null && returned(fields) != null;
        return both ? Optional.empty() : fieldNames.field(fields, DURATION);
    }

    /// The unit in the name of the field with the time of the call: `start_ms`.
    @Nullable TimeUnits unit(Map<String, @Nullable Object> fields) {
        return called(fields).flatMap(field -> TimeUnits.inName(field.getKey())).orElse(null);
    }
}
