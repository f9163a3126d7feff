package dev.ordeal.descriptions.yaml;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.Each;
import dev.ordeal.applicationchecks.declared.NoErrors;
import dev.ordeal.applicationchecks.declared.NoRows;
import dev.ordeal.applicationchecks.declared.Promise;
import dev.ordeal.applicationchecks.declared.Total;
import dev.ordeal.applicationchecks.declared.Unique;
import dev.ordeal.descriptions.operations.Call;
import dev.ordeal.descriptions.operations.Flow;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.descriptions.operations.Variables;
import dev.ordeal.nemesis.system.OwnLoad;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads one declared check, and adds its query or request to the operations that clients can carry out.
final class CheckReader {
    static final String NAME_IN_MESSAGES = "the check";

    private static final String NO_ROWS = "no_rows";
    private static final String NO_ERRORS = "no_errors";
    private static final String EACH = "each";
    private static final String UNIQUE = "unique";
    private static final String TOTAL = "total";
    private static final String AFTER_STEP = "after_step";
    private static final String KEY = "key";
    private static final String NUMBER = "-?\\d+(\\.\\d+)?";

    private static final Pattern FINDS_DUPLICATES =
            Pattern.compile("(?i)\\bhaving\\s+count\\s*\\([^)]*\\)\\s*>");
    private static final Pattern ALWAYS_A_ROW =
            Pattern.compile(
                    "(?is)\\s*select\\s+(count|exists|sum|min|max)\\s*\\((?!.*\\b(having|group)\\b).*");

    private final Section file;
    private final Section checks;
    private final Section check;
    private final String name;
    private final Operations operations;
    private final Set<String> routes;

    CheckReader(
            Section file, Section checks, String name, Operations operations, Set<String> routes) {
        this.file = file;
        this.checks = checks;
        this.check = checks.section(name).orElseThrow();
        this.name = name;
        this.operations = operations;
        this.routes = routes;
    }

    /// Empty if it is not clear which kind of check it is.
    Optional<DeclaredCheck> read() {
        if (check.has(NO_ERRORS)) {
            return Optional.of(noErrors());
        }
        List<String> kinds = Stream.of(NO_ROWS, EACH, UNIQUE, TOTAL).filter(check::has).toList();
        if (kinds.size() != 1) {
            checks.problem(
                    name,
                    "a check must be a command such as [python3, stock.py], or have exactly one of no_rows, each, unique, total, no_errors and command");
            return Optional.empty();
        }
        if (Stream.of(NO_ROWS, "sql", "http", "in").filter(check::has).count() != 1) {
            checks.problem(
                    name,
                    check.has(NO_ROWS)
                            ? "no_rows is the query itself: leave out sql, http and in"
                            : "a check must get its rows from exactly one of sql, http and in");
            return Optional.empty();
        }
        Promise promise =
                switch (kinds.getFirst()) {
                    case NO_ROWS -> new NoRows(check.text(NO_ROWS));
                    case EACH -> each();
                    case UNIQUE -> unique();
                    default -> total();
                };
        Set<String> values = promise instanceof Each each ? valuesOf(each.operation()) : Set.of();
        DeclaredCheck.Source source = source(values);
        SortedMap<String, String> where = new TreeMap<>();
        check.map("where", (map, pointer) -> condition(map, pointer, values))
                .forEach((pointer, text) -> where.put(pointer.equals("/") ? "" : pointer, text));
        if (comparesWholeRequests()
                && where.keySet().stream().anyMatch(pointer -> pointer.startsWith("/answer/"))) {
            check.problem(
                    UNIQUE,
                    "unique: / compares requests without the stub's answer, so \"where\" cannot use /answer: name the fields that must be unique");
        }
        if (promise instanceof Each && placeholders().isEmpty()) {
            check.problem(
                    EACH,
                    "each needs a placeholder that tells the rows apart: in its query or request, or as in  where: {/ref: \"{value}\"}");
        }
        boolean findsDuplicates =
                promise instanceof NoRows(String query) && FINDS_DUPLICATES.matcher(query).find();
        Optional<Boolean> waits = check.flag("wait");
        check.nothingElse();
        return Optional.of(
                new DeclaredCheck(
                        name,
                        promise,
                        source,
                        where,
                        waits.orElse(!findsDuplicates),
                        waits.isPresent()));
    }

    private DeclaredCheck noErrors() {
        List<String> statuses = check.oneOrMore(NO_ERRORS);
        if (!statuses.stream()
                .allMatch(status -> status.matches("[2-5](\\d\\d|xx)|" + NoErrors.NO_RESPONSE))) {
            check.problem(
                    NO_ERRORS,
                    "no_errors must list statuses such as 500 or 5xx, or no-response; not "
                            + statuses);
        }
        check.nothingElse();
        return new DeclaredCheck(
                name,
                new NoErrors(statuses),
                new DeclaredCheck.Source(false, false, List.of()),
                new TreeMap<>(),
                false);
    }

    Optional<String> route() {
        return check.optionalText("in").filter(routes::contains);
    }

    /// The stub's answer may be another for each request, and would then hide every duplicate.
    boolean comparesWholeRequests() {
        return check.has(UNIQUE) && route().isPresent() && check.oneOrMore(UNIQUE).contains("/");
    }

    private Each each() {
        String operation = operation(check, EACH, check.text(EACH));
        List<Flow.Step> steps = Flow.of(operations.call(operation).orElse(null)).steps();
        boolean readsOtherResource =
                check.optionalText("http")
                        .map(request ->
                                request.replaceFirst("^\\s*\\S+\\s+", "").split("\\?", 2)[0])
                        .filter(path -> !path.startsWith("{")) // The flow has kept that URL.
                        .filter(path -> steps.stream().noneMatch(step -> hasResource(step, path)))
                        .isPresent();
        return new Each(operation, afterStep(operation), readsOtherResource);
    }

    /// `/orders/{order}` is the resource of `POST /orders` and of `POST /orders/{order}/pay`, but not of `POST /carts`.
    private static boolean hasResource(Flow.Step step, String path) {
        String ofStep = step.call().path().split("\\?", 2)[0].replaceFirst("(/|\\.json)$", "");
        String read = path.replaceFirst("(/|\\.json)$", "");
        return (ofStep + "/").startsWith(read + "/")
                || ofStep.equals(read.replaceFirst("/\\{\\w+}$", ""));
    }

    /// 0 if the description does not say.
    private int afterStep(String operation) {
        int steps = Flow.of(operations.call(operation).orElse(null)).steps().size();
        String typed = check.optionalText(AFTER_STEP).orElse(null);
        if (typed == null) {
            return 0;
        }
        if (!typed.matches("[1-9]\\d{0,3}") || Integer.parseInt(typed) > steps) {
            check.problem(
                    AFTER_STEP,
                    "after_step must be the number of one of the %s steps of the checked operation, not \"%s\""
                            .formatted(steps, typed));
            return 0;
        }
        return Integer.parseInt(typed);
    }

    /// Nobody knows which fields a client program answers.
    private Set<String> valuesOf(String operation) {
        Set<String> values = new TreeSet<>(operations.valuesOf(operation));
        if (operations.call(operation).isEmpty()) {
            values.addAll(placeholders());
            values.remove(KEY);
        }
        return values;
    }

    private List<String> placeholders() {
        return checks.json(name)
                .orElseThrow()
                .propertyStream()
                .flatMap(field ->
                        CallReader.placeholdersIn(field.getValue(), field.getKey()).stream())
                .toList();
    }

    private String operation(Section section, String key, String operation) {
        if (!operations.planned().contains(operation)) {
            section.problem(
                    key,
                    "there is no operation \"%s\" of your own; choose from %s"
                            .formatted(operation, String.join(", ", operations.planned())));
        }
        return operation;
    }

    /// A single slash stands for the whole row.
    private static String pointer(Section section, String key, String typed) {
        if (!typed.startsWith("/")) {
            section.problem(
                    key,
                    "a column or field must be a JSON pointer: write " + Pointers.suggest(typed));
        }
        return typed.equals("/") ? "" : typed;
    }

    private Unique unique() {
        List<String> pointers =
                check.oneOrMore(UNIQUE).stream()
                        .map(typed -> pointer(check, UNIQUE, typed))
                        .toList();
        String operation = route().isPresent() ? "" : check.optionalText("in").orElse("");
        return new Unique(pointers, operation, operation.isEmpty() ? 0 : afterStep(operation));
    }

    private Total total() {
        Map<String, String> amounts =
                check.isMap(TOTAL)
                        ? check.map(TOTAL, this::amount)
                        : Map.of(operation(check, TOTAL, check.text(TOTAL)), "1");
        String initial = check.optionalText("initial").orElse("0");
        if (!initial.matches(NUMBER)) {
            check.problem("initial", "initial must be a number, not \"%s\"".formatted(initial));
        }
        String sum =
                check.optionalText("sum").map(typed -> pointer(check, "sum", typed)).orElse("");
        return new Total(
                new TreeMap<>(amounts), initial, sum, check.has("in") && !check.has("sum"));
    }

    /// It must be known before the operation is sent, because one with an unknown outcome has no answer.
    private String amount(Section amounts, String operation) {
        String amount = amounts.text(operation(amounts, operation, operation));
        if (!amount.matches(NUMBER)
                && operations.drawnBy(operation).stream()
                        .noneMatch(value -> amount.matches("-?\\{" + Pattern.quote(value) + "}"))) {
            amounts.problem(
                    operation,
                    "an amount must be a number, or one of the operation's values such as \"{amount}\" or \"-{amount}\"; not \"%s\""
                            .formatted(amount));
        }
        return amount;
    }

    private String condition(Section where, String pointer, Set<String> values) {
        String text = where.text(pointer);
        var _ = pointer(where, pointer, pointer);
        for (String used : Variables.namesIn(text)) {
            if (!check.has(EACH)) {
                where.problem(pointer, "\"where\" can use placeholders only in an \"each\" check");
            } else if (!(used.equals(KEY) || values.contains(used))
                    || text.contains("{" + used + ":")) {
                where.problem(
                        pointer,
                        "\"where\" can use only the placeholders "
                                + Stream.concat(Stream.of(KEY), values.stream())
                                        .collect(Collectors.joining("}, {", "{", "}")));
            }
        }
        return text;
    }

    /// @param values those that the checked operation has
    private DeclaredCheck.Source source(Set<String> values) {
        if (check.has("in")) {
            Set<String> known = new TreeSet<>(routes);
            known.addAll(check.has(UNIQUE) ? operations.planned() : Set.of());
            String typed = check.text("in");
            if (!known.contains(typed)) {
                check.problem(
                        "in",
                        "\"in\" must name a route under outside or, for unique, an operation; \"%s\" is not one of %s"
                                .formatted(typed, known));
            } else if (check.has(UNIQUE)
                    && routes.contains(typed)
                    && operations.planned().contains(typed)) {
                check.problem(
                        "in",
                        typed
                                + " is both a route under outside and an operation: rename one of them");
            }
            return new DeclaredCheck.Source(false, false, List.of());
        }
        CallReader reader = reader(values);
        Call call = check.has("http") ? request(reader) : query(reader);
        operations.addRead(DeclaredCheck.READ_PREFIX + name, call, check);
        Set<String> used = call.variables();
        boolean isPerClient = check.has("http") || used.stream().anyMatch(operations::isOfClient);
        if (!check.has(EACH)
                && (check.has("http") ? placeholders().contains(Variables.CLIENT) : isPerClient)) {
            checks.problem(
                    name,
                    "only an \"each\" check can use per-client values: this check reads once for all clients");
        }
        return new DeclaredCheck.Source(
                used.stream().anyMatch(operations::isOfKey),
                isPerClient,
                values.stream().filter(used::contains).toList());
    }

    /// A common header with `{value}` is an idempotency key, which must not tell rows apart. It is left out if the reader lacks the value.
    private CallReader reader(Set<String> values) {
        CallReader withoutValue =
                operations.reader(
                        NAME_IN_MESSAGES,
                        values.stream().filter(value -> !value.equals(OwnLoad.VALUE)).toList());
        return withoutValue.variables().containsAll(placeholders())
                ? withoutValue
                : operations.reader(NAME_IN_MESSAGES, values);
    }

    private Call query(CallReader reader) {
        String key = check.has(NO_ROWS) ? NO_ROWS : "sql";
        String query = check.text(key);
        file.require("database");
        if ((check.has(NO_ROWS) || check.has(EACH))
                && !check.has("where")
                && ALWAYS_A_ROW.matcher(query).matches()) {
            check.problem(
                    key,
                    "this query always returns a row, even for an empty table: select the rows themselves");
        }
        return reader.query(check, key);
    }

    private Call request(CallReader reader) {
        if (check.isMap("result")) {
            check.problem("result", "the result of a check must be a JSON pointer, such as /items");
        }
        Call call = reader.http(check, check.text("http"));
        if (!check.flag("read_only").orElse(isSafeRequest(call))) {
            check.problem(
                    "http",
                    "the request of a check may be sent many times: use GET, or add  read_only: true  if it changes nothing");
        }
        return call;
    }

    static boolean isSafeRequest(Call call) {
        return call instanceof HttpCall request
                && (List.of("GET", "HEAD").contains(request.method())
                        || request.reading().dialect() == HttpCall.Dialect.GRAPHQL_QUERY);
    }
}
