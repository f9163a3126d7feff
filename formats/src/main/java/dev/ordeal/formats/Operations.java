package dev.ordeal.formats;

import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.OperationNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads what was asked and answered, where a file has the objects of somebody's own client: `op`, `key`, `value`, `result`, or
/// Porcupine's `Input` and `Output`. Who asked and when is declared by each format.
final class Operations {
    // The names of fields and the words in them, as regular expressions.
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

    /// The fields that say what was asked and answered.
    static final String CONTENT =
            String.join("|", F, COMMAND, KEY, VALUE, EXPECTED, NEW, TOKEN, TRANSFER, INPUT, OUTPUT);

    private final FieldNames fieldNames = new FieldNames();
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

    Operations(Import how) {
        this.names = new OperationNames(how);
        this.versioned = how.model().equals("versioned-put");
        this.nothing = how.nothing();
    }

    /// Whether a column with this name says what was done.
    static boolean namesTheOperation(String column) {
        return column.matches(F + "|label|" + COMMAND);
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

    @Nullable Object key(Map<String, @Nullable Object> fields) {
        Object input = fieldNames.first(fields, INPUT);
        return fieldNames.first(
                input instanceof Map<?, ?> map ? FieldNames.plain(map) : fields, KEY);
    }

    /// Whether an object asks for nothing that the model knows.
    boolean asksNothing(Map<String, @Nullable Object> fields) {
        Object f = fieldNames.first(fields, fieldNames.has(fields, F) ? F : COMMAND);
        return fieldNames.first(fields, INPUT) == null
                && (f == null || (f instanceof String name && names.isForeign(name)));
    }

    /// Reads the request from `input`, or from the object itself.
    Request request(Map<String, @Nullable Object> fields) {
        Object input =
                fieldNames.first(fields, F) instanceof Map<?, ?> whole
                        ? whole
                        : fieldNames.first(fields, INPUT);
        Map<String, @Nullable Object> asked = new HashMap<>(fields);
        if (input instanceof Map<?, ?> map) {
            asked.values().remove(input);
            asked.putAll(FieldNames.plain(map));
            if (map.get("Type") instanceof String f && map.containsKey(capital(f))) {
                // In etcd's format, the name of the operation is the key of its request.
                return new Request(f, null, map.get(capital(f)));
            }
        }
        String f = f(fieldNames.first(asked, fieldNames.has(asked, F) ? F : COMMAND));
        conditional |=
                f.equals("put")
                        && input instanceof Map<?, ?> map
                        && fieldNames.has(FieldNames.plain(map), VERSION);
        Object value =
                input == null || input instanceof Map ? fieldNames.first(asked, VALUE) : input;
        if (f.equals("cas") && fieldNames.has(asked, EXPECTED) && !(value instanceof List)) {
            Object replacement = fieldNames.has(asked, NEW) ? fieldNames.first(asked, NEW) : value;
            value = Arrays.asList(fieldNames.first(asked, EXPECTED), replacement);
        }
        if (f.equals("transfer") && value == null) {
            Map<String, @Nullable Object> order = new LinkedHashMap<>(asked);
            order.keySet().removeIf(name -> !fieldNames.matches(name, TRANSFER));
            value = order;
        }
        zeros |= fieldNames.matches(f, LOCKS) && Long.valueOf(0).equals(output(f, fields));
        // The value of a watch is the revision from which it watches.
        if (denial(f) == Denial.NOTHING && !f.equals("watch")) {
            value = null;
        } else if (value != null) {
            written.add(value);
        }
        return new Request(f, fieldNames.first(asked, KEY), withVersion(value, asked));
    }

    private @Nullable Object withVersion(
            @Nullable Object value, Map<String, @Nullable Object> fields) {
        Object version = versioned && value != null ? fieldNames.first(fields, VERSION) : null;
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
        Object output = fieldNames.first(fields, OUTPUT);
        if (output instanceof Map<?, ?> rust && rust.size() == 1 && rust.containsKey("Ok")) {
            output = rust.get("Ok");
        }
        return output instanceof String text && fieldNames.matches(f, COUNTS)
                ? FileClock.number(text)
                : output;
    }

    /// Reads the response from `output`, or for a read from the object itself.
    Response response(long line, Map<String, @Nullable Object> fields, Request request) {
        Object output = output(request.f, fields);
        if (zeros && fieldNames.matches(request.f, LOCKS) && output instanceof Long number) {
            output = number != 0;
        }
        Map<String, @Nullable Object> answered =
                output instanceof Map<?, ?> map ? FieldNames.plain(map) : Map.of();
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
                            || Boolean.FALSE.equals(fieldNames.first(answered, COMPARED))
                            || Boolean.FALSE.equals(fieldNames.first(fields, COMPARED));
            return said == Said.UNKNOWN
                    ? new Response("info", null, why, false)
                    : denied(denial(request.f), said == Said.ABSENT, observed, bare, why);
        }
        boolean etcd = answered.containsKey("revision") && request.value instanceof Map;
        // What a read found may itself be a map, as the accounts of a bank.
        boolean found =
                !answered.isEmpty()
                        && (bare
                                || (fieldNames.matches(request.f, LOCKS)
                                        && fieldNames.has(answered, TOKEN)))
                        && (written.contains(output)
                                || answered.entrySet().stream().noneMatch(it -> known(it, VALUE)));
        if (!(output instanceof Map) || etcd || found) {
            Object value = output == null ? beside(fields, request) : output;
            return new Response("ok", withVersion(value, fields), null, false);
        }
        findUnused(answered, VALUE);
        Map<String, @Nullable Object> shows =
                bare && !fieldNames.has(answered, VALUE) ? fields : answered;
        return new Response("ok", withVersion(fieldNames.first(shows, VALUE), shows), null, false);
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
                && !(output instanceof Long && fieldNames.matches(request.f, COUNTS))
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
            case "acquire", "lock" -> fieldNames.first(fields, TOKEN);
            default ->
                    fieldNames.has(fields, OUTPUT) || request.value != null
                            ? null
                            : fieldNames.first(fields, VALUE);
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
                .filter(field -> fieldNames.matches(field.getKey(), ERROR))
                .map(Map.Entry::getValue)
                .filter(error -> Said.error(error) != Said.DONE)
                .findFirst()
                .orElse(null);
    }

    /// What one field says about the outcome; unclear if that is not what it is for.
    private Said said(String name, @Nullable Object value) {
        if (!fieldNames.matches(name, STATUS)) {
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
        return fieldNames.matches(name, others)
                || fieldNames.matches(name, ERROR)
                || fieldNames.matches(name, STATUS)
                || Said.flag(name, field.getValue()) != Said.UNCLEAR
                || (versioned && fieldNames.matches(name, VERSION));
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
    ///
    /// @param used the names that are read, as a regular expression
    void findUnused(Map<String, @Nullable Object> fields, String used) {
        fields.entrySet().stream()
                .filter(field -> field.getValue() != null && !known(field, used))
                .forEach(field -> unused.add(field.getKey()));
    }
}
