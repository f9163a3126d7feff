package dev.ordeal.formats;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.Status;
import dev.ordeal.checker.answers.UserRules;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.FieldNames;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.OperationNames;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.Said;
import dev.ordeal.checker.history.StatusFields;
import dev.ordeal.checker.history.Vocabulary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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

    private static final String TRANSFER = "from|to|amount";
    private static final String VERSION = "ver(sion)?";
    private static final String VALUE = "val(ue)?|v|arg(ument)?|arg1|body|payload|steps|ops|mops";
    private static final String INPUT = "input|request|data";
    private static final String OUTPUT = Fields.OUTPUT;

    /// The fields that say who asked what and when, and the output.
    private static final String READ_HERE =
            String.join("|", Envelope.WORDS, F, COMMAND, KEY, VALUE, TRANSFER, INPUT, OUTPUT);

    /// The fields that say what was asked and answered.
    static final String CONTENT =
            String.join(
                    "|",
                    READ_HERE,
                    EXPECTED,
                    NEW,
                    Fields.TOKEN,
                    Fields.START_REVISION,
                    Fields.ROWS,
                    Fields.CHANGED);

    /// The names that compete for each role.
    static final List<String> ROLES = List.of(F, KEY, VALUE + "|" + INPUT, OUTPUT, EXPECTED, NEW);

    private final FieldNames fieldNames = new FieldNames();
    private final StatusFields status = new StatusFields();
    private final OperationNames names;
    private final Vocabulary vocabulary;
    private final Map<String, UserRules> rules;

    /// Whether a value and its version are one, as in [dev.ordeal.checker.model.VersionedPut].
    private final boolean versioned;

    /// Whether a `put` names a version.
    private boolean conditional;

    /// Written values that look like a status, such as `ok`. Appends may put any word together.
    private final Set<Object> writtenWords = new HashSet<>();

    private boolean hasAppends;

    private final Set<String> unused = new TreeSet<>();

    /// Errors of which nobody knows what they mean, with their first lines.
    private final Map<String, Long> unclear = new LinkedHashMap<>();

    Operations(Import how) {
        this.names = new OperationNames(how);
        this.versioned = how.model().equals("versioned-put");

        this.vocabulary = how.vocabulary();
        writtenWords.addAll(vocabulary.initial());
        this.rules = new OperationNames(how).rules(how.answers());
    }

    /// Whether a column with this name says what was done.
    static boolean namesTheOperation(String column) {
        return column.matches(F + "|label|" + COMMAND);
    }

    /// The request of an operation; without a value if it asks for one.
    record Request(String f, @Nullable Object key, @Nullable Object value) {}

    /// The response of an operation, of type `ok`, `fail` or `info`; observed if a compare-and-set failed because of another value.
    record Response(
            String type, Result value, @Nullable String error, boolean observed, Fields others) {}

    /// One of Jepsen's events: the return of an operation, or its call if there is no response.
    static Map<String, @Nullable Object> event(
            Object process, Request request, @Nullable Response response) {
        Map<String, @Nullable Object> event = new HashMap<>();
        event.put("process", process);
        event.put("f", request.f);
        event.put("key", request.key);
        event.put("type", response == null ? "invoke" : response.type);
        if (response != null) {
            if (response.value instanceof Result.Value(Object value)) {
                event.put("value", value);
            }
            event.put("error", response.error);
            event.put("observed", response.observed);
            event.put("fields", response.others);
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

        // The value of a watch is the revision from which it watches.
        if (f.equals("watch")) {
            value = value == null ? fieldNames.first(asked, Fields.START_REVISION) : value;
        } else if (vocabulary.denial(f) == Denial.NOTHING) {
            value = null;
        }
        hasAppends |= f.equals("append");
        for (Object sent :
                value instanceof List<?> parts ? parts : Collections.singletonList(value)) {
            if (sent instanceof String word && Status.isOutcomeWord(word)) {
                writtenWords.add(word);
            }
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
                            "does not say what the operation is: it needs a field \"op\" or \"f\", or --fields NAME=op");
            default ->
                    throw new HistoryFormatException(
                            "says that the operation is " + f + ", which is not a name");
        };
    }

    /// Reads the response from `output`, or for a read from the object itself. The history decides later what the answer means.
    Response response(long line, Map<String, @Nullable Object> object, Request request) {
        Map<String, @Nullable Object> fields = object;
        Object output = fieldNames.first(fields, OUTPUT);
        if (output instanceof Map<?, ?> rust
                && rust.size() == 1
                && rust.containsKey("Ok")
                && !isNamed(request, "ok")) {
            output = rust.get("Ok");
        }
        if (output instanceof Map<?, ?> map && (versioned || isBesideValue(map, fields, request))) {
            fields = new LinkedHashMap<>(object);
            fields.values().remove(output);
            fields.putAll(FieldNames.plain(map));
            output = null;
        } else if (output instanceof String word && isStatusBesideValue(word, fields, request)) {
            fields = new LinkedHashMap<>(object);
            fields.keySet().removeIf(name -> Fields.matches(name, OUTPUT));
            fields.putIfAbsent("outcome", word);
            output = null;
        }
        if (!versioned && vocabulary.replies().containsKey(request.f)) {
            Fields recorded = new Fields(fields);
            fields =
                    recorded.only((name, value) ->
                                    isNamed(request, name)
                                            || !recorded.isUnusedFlag(name, request.f))
                            .all();
        }
        Fields others =
                new Fields(fields)
                        .only((name, value) ->
                                isNamed(request, name) || !isReadHere(request, name));
        if (needsTheTable(fields, request)) {
            return new Response("ok", answer(output, fields, request), null, false, others);
        }
        Said said = status.said(fields);
        Object error = status.error(fields);
        if (Said.error(error) == Said.UNCLEAR) {
            unclear.putIfAbsent(String.valueOf(error), line);
        }
        if (said == Said.DONE) {
            return new Response("ok", answer(output, fields, request), null, false, others);
        }
        Denial denial =
                versioned && request.f.equals("put")
                        ? Denial.MISMATCH
                        : vocabulary.denial(request.f);
        if (said == Said.REFUSED
                && status.unmet(fields)
                && (denial == Denial.MISMATCH || denial == Denial.FALSE)) {
            said = Said.MISMATCH;
        }
        // The error must say the same as the fields together.
        boolean agrees =
                error != null && (said == Said.UNKNOWN || Said.error(error.toString()) == said);
        String why = agrees ? String.valueOf(error) : said.name().toLowerCase(Locale.ROOT);
        boolean observed =
                denial == Denial.MISMATCH && (said == Said.MISMATCH || said == Said.ABSENT);
        return new Response(
                said == Said.UNKNOWN ? "info" : "fail",
                new Result.Unknown(),
                why,
                observed,
                others);
    }

    private static boolean isReadHere(Request request, String name) {
        return Fields.matches(name, READ_HERE)
                || (request.f.equals("cas") && Fields.matches(name, EXPECTED + "|" + NEW));
    }

    private Result answer(
            @Nullable Object output, Map<String, @Nullable Object> fields, Request request) {
        if (output == null && request.f.equals("txn")) {
            return new Result.Value(request.value);
        }
        if (output != null || fieldNames.has(fields, OUTPUT)) {
            return new Result.Value(withVersion(output, fields));
        }
        Object value = request.value == null ? fieldNames.first(fields, VALUE) : null;
        return value == null ? new Result.Unknown() : new Result.Value(withVersion(value, fields));
    }

    /// Whether fields of the line belong to the answer, because the user explains them or they have a second reading.
    private boolean needsTheTable(Map<String, @Nullable Object> fields, Request request) {
        Fields line = new Fields(fields);
        boolean valueAndOk =
                line.isOnlyNotOk()
                        && vocabulary.replies().get(request.f) == Reply.VALUE
                        && fieldNames.first(fields, VALUE + "|" + OUTPUT) != null;
        boolean found =
                request.f.equals("cas")
                        && !versioned
                        && line.unmet()
                        && fieldNames.first(fields, OUTPUT) != null;
        return valueAndOk
                || found
                || (!versioned && Boolean.FALSE.equals(fields.get("done")))
                || (request.f.equals("cas")
                        && Long.valueOf(409).equals(line.first("(http)?status(code)?|code")))
                || fields.keySet().stream().anyMatch(field -> isNamed(request, field));
    }

    private boolean isNamed(Request request, String field) {
        UserRules own = rules.get(request.f);
        // The value in the line of a change is its argument.
        boolean argument = request.value != null && Fields.matches(field, VALUE);
        return own != null && own.names(field) && !argument;
    }

    /// Whether a response has nothing but a status, and the value stands beside it.
    private boolean isBesideValue(
            Map<?, ?> response, Map<String, @Nullable Object> fields, Request request) {
        return request.value == null
                && fieldNames.first(fields, VALUE) != null
                && FieldNames.plain(response).entrySet().stream()
                        .allMatch(field -> status.knows(field.getKey(), field.getValue()));
    }

    /// The same for a read whose result is a word such as `ok`, which nobody wrote.
    private boolean isStatusBesideValue(
            String result, Map<String, @Nullable Object> fields, Request request) {
        Object value = fieldNames.first(fields, VALUE);
        UserRules own = rules.get(request.f);
        return vocabulary.denial(request.f) == Denial.NOTHING
                && request.value == null
                && fieldNames.has(fields, VALUE)
                && Status.isOutcomeWord(result)
                && !writtenWords.contains(result)
                && !(hasAppends && (value == null || value.equals("")))
                && (own == null || !own.namesTheValue());
    }

    /// Whether a field is one of these, or says what came of the operation.
    private boolean known(Map.Entry<String, @Nullable Object> field, String others) {
        String name = field.getKey();
        return fieldNames.matches(name, others)
                || status.knows(name, field.getValue())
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
            notes.add("a put names a version, which only --model versioned-put checks");
        }
        return notes;
    }

    /// Remembers the names of unused fields, for a note.
    ///
    /// @param used the names that are read, as a regular expression
    void findUnused(Map<String, @Nullable Object> fields, String used) {
        fields.entrySet().stream()
                .filter(field ->
                        field.getValue() != null
                                && !known(field, used)
                                && rules.values().stream()
                                        .noneMatch(own -> own.names(field.getKey())))
                .forEach(field -> unused.add(field.getKey()));
    }
}
