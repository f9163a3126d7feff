package dev.ordeal.checker.formats;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.ReturnLine;
import dev.ordeal.checker.answers.Status;
import dev.ordeal.checker.answers.UserRules;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.FieldNames;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.OperationNames;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.RequestFields;
import dev.ordeal.checker.history.Result;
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
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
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
    private static final String EXPECTED = "expect(ed)?(value)?|old(value)?|from|arg1";

    /// This one makes a write conditional. Under another name, the field might hold a version.
    private static final String EXPECTED_VALUE = "expectedvalue";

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

    /// Fields of a line that are no part of its request: who recorded it and when, and what load generators measure.
    private static final String NOT_ASKED =
            String.join(
                    "|",
                    Envelope.WORDS,
                    VALUE,
                    OUTPUT,
                    Envelope.DELIVERY,
                    "level|(sent)?bytes|(grp|all)threads|connect|datatype|(response|failure)message|expectedresponse|iter(ation)?|proto|tlsversion");

    private static final String OF_LOCKS = "acquire|lock|release|unlock|refresh|renew|expire";
    private static final String NEED_NO_VALUE = OF_LOCKS + "|delete|transfer|cas";

    /// The names that compete for each role.
    static final List<String> ROLES = List.of(F, KEY, VALUE + "|" + INPUT, OUTPUT, EXPECTED, NEW);

    private final FieldNames fieldNames = new FieldNames();
    private final OperationNames names;
    private final Vocabulary vocabulary;
    private final Map<String, UserRules> rules;
    private final OperationFlags flags = new OperationFlags();

    /// The plain names of the fields of lines, by their names in the file.
    private final Map<String, String> spellings = new LinkedHashMap<>();

    /// Whether the model knows who holds a lock.
    private final boolean hasOwners;

    /// Whether a value and its version are one, as in [dev.ordeal.checker.model.VersionedPut].
    private final boolean versioned;

    /// Whether a `put` names a version.
    private boolean conditional;

    /// Written values that look like a status, such as `ok`. Appends may put any word together.
    private final Set<Object> writtenWords = new HashSet<>();

    private boolean hasAppends;
    private boolean writesMaps;

    /// Errors of which nobody knows what they mean, with their first lines.
    private final Map<String, Long> unclear = new LinkedHashMap<>();

    /// The rules that would make the operations with the status 202 done, for a note.
    private final Set<String> acceptedRules = new TreeSet<>();

    Operations(Import how) {
        this.names = new OperationNames(how);
        this.versioned = how.model().equals("versioned-put");
        this.hasOwners = how.model().endsWith("lock");

        this.vocabulary = how.vocabulary();
        writtenWords.addAll(vocabulary.initial());
        this.rules = new OperationNames(how).rules(how.rules().answers());
    }

    /// Whether a column with this name says what was done.
    static boolean namesTheOperation(String column) {
        return column.matches(F + "|label|" + COMMAND);
    }

    /// The request of an operation; without a value if it asks for one.
    ///
    /// @param argument what the model gets: the value, or the whole request
    /// @param unread the other fields, by their paths in the file
    record Request(
            String f,
            @Nullable Object key,
            @Nullable Object value,
            @Nullable Object argument,
            Map<String, @Nullable Object> unread) {}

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
        } else {
            if (request.argument != null) {
                event.put("value", request.argument);
            }
            event.put("fields", new Fields(request.unread));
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

    /// Returns the fields of a line by their plain names, and remembers how the file spells them.
    Map<String, @Nullable Object> readFields(Map<String, @Nullable Object> object) {
        object.keySet().forEach(name -> spellings.computeIfAbsent(name, Fields::plainName));
        return FieldNames.plain(object);
    }

    private String spelling(String name) {
        return spellings.entrySet().stream()
                .filter(known -> known.getValue().equals(name))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(name);
    }

    /// Looks at a request before any is read: its flags may explain those that have none.
    void preview(Map<String, @Nullable Object> fields) {
        RequestParts parts = split(fields);
        if (!parts.has(F + "|" + COMMAND)) {
            flags.add(parts);
        }
    }

    private RequestParts split(Map<String, @Nullable Object> fields) {
        String container =
                Stream.of(F, INPUT)
                        .flatMap(names -> fieldNames.field(fields, names).stream())
                        .filter(field -> field.getValue() instanceof Map)
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(null);
        return new RequestParts(fields, container);
    }

    /// Reads the request from `input`, or from the object itself.
    Request request(Map<String, @Nullable Object> fields) {
        RequestParts parts = split(fields);
        if (parts.input().get("Type") instanceof String f
                && parts.input().containsKey(capital(f))) {
            // In etcd's format, the name of the operation is the key of its request.
            parts.skip("type|" + Pattern.quote(Fields.plainName(f)));
            return request(parts, f, null, parts.input().get(capital(f)));
        }
        String f = takeOperation(parts);
        conditional |= f.equals("put") && fieldNames.has(FieldNames.plain(parts.input()), VERSION);
        Object value = takeValue(parts, f);
        if (!vocabulary.wholeCalls()
                && f.matches("put|write|delete")
                && parts.has(EXPECTED_VALUE)) {
            String conditionalF = f.equals("delete") ? "compare-and-delete" : "cas";
            Object expected =
                    vocabulary.operations().containsKey(conditionalF)
                            ? parts.take(EXPECTED_VALUE)
                            : null;
            if (!RequestFields.isZero(expected)) {
                value = f.equals("delete") ? expected : Arrays.asList(expected, value);
                f = conditionalF;
            }
        }
        hasAppends |= f.equals("append");
        writesMaps |= value instanceof Map;
        for (Object sent :
                value instanceof List<?> list ? list : Collections.singletonList(value)) {
            if (sent instanceof String word && Status.isOutcomeWord(word)) {
                writtenWords.add(word);
            }
        }
        if (versioned) {
            parts.skip(VERSION);
        }
        return request(parts, f, parts.take(KEY), withVersion(value, parts.all()));
    }

    private Request request(
            RequestParts parts, String f, @Nullable Object key, @Nullable Object value) {
        Map<String, @Nullable Object> unread =
                parts.findUnread((name, field) -> mayBeAsked(name, field, f), this::spelling);
        if (!vocabulary.wholeCalls()) {
            return new Request(f, key, value, value, unread);
        }
        Map<String, @Nullable Object> whole =
                parts.whole(
                        (name, field) ->
                                !Fields.matches(name, Envelope.WORDS + "|" + OUTPUT)
                                        && !Fields.isStatus(name, field),
                        this::spelling);
        return new Request(f, key, value, whole, unread);
    }

    /// Whether a field of the line itself may belong to the request, and not to its answer or to the way in which it was recorded.
    private boolean mayBeAsked(String name, @Nullable Object value, String f) {
        if (Fields.matches(name, NOT_ASKED) || Fields.isStatus(name, value)) {
            return false;
        }
        return RequestFields.isCondition(name) || !ReturnLine.isUsualInAnswer(name, f);
    }

    private String takeOperation(RequestParts parts) {
        return switch (parts.take(parts.has(F) ? F : COMMAND)) {
            case String name -> names.of(name.toLowerCase(Locale.ROOT));
            case Long number -> names.of(number);
            case Boolean flag ->
                    names.ofFlag(flag)
                            .orElseThrow(() ->
                                    new HistoryFormatException(
                                            "says that the operation is %s: name both, as in --operations true=put,false=get"
                                                    .formatted(flag)));
            case null ->
                    flags.takeOperation(parts)
                            .map(names::of)
                            .or(() -> names.ofFlag(false).filter(f -> !parts.input().isEmpty()))
                            .orElseThrow(() -> noOperation(parts));
            case Object other ->
                    throw new HistoryFormatException(
                            "says that the operation is " + other + ", which is not a name");
        };
    }

    private static HistoryFormatException noOperation(RequestParts parts) {
        return new HistoryFormatException(
                parts.hasContainer() && parts.input().isEmpty()
                        ? "has an empty request. Go's encoding/json writes only exported fields: give the fields of the input and the output capital first letters, such as Op and Key, and record the history again"
                        : "does not say what the operation is: it needs a field \"op\" or \"f\", or --fields NAME=op");
    }

    private @Nullable Object takeValue(RequestParts parts, String f) {
        Object value = parts.hasContainer() ? null : parts.take(INPUT);
        value = value == null ? parts.take(VALUE) : value;
        if (parts.hasContainer()
                && RequestFields.isZero(value)
                && Fields.matches(f, NEED_NO_VALUE)) {
            // Go writes the field also for the operations that do not set it.
            value = null;
        }
        if (Fields.matches(f, OF_LOCKS)) {
            value = value == null && hasOwners ? parts.take("owner") : value;
            value = hasOwners && "".equals(value) ? null : value;
            parts.skip(hasOwners ? "holder" : "owner|holder");
        }
        if (f.equals("cas")) {
            if (parts.has(EXPECTED) && !(value instanceof List)) {
                value =
                        Arrays.asList(
                                parts.take(EXPECTED), parts.has(NEW) ? parts.take(NEW) : value);
            } else if (value instanceof List) {
                parts.skip(EXPECTED + "|" + NEW);
            }
        }
        if (f.equals("transfer") && value == null) {
            Map<String, @Nullable Object> order = new LinkedHashMap<>(parts.all());
            order.keySet().removeIf(name -> !fieldNames.matches(name, TRANSFER));
            parts.skip(TRANSFER);
            return order;
        }
        // The value of a watch is the revision from which it watches.
        if (f.equals("watch")) {
            return value == null ? parts.take(Fields.START_REVISION) : value;
        }
        if (vocabulary.denial(f) == Denial.NOTHING) {
            parts.skip("expect(ed)?(value)?|new(value)?|desired|arg2");
            return null;
        }
        return value;
    }

    private @Nullable Object withVersion(
            @Nullable Object value, Map<String, @Nullable Object> fields) {
        Object version = versioned && value != null ? fieldNames.first(fields, VERSION) : null;
        return version == null ? value : List.of(value, version);
    }

    static String capital(String name) {
        return name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /// Reads the response from `output`, or for a read from the object itself. The history decides later what the answer means.
    Response response(long line, Map<String, @Nullable Object> object, Request request) {
        Map<String, @Nullable Object> fields = object;
        Object output = fieldNames.first(fields, OUTPUT);
        if (vocabulary.wholeCalls()) {
            return wholeResponse(fields, output);
        }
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
        Status status = readStatus(fields);
        Object error = new Fields(fields).error();
        if (Status.error(error) == Status.UNCLEAR) {
            unclear.putIfAbsent(String.valueOf(error), line);
        }
        if (status == Status.DONE) {
            return new Response("ok", answer(output, fields, request), null, false, others);
        }
        fields.forEach((name, value) -> {
            if (Fields.isAccepted(name, value)) {
                acceptedRules.add(request.f + "." + name + "=202:done");
            }
        });
        Denial denial =
                versioned && request.f.equals("put")
                        ? Denial.MISMATCH
                        : vocabulary.denial(request.f);
        if (status == Status.REFUSED
                && new Fields(fields).unmet()
                && (denial == Denial.MISMATCH || denial == Denial.FALSE)) {
            status = Status.MISMATCH;
        }
        // The error must say the same as the fields together.
        boolean agrees =
                error != null
                        && (status == Status.UNKNOWN || Status.error(error.toString()) == status);
        String why = agrees ? String.valueOf(error) : status.name().toLowerCase(Locale.ROOT);
        boolean observed =
                denial == Denial.MISMATCH && (status == Status.MISMATCH || status == Status.ABSENT);
        return new Response(
                status == Status.UNKNOWN ? "info" : "fail",
                new Result.Unknown(),
                why,
                observed,
                others);
    }

    /// The model itself judges a refusal. Only an error that leaves the outcome unknown is interpreted.
    private Response wholeResponse(Map<String, @Nullable Object> fields, @Nullable Object output) {
        Fields line = new Fields(fields);
        Fields none = new Fields(Map.of());
        Fields inner = output instanceof Map<?, ?> map ? Fields.of(map) : none;
        if (isUnknownError(line) || isUnknownError(inner)) {
            Object error =
                    Objects.requireNonNullElse(
                            line.error(), Objects.requireNonNullElse(inner.error(), "unknown"));
            return new Response("info", new Result.Unknown(), error.toString(), false, none);
        }
        Map<String, @Nullable Object> answer = new LinkedHashMap<>();
        line.only((name, value) -> Fields.matches(name, OUTPUT) || Fields.isStatus(name, value))
                .all()
                .forEach((name, value) -> answer.put(spelling(name), value));
        boolean isOnlyOutput = answer.size() == 1 && line.has(OUTPUT);
        Result result =
                answer.isEmpty()
                        ? new Result.Unknown()
                        : new Result.Value(isOnlyOutput ? output : answer);
        return new Response("ok", result, null, false, none);
    }

    /// The status 202 is no error, so the model decides what it means.
    private static boolean isUnknownError(Fields response) {
        return response.only((name, value) -> !Fields.isAccepted(name, value)).status()
                == Status.UNKNOWN;
    }

    /// The version in the response of a line, which the judge compares with the others; null if it has none.
    @Nullable Long findVersion(Map<String, @Nullable Object> fields, Request request) {
        if (versioned
                || vocabulary.wholeCalls()
                || Fields.matches(request.f, OF_LOCKS)
                || isNamed(request, "version")) {
            return null;
        }
        Object version = fieldNames.first(fields, VERSION);
        if (version == null && fieldNames.first(fields, OUTPUT) instanceof Map<?, ?> output) {
            Fields answer = Fields.of(output);
            // A map that somebody wrote may have a version of its own.
            version = writesMaps ? null : answer.first(VERSION);
        }
        // Go writes 0 for a version that was not set.
        return Status.bare(version) instanceof Long number && number > 0 ? number : null;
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
        boolean mayBeUnset =
                request.f.equals("delete")
                        && Boolean.FALSE.equals(line.first("found|exists|present"))
                        && line.only((name, value) -> !name.matches("found|exists|present"))
                                        .status()
                                == Status.DONE;
        return valueAndOk
                || mayBeUnset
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

    /// Returns what the fields of a response say together about its outcome.
    ///
    /// @throws HistoryFormatException if a status is no usual word
    private static Status readStatus(Map<String, @Nullable Object> fields) {
        Status status = new Fields(fields).status();
        fields.forEach((name, value) -> {
            if (status == Status.UNCLEAR && Fields.status(name, value) == status) {
                throw new HistoryFormatException(
                        "the %s \"%s\" does not say whether the operation happened: write ok, fail, or info if nobody knows"
                                .formatted(name, value));
            }
        });
        return status;
    }

    /// Whether a response has nothing but a status, and the value stands beside it.
    private boolean isBesideValue(
            Map<?, ?> response, Map<String, @Nullable Object> fields, Request request) {
        return request.value == null
                && fieldNames.first(fields, VALUE) != null
                && FieldNames.plain(response).entrySet().stream()
                        .allMatch(field -> Fields.isStatus(field.getKey(), field.getValue()));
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
                || Fields.isStatus(name, field.getValue())
                || (fieldNames.matches(name, VERSION)
                        && (versioned || field.getValue() instanceof Long));
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(names.notes());
        if (!acceptedRules.isEmpty()) {
            notes.add(
                    "the status 202 only accepts a request, so its outcome was taken as unknown; --answers %s says otherwise"
                            .formatted(String.join(",", acceptedRules)));
        }
        unclear.forEach((error, line) ->
                notes.add(
                        "line %s: the error \"%s\" was taken for an unknown outcome; if it means success, write ok"
                                .formatted(line, error)));
        return notes;
    }

    /// Whether a put names the version that it replaces, and the model does not look at that.
    boolean hasUncheckedVersion() {
        return conditional && !versioned;
    }

    /// Passes on the names of a line's unused fields, for a note.
    ///
    /// @param used the names that are read, as a regular expression
    void findUnused(Map<String, @Nullable Object> fields, String used, Consumer<String> unused) {
        fields.entrySet().stream()
                .filter(field ->
                        field.getValue() != null
                                && !known(field, used)
                                && !(field.getValue() instanceof Map)
                                && rules.values().stream()
                                        .noneMatch(own -> own.names(field.getKey())))
                .forEach(field -> unused.accept(spelling(field.getKey())));
    }
}
