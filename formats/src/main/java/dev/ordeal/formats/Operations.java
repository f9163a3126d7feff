package dev.ordeal.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.OperationNames;
import dev.ordeal.checker.history.TimeUnits;
import dev.ordeal.checker.history.Vocabulary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads operations with various field names: Porcupine's `ClientId`, `Input`, `Call`, `Output`, `Return`, the requests and
/// responses of etcd and TiPocket, or `client`, `op`, `key`, `value`, `start`, `end`, `result`.
final class Operations {
    // The names of fields and the words in them, as regular expressions.
    private static final String CLIENT =
            "(client|process|worker|thread|session)(id|name|num(ber)?)?|proc|vu";

    /// Whoever opened a connection, where no field says which client it was.
    private static final String CONNECTION = "(conn(ection)?|user)(id|name|num(ber)?)?";

    private static final String MOMENT = "[_-]?(time|timestamp|ts|at)";
    private static final String CALL =
            "((t|ts|time)[_-]?)?(call(ed)?|start(ed)?|begin|began|invoked?|invocation)(%s)?%s"
                    .formatted(MOMENT, TimeUnits.SUFFIX);
    private static final String RETURN =
            "((t|ts|time)[_-]?)?((return|end|finish)(ed)?|stop(ped)?|completed?|completion)(%1$s)?%2$s"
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

    private static final String F = "f|op|operation|type|kind|method|action|function";

    /// Its name where no field is called so.
    private static final String COMMAND = "cmd|command|verb|request[_-]?type";

    private static final String KEY = "key|k";

    /// The two values of a compare-and-set, where they are fields of their own.
    private static final String EXPECTED = "expect(ed)?|old(value)?|from|arg1";

    private static final String NEW = "new(value)?|to|desired|arg2";
    private static final String LOCKS = "acquire|lock";
    private static final String TOKEN = "token|fence|fencingtoken";
    private static final String TRANSFER = "from|to|amount";
    private static final String VERSION = "ver(sion)?";
    private static final String VALUE = "val(ue)?|v|arg(ument)?|arg1|body|payload";
    private static final String INPUT = "input|request|data";
    private static final String OUTPUT = "out(put)?|response|result|answer|reply|returnvalue";
    private static final String ERROR =
            "(is|has)?(error|err|exception)(code|no|message|msg|text|type)?|rc|(ret|return|exit)code";

    /// If one of these is false, a compare-and-set found another value. `ok` may be false for any reason.
    private static final String COMPARED =
            "success(ful)?|succeeded|applied|swapped|acquired|granted";

    private static final String STATUS =
            "status(code)?|outcome|http(status)?code|httpstatus|responsecode|grpc(status|code)|code|ok|committed|acked|acknowledged|"
                    + COMPARED;

    /// Changes that answer a number.
    private static final String COUNTS =
            "increment|decrement|add|add-and-get|acquire|lock|send|generate";

    /// All fields that are read, but for those that say what came of the operation.
    private static final String KNOWN =
            "time|index|"
                    + String.join(
                            "|",
                            CLIENT,
                            F,
                            KEY,
                            VALUE,
                            EXPECTED,
                            NEW,
                            TOKEN,
                            TRANSFER,
                            INPUT,
                            OUTPUT,
                            CALL,
                            RETURN,
                            SENT,
                            RECEIVED,
                            DURATION,
                            STAMP,
                            CONNECTION,
                            COMMAND);

    private static final Pattern FIELDS =
            Pattern.compile(
                    "(?is)[\\[{]((?=.*\"(%1$s|%2$s)\"\\s*:)(?=.*\"(%3$s|%4$s|%5$s)\"\\s*:)|(?=.*\"(%3$s|%6$s)\"\\s*:)(?=.*\"(%5$s)\"\\s*:)).*"
                            .formatted(CALL, SENT, RETURN, RECEIVED, DURATION, STAMP));

    private static final String CALL_LINE = "(?s).*\"type\"\\s*:\\s*\"invoke\".*";

    private final OperationNames names;

    /// Whether a value and its version are one, as in [dev.ordeal.checker.model.VersionedPut].
    private final boolean versioned;

    /// Whether a `put` names a version.
    private boolean conditional;

    /// What changes wrote, because some answer what was there before, and that may be a word such as `closed`.
    private final Set<Object> written = new HashSet<>();

    /// Whether locks answer 0 for false, so that their other numbers are no fencing tokens.
    private boolean zeros;

    /// The answer for a missing key.
    private final @Nullable Object nothing;

    private final Set<String> unused = new TreeSet<>();

    /// Errors of which nobody knows what they mean, with their first lines.
    private final Map<String, Long> unclear = new LinkedHashMap<>();

    /// By pattern: whether each name fits, because every object has the same names.
    private final Map<String, Map<String, Boolean>> matched = new HashMap<>();

    Operations(Import how) {
        this.names = new OperationNames(how);
        this.versioned = how.model().equals("versioned-put");
        this.nothing = how.nothing();
    }

    /// Whether a file begins with objects that have the times of a call and a return.
    static boolean recognized(Beginning file) {
        return FIELDS.matcher(file.text()).matches() && !file.text().matches(CALL_LINE);
    }

    /// Whether these are the names of columns of which one says what was done, and another when.
    static boolean isTable(List<String> columns) {
        Set<String> names = new HashSet<>();
        columns.forEach(column -> names.add(Vocabulary.plain(column)));
        String time = String.join("|", CALL, SENT, RETURN, "time(stamp)?|ts");
        return names.stream().anyMatch(name -> name.matches(F + "|label|" + COMMAND))
                && names.stream().anyMatch(name -> name.matches(time));
    }

    /// The request of an operation; without a value if it asks for one.
    record Request(String f, @Nullable Object key, @Nullable Object value) {}

    /// The response of an operation, of type `ok`, `fail` or `info`; observed if a compare-and-set failed because of another value.
    record Response(
            String type, @Nullable Object value, @Nullable String error, boolean observed) {}

    /// One of Jepsen's events: the return of an operation, or its call if there is no response.
    static Map<String, @Nullable Object> event(
            Object process, Request request, @Nullable Response response) {
        Map<String, @Nullable Object> event = new HashMap<>();
        event.put("process", process);
        event.put("f", request.f);
        event.put("key", request.key);
        event.put("type", response == null ? "invoke" : response.type);
        if (response != null) {
            event.put("value", response.value);
            event.put("error", response.error);
            event.put("observed", response.observed);
        } else if (request.value != null) {
            event.put("value", request.value);
        }
        return event;
    }

    /// Makes the names of fields lower-case, without underscores and hyphens. Whoever delivers objects adds names with `_` or `@`.
    static Map<String, @Nullable Object> plain(Map<?, ?> object) {
        Map<String, @Nullable Object> plain = new LinkedHashMap<>();
        object.forEach((field, value) -> {
            String name = String.valueOf(field);
            if (!name.startsWith("_") && !name.startsWith("@")) {
                plain.put(name.toLowerCase(Locale.ROOT).replaceAll("[_-]", ""), value);
            }
        });
        if (plain.get("type") instanceof String type && type.matches("ok|fail|info")) {
            plain.put("status", plain.remove("type"));
        }
        return plain;
    }

    private boolean matches(String name, String pattern) {
        return matched.computeIfAbsent(pattern, first -> new HashMap<>())
                .computeIfAbsent(name, unseen -> name.matches(pattern));
    }

    private Optional<Map.Entry<String, @Nullable Object>> field(
            Map<String, @Nullable Object> fields, String pattern) {
        return fields.entrySet().stream()
                .filter(field -> matches(field.getKey(), pattern) && field.getValue() != null)
                .findFirst();
    }

    private @Nullable Object first(Map<String, @Nullable Object> fields, String pattern) {
        return field(fields, pattern).map(Map.Entry::getValue).orElse(null);
    }

    private boolean has(Map<String, @Nullable Object> fields, String pattern) {
        return fields.keySet().stream().anyMatch(name -> matches(name, pattern));
    }

    @Nullable Object client(Map<String, @Nullable Object> fields) {
        return first(fields, has(fields, CLIENT) ? CLIENT : CONNECTION);
    }

    private Optional<Map.Entry<String, @Nullable Object>> called(
            Map<String, @Nullable Object> fields) {
        return field(fields, CALL).or(() -> field(fields, SENT));
    }

    @Nullable Object call(Map<String, @Nullable Object> fields) {
        return called(fields).map(Map.Entry::getValue).orElse(null);
    }

    @Nullable Object key(Map<String, @Nullable Object> fields) {
        Object input = first(fields, INPUT);
        return first(input instanceof Map<?, ?> map ? plain(map) : fields, KEY);
    }

    /// The time of an event, or of the call of a whole operation.
    @Nullable Object time(Map<String, @Nullable Object> fields) {
        Object call = call(fields);
        return call == null ? first(fields, "time(stamp)?|ts|t") : call;
    }

    /// A response time that is before the call is a duration.
    @Nullable Object returned(Map<String, @Nullable Object> fields) {
        if (has(fields, RETURN)) {
            return first(fields, RETURN);
        }
        Object received = first(fields, RECEIVED);
        boolean duration =
                received instanceof Number took
                        && has(fields, DURATION)
                        && (!(call(fields) instanceof Number call)
                                || took.doubleValue() < call.doubleValue());
        return duration ? null : received;
    }

    /// The time of an operation of which it is unknown whether it began or ended then; null where that is known.
    @Nullable Object stamp(Map<String, @Nullable Object> fields) {
        boolean clear = call(fields) != null || returned(fields) != null;
        return clear || !has(fields, DURATION) ? null : first(fields, STAMP);
    }

    /// The field that says how long an operation took, in files that have only the time of its call or of its return.
    Optional<Map.Entry<String, @Nullable Object>> duration(Map<String, @Nullable Object> fields) {
        boolean both = call(fields) != null && returned(fields) != null;
        return both ? Optional.empty() : field(fields, DURATION);
    }

    /// The unit in the name of the field with the time of the call: `start_ms`.
    @Nullable TimeUnits unit(Map<String, @Nullable Object> fields) {
        return called(fields).flatMap(field -> TimeUnits.inName(field.getKey())).orElse(null);
    }

    /// Whether an object between the operations is none itself, but a remark or a fault: it has no times, and nothing that the model knows.
    boolean isRemark(Map<String, @Nullable Object> fields) {
        Object f = first(fields, has(fields, F) ? F : COMMAND);
        return call(fields) == null
                && returned(fields) == null
                && first(fields, INPUT) == null
                && (f == null || (f instanceof String name && names.isForeign(name)));
    }

    /// Reads the request from `input`, or from the object itself.
    Request request(Map<String, @Nullable Object> fields) {
        Object input = first(fields, F) instanceof Map<?, ?> whole ? whole : first(fields, INPUT);
        Map<String, @Nullable Object> asked = new HashMap<>(fields);
        if (input instanceof Map<?, ?> map) {
            asked.values().remove(input);
            asked.putAll(plain(map));
            if (map.get("Type") instanceof String f && map.containsKey(capital(f))) {
                // In etcd's format, the name of the operation is the key of its request.
                return new Request(f, null, map.get(capital(f)));
            }
        }
        String f = f(first(asked, has(asked, F) ? F : COMMAND));
        conditional |=
                f.equals("put") && input instanceof Map<?, ?> map && has(plain(map), VERSION);
        Object value = input == null || input instanceof Map ? first(asked, VALUE) : input;
        if (f.equals("cas") && has(asked, EXPECTED) && !(value instanceof List)) {
            Object replacement = has(asked, NEW) ? first(asked, NEW) : value;
            value = Arrays.asList(first(asked, EXPECTED), replacement);
        }
        if (f.equals("transfer") && value == null) {
            Map<String, @Nullable Object> order = new LinkedHashMap<>(asked);
            order.keySet().removeIf(name -> !matches(name, TRANSFER));
            value = order;
        }
        zeros |= matches(f, LOCKS) && Long.valueOf(0).equals(output(f, fields));
        // The value of a watch is the revision from which it watches.
        if (denial(f) == Denial.NOTHING && !f.equals("watch")) {
            value = null;
        } else if (value != null) {
            written.add(value);
        }
        return new Request(f, first(asked, KEY), withVersion(value, asked));
    }

    private @Nullable Object withVersion(
            @Nullable Object value, Map<String, @Nullable Object> fields) {
        Object version = versioned && value != null ? first(fields, VERSION) : null;
        return version == null ? value : List.of(value, version);
    }

    static String capital(String name) {
        return name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private String f(@Nullable Object f) {
        return switch (f) {
            case String name -> names.of(name.toLowerCase(Locale.ROOT));
            case Long number -> names.of(number);
            case null ->
                    throw new HistoryFormatException(
                            "does not say what the operation is: it needs a field \"op\" or \"f\"");
            default ->
                    throw new HistoryFormatException(
                            "says that the operation is " + f + ", which is no name");
        };
    }

    private Denial denial(String f) {
        return versioned && f.equals("put") ? Denial.MISMATCH : names.denial(f);
    }

    /// The field `output`; a number also if it was written as a text, where the operation answers one.
    private @Nullable Object output(String f, Map<String, @Nullable Object> fields) {
        Object output = first(fields, OUTPUT);
        if (output instanceof Map<?, ?> rust && rust.size() == 1 && rust.containsKey("Ok")) {
            output = rust.get("Ok");
        }
        return output instanceof String text && matches(f, COUNTS)
                ? FileClock.number(text)
                : output;
    }

    /// Reads the response from `output`, or for a read from the object itself.
    Response response(long line, Map<String, @Nullable Object> fields, Request request) {
        Object output = output(request.f, fields);
        if (zeros && matches(request.f, LOCKS) && output instanceof Long number) {
            output = number != 0;
        }
        Map<String, @Nullable Object> answered =
                output instanceof Map<?, ?> map ? plain(map) : Map.of();
        Said said = said(line, answered, fields);
        boolean refused = false;
        if (said == Said.DONE && tells(request, output)) {
            said = Said.status(output);
            refused = "false".equalsIgnoreCase(String.valueOf(output));
            output = null;
        }
        if (said == Said.DONE && request.f.equals("cas") && foundOther(request.value, output)) {
            said = Said.MISMATCH;
        }
        // Without an argument, what a field holds is the answer.
        boolean bare = request.value == null && !request.f.matches("delete|remove|release|unlock");
        if (said != Said.DONE) {
            Object error = error(answered, fields);
            String why = error == null ? said.name().toLowerCase(Locale.ROOT) : error.toString();
            boolean observed =
                    refused
                            || said == Said.MISMATCH
                            || said == Said.ABSENT
                            || Boolean.FALSE.equals(first(answered, COMPARED))
                            || Boolean.FALSE.equals(first(fields, COMPARED));
            return said == Said.UNKNOWN
                    ? new Response("info", null, why, false)
                    : denied(denial(request.f), said == Said.ABSENT, observed, bare, why);
        }
        boolean etcd = answered.containsKey("revision") && request.value instanceof Map;
        // What a read found may itself be a map, as the accounts of a bank.
        boolean found =
                !answered.isEmpty()
                        && (bare || (matches(request.f, LOCKS) && has(answered, TOKEN)))
                        && (written.contains(output)
                                || answered.entrySet().stream().noneMatch(it -> known(it, VALUE)));
        if (!(output instanceof Map) || etcd || found) {
            Object value = output == null ? beside(fields, request) : output;
            return new Response("ok", withVersion(value, fields), null, false);
        }
        findUnused(answered, VALUE);
        Map<String, @Nullable Object> shows = bare && !has(answered, VALUE) ? fields : answered;
        return new Response("ok", withVersion(first(shows, VALUE), shows), null, false);
    }

    /// Whether the output of a change says only whether it was done.
    private boolean tells(Request request, @Nullable Object output) {
        Denial denial = denial(request.f);
        boolean word =
                switch (output) {
                    case String text -> true;
                    case Boolean done -> denial != Denial.FALSE;
                    // A status of HTTP, unless it may be a value.
                    case Long status -> status / 100 == 4 || status / 100 == 5;
                    case null, default -> false;
                };
        return word
                && denial != Denial.NOTHING
                && denial != Denial.UNKNOWN
                && !(output instanceof Long && matches(request.f, COUNTS))
                && !written.contains(output)
                && !Objects.equals(output, request.value)
                && Said.status(output) != Said.UNCLEAR;
    }

    /// The response of an operation that was not done.
    ///
    /// @param nothing whether there was nothing to do it with
    /// @param observed whether its condition was not met
    private Response denied(
            Denial denial, boolean nothing, boolean observed, boolean bare, String why) {
        boolean found =
                switch (denial) {
                    case NOTHING -> nothing;
                    case UNKNOWN -> nothing && bare;
                    case FALSE -> observed;
                    case MISMATCH, NOT_DONE -> false;
                };
        return found
                ? new Response("ok", denial == Denial.FALSE ? false : this.nothing, null, false)
                : new Response("fail", null, why, observed && denial == Denial.MISMATCH);
    }

    /// Whether a compare-and-set answers 0 for false, or the other value that it found.
    private boolean foundOther(@Nullable Object compared, @Nullable Object output) {
        boolean other =
                output instanceof Long number
                        ? number == 0
                        : written.contains(String.valueOf(output));
        return other && compared instanceof List<?> pair && !pair.contains(output);
    }

    /// The answer of an operation without an output.
    private @Nullable Object beside(Map<String, @Nullable Object> fields, Request request) {
        return switch (request.f) {
            case "txn" -> request.value;
            case "acquire", "lock" -> first(fields, TOKEN);
            default -> has(fields, OUTPUT) || request.value != null ? null : first(fields, VALUE);
        };
    }

    /// What the fields say about the outcome. An error says more than a status.
    private Said said(
            long line,
            Map<String, @Nullable Object> answered,
            Map<String, @Nullable Object> fields) {
        Said status = Said.DONE;
        for (Map<String, @Nullable Object> part : List.of(answered, fields)) {
            for (Map.Entry<String, @Nullable Object> field : part.entrySet()) {
                Said one = said(field.getKey(), field.getValue());
                if (one == Said.UNKNOWN) {
                    return one;
                }
                status = status == Said.DONE && one != Said.UNCLEAR ? one : status;
            }
        }
        Object error = error(answered, fields);
        if (Said.error(error) == Said.UNCLEAR) {
            unclear.putIfAbsent(String.valueOf(error), line);
            return status == Said.DONE ? Said.UNKNOWN : status;
        }
        return error == null ? status : Said.error(error);
    }

    /// What the first field with an error says, but for those that say that there was none.
    private @Nullable Object error(
            Map<String, @Nullable Object> answered, Map<String, @Nullable Object> fields) {
        return Stream.of(answered, fields)
                .flatMap(part -> part.entrySet().stream())
                .filter(field -> matches(field.getKey(), ERROR))
                .map(Map.Entry::getValue)
                .filter(error -> Said.error(error) != Said.DONE)
                .findFirst()
                .orElse(null);
    }

    /// What one field says about the outcome; unclear if that is not what it is for.
    private Said said(String name, @Nullable Object value) {
        if (!matches(name, STATUS)) {
            return Said.flag(name, value);
        }
        boolean number = name.equals("outcome") || name.matches(".*(status|code).*");
        // Fields such as `success` may be 1 or 0.
        Said status = Said.status(value instanceof Long truth && !number ? truth != 0 : value);
        if (status == Said.UNCLEAR) {
            throw new HistoryFormatException(
                    "the %s \"%s\" does not say whether the operation happened: write ok, fail, or info if nobody knows"
                            .formatted(name, value));
        }
        return status;
    }

    /// Whether a field is one of these, or says what came of the operation.
    private boolean known(Map.Entry<String, @Nullable Object> field, String others) {
        String name = field.getKey();
        return matches(name, others)
                || matches(name, ERROR)
                || matches(name, STATUS)
                || Said.flag(name, field.getValue()) != Said.UNCLEAR
                || (versioned && matches(name, VERSION));
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(names.notes());
        unclear.forEach((error, line) ->
                notes.add(
                        "line %s: the error \"%s\" was taken for an unknown outcome; if it means success, write ok"
                                .formatted(line, error)));
        if (!unused.isEmpty()) {
            notes.add("fields that were not used: " + String.join(", ", unused));
        }
        if (conditional && !versioned) {
            notes.add("a put names a version, which only --model versioned-put judges");
        }
        return notes;
    }

    /// Remembers the names of unused fields, for a note.
    void findUnused(Map<String, @Nullable Object> fields) {
        findUnused(fields, KNOWN);
    }

    private void findUnused(Map<String, @Nullable Object> fields, String used) {
        fields.entrySet().stream()
                .filter(field -> field.getValue() != null && !known(field, used))
                .forEach(field -> unused.add(field.getKey()));
    }
}
