package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.descriptions.operations.BuiltIn;
import dev.ordeal.descriptions.operations.Call;
import dev.ordeal.descriptions.operations.DescribedOperation;
import dev.ordeal.descriptions.operations.Flow;
import dev.ordeal.descriptions.operations.SessionRules;
import dev.ordeal.descriptions.operations.SqlCall;
import dev.ordeal.descriptions.operations.Variables;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Deduplication;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The key `operations`.
final class Operations {
    /// Carried out once, before all others, and not recorded.
    static final String SETUP = TestedSystem.SETUP;

    private static final int MAX_TEXT = 100_000;
    private static final Pattern TEXT =
            Pattern.compile("(ascii|unicode) +(\\d{1,9}) *\\.\\. *(\\d{1,9})");
    private static final Pattern RANGE = Pattern.compile("(-?\\d{1,18}) ?\\.\\. ?(-?\\d{1,18})");

    private enum At {
        START,
        END,
        SESSION
    }

    private final Section file;
    private final Set<String> claimed;
    private final List<String> clientServices;
    private final boolean hasClient;
    private final SessionReader sessions;
    private final List<OwnLoad.Kind> first = new ArrayList<>();
    private final List<OwnLoad.Kind> load = new ArrayList<>();
    private final List<OwnLoad.Kind> last = new ArrayList<>();

    final Map<String, DescribedOperation> byName;
    final Deduplication deduplication;

    /// @param claimed the workloads under `claims`
    /// @param clientServices the names of the services with a client port
    Operations(Section file, Path here, Set<String> claimed, List<String> clientServices) {
        this.file = file;
        this.claimed = claimed;
        this.clientServices = clientServices;
        hasClient = file.has("client") || file.has("client_of");
        sessions = new SessionReader(file, here);
        byName = file.map("operations", this::operation);

        if (byName.values().stream()
                .anyMatch(it -> it.call() instanceof SqlCall || it.ifAbsent() instanceof SqlCall)) {
            file.require("database");
        }
        deduplication = readDeduplication();
        requireServiceOfMixedCalls();
        creatingKeys().stream()
                .filter(kind -> !claimed.isEmpty())
                .forEach(this::requireFitForBuiltIn);
        boolean isOnlyWorkload = file.has("operations") && claimed.isEmpty() && !file.has("tests");
        if (load.isEmpty()
                && (isOnlyWorkload || (!first.isEmpty() && claimed.isEmpty()) || !last.isEmpty())) {
            file.problem(
                    "operations",
                    "no operation runs during the load: add  weight: 1  to at least one");
        }
    }

    /// Numbered requests are a promise to deduplicate them, unless the key `deduplicates` takes it back.
    private Deduplication readDeduplication() {
        Set<String> numbered = new TreeSet<>(byName.keySet());
        numbered.removeIf(name -> call(name).filter(Call::isNumbered).isEmpty());
        Optional<Boolean> stated = file.flag("deduplicates");
        if (stated.orElse(false) && numbered.isEmpty()) {
            file.problem(
                    "deduplicates",
                    "deduplicates needs operations whose changing requests all have {client} and {request_number}");
        }
        return new Deduplication(numbered::contains, !stated.orElse(true));
    }

    /// Keys are created by the client of `setup`, which draws nothing.
    private void requireFitForBuiltIn(OwnLoad.Kind start) {
        DescribedOperation described = Objects.requireNonNull(byName.get(start.name()));
        String service = byName.getOrDefault(SETUP, described).service();
        if (described.call() == null
                || !start.values().isEmpty()
                || !(service.isEmpty() || service.equals(described.service()))) {
            file.section("operations")
                    .orElseThrow()
                    .problem(
                            start.name(),
                            "%s creates the keys of a claimed workload, so it needs http, steps or sql, no values, and the same service as setup"
                                    .formatted(start.name()));
        }
    }

    /// No client port speaks both HTTP and SQL.
    private void requireServiceOfMixedCalls() {
        long protocols =
                byName.values().stream()
                        .map(DescribedOperation::call)
                        .filter(Objects::nonNull)
                        .map(SqlCall.class::isInstance)
                        .distinct()
                        .count();
        boolean hasSqlService =
                file.isMap("database") && file.section("database").orElseThrow().has("service");
        if (protocols > 1
                && !hasSqlService
                && byName.values().stream().anyMatch(it -> it.service().isEmpty())) {
            file.problem(
                    "operations",
                    "the operations use both http and sql: set service on each of them");
        }
    }

    Optional<OwnLoad> load(Duration settle) {
        return load.isEmpty()
                ? Optional.empty()
                : Optional.of(new OwnLoad(first, load, last, settle, null));
    }

    /// Reads a further request or query, which can use what the operations keep.
    CallReader reader(String name, Collection<String> moreVariables) {
        return sessions.reader(
                name, Set.of(), Stream.concat(Stream.of("key"), moreVariables.stream()).toList());
    }

    /// Whether a check's placeholder has another value for each key.
    boolean isOfKey(String variable) {
        return variable.equals("key") || sessions.keyValues("").contains(variable);
    }

    boolean isOfClient(String variable) {
        return variable.equals(Variables.CLIENT) || sessions.sessionValues().contains(variable);
    }

    boolean needsSessions() {
        return sessions.isNeededBy(byName);
    }

    boolean hasAccounts() {
        return sessions.hasAccounts(byName);
    }

    SessionRules sessionRules() {
        return sessions.rules(byName);
    }

    /// The operations that create each key of a built-in workload. Those of the start do, unless they serve only the description's own load.
    List<OwnLoad.Kind> creatingKeys() {
        boolean areNeeded =
                load.isEmpty()
                        || byName.entrySet().stream()
                                .filter(entry -> entry.getValue().isBuiltIn())
                                .map(Map.Entry::getKey)
                                .anyMatch(name ->
                                        !Collections.disjoint(
                                                call(name).map(Call::variables).orElse(Set.of()),
                                                sessions.keyValues(name)));
        return areNeeded ? first : List.of();
    }

    /// The call of an operation; empty if a client program has to carry it out.
    Optional<Call> call(String name) {
        return Optional.ofNullable(byName.get(name)).map(DescribedOperation::call);
    }

    /// Whether only the user knows what the answers of an operation mean.
    boolean isOwn(String name) {
        DescribedOperation described = byName.get(name);
        return described != null && !described.isBuiltIn();
    }

    /// Adds a problem if a claimed workload needs an operation that nobody carries out.
    void requireClaimed(Set<String> lacking) {
        for (String workload : hasClient ? Set.<String>of() : claimed) {
            List<String> missing =
                    BuiltIn.operations(workload).stream()
                            .filter(name -> !byName.containsKey(name) && !lacking.contains(name))
                            .toList();
            if (!missing.isEmpty()) {
                String otherwise =
                        missing.contains(Operation.CAS)
                                ? "; if the system has no cas, add  lacks: [cas]"
                                : "";
                if (missing.contains(Operation.READ)) {
                    otherwise +=
                            "; if it has no reads, remove claims, and run the workload operations with an applied pattern under invariants";
                }
                file.problem(
                        "claims",
                        "%s needs %s under operations%s"
                                .formatted(workload, String.join(", ", missing), otherwise));
            }
        }
    }

    private DescribedOperation operation(Section all, String name) {
        Section operation = all.section(name).orElseThrow();
        Set<String> workloads =
                claimed.stream()
                        .filter(it -> BuiltIn.operations(it).contains(name))
                        .collect(Collectors.toSet());
        Map<String, OwnLoad.Drawn> values = operation.map("values", Operations::drawn);
        List<String> variables = new ArrayList<>(List.of("key", OwnLoad.VALUE));
        variables.addAll(
                workloads.isEmpty() ? values.keySet() : BuiltIn.variables(name, workloads));
        values.forEach((field, drawn) -> {
            if (drawn instanceof OwnLoad.Drawn.OtherKey) {
                sessions.keyValues(name).forEach(kept -> variables.add(field + "_" + kept));
            }
        });
        boolean offersUuid =
                workloads.isEmpty()
                        && !values.containsKey(Variables.UUID)
                        && !sessions.hasValue(Variables.UUID);
        if (offersUuid) {
            variables.add(Variables.UUID);
        }
        CallReader reader = sessions.reader(name, workloads, variables);
        Call call = reader.read(operation).orElse(null);
        boolean drawsUuid = offersUuid && call != null && call.variables().contains(Variables.UUID);
        Call ifAbsent = null;
        if (!workloads.isEmpty()) {
            List.of("weight", "at", "values")
                    .forEach(key ->
                            operation.refuse(
                                    key,
                                    "%s belongs to a claimed workload, which generates it: leave out %s, or rename the operation"
                                            .formatted(name, key)));
            ifAbsent =
                    name.equals(Operation.CAS) && call != null
                            ? cas(all, operation, call, reader)
                            : null;
        } else if (!name.equals(SETUP)) {
            plan(operation, name, call, values, drawsUuid);
        }
        String service = service(operation, call);
        operation.nothingElse();
        if (!name.matches("[A-Za-z][\\w-]*") || (call == null && name.equals("close"))) {
            all.problem(
                    name,
                    "an operation name must consist of letters, digits and dashes, and close is reserved for the client protocol: rename \"%s\""
                            .formatted(name));
        } else if (call == null && !hasClient) {
            all.problem(
                    name,
                    "%s needs http or sql, unless the file names a client program: add  http: \"POST /orders/{key}\""
                            .formatted(name));
        }
        return new DescribedOperation(
                call,
                ifAbsent,
                service,
                !workloads.isEmpty(),
                operation.has("result") || Flow.of(call).selectsResult(),
                drawsUuid);
    }

    /// Checks that a compare-and-set has its condition, and reads its `if_absent`.
    private static @Nullable Call cas(Section all, Section cas, Call call, CallReader reader) {
        String key = Stream.of("steps", "http", "sql").filter(cas::has).findFirst().orElseThrow();
        if (call.variables().contains(Variables.VERSION)) {
            if (all.section(Operation.READ).map(StepReader::sections).orElse(List.of()).stream()
                    .noneMatch(step -> step.has("version"))) {
                cas.problem(
                        key,
                        "{version} comes from read: add  version: /POINTER  or  version: ETag  there");
            }
        } else if (!call.variables().contains(Variables.EXPECTED)) {
            cas.problem(key, "cas needs {expected} or {version} for its condition");
        }
        return cas.section("if_absent")
                .flatMap(section -> {
                    Optional<Call> other = reader.read(section);
                    section.nothingElse();
                    return other;
                })
                .orElse(null);
    }

    private void plan(
            Section operation,
            String name,
            @Nullable Call call,
            Map<String, OwnLoad.Drawn> values,
            boolean drawsUuid) {
        Optional<At> at = operation.choice("at", At.class);
        if (sessions.isLogin(name)) {
            List.of("weight", "values", "service")
                    .forEach(key ->
                            operation.refuse(
                                    key,
                                    "each client logs in at its own node, when it needs to: leave out "
                                            + key));
            if (!operation.has("http") && !operation.has("steps")) {
                operation.problem("at", "at: session needs http or steps");
            }
            return;
        }
        int weight = operation.number("weight", 0, 1_000_000).orElse(at.isPresent() ? 0 : 1);
        boolean takesValue =
                call == null
                        ? weight > 0
                        : call.variables().contains(OwnLoad.VALUE)
                                || Flow.of(call).sendsTwice()
                                || drawsUuid;
        OwnLoad.Kind kind = new OwnLoad.Kind(name, weight, takesValue, values);
        at.ifPresent(when -> (when == At.START ? first : last).add(kind));
        if (weight > 0) {
            load.add(kind);
        }
    }

    private String service(Section operation, @Nullable Call call) {
        Optional<String> service = operation.optionalText("service");
        if (service.isPresent() && !clientServices.contains(service.get())) {
            operation.problem(
                    "service",
                    "there is no service \"%s\" with a client port".formatted(service.get()));
        }
        boolean isHttp = !Flow.of(call).steps().isEmpty();
        return service.or(() ->
                        HttpTarget.read(file).filter(target -> isHttp).map(HttpTarget::service))
                .orElse("");
    }

    private static OwnLoad.Drawn drawn(Section values, String name) {
        JsonNode typed = values.json(name).orElseThrow();
        Matcher range = RANGE.matcher(typed.asText());
        Matcher text = TEXT.matcher(typed.asText());
        if (!name.matches("(?!key$|value$)[A-Za-z]\\w*")) {
            values.problem(
                    name,
                    "a value name must consist of letters and digits, and cannot be key or value: rename \"%s\""
                            .formatted(name));
        } else if (typed.isArray()
                && !typed.isEmpty()
                && typed.valueStream().noneMatch(JsonNode::isNull)) {
            return new OwnLoad.Drawn.OneOf(
                    typed.valueStream()
                            .map(choice -> JSON.convertValue(choice, Object.class))
                            .toList());
        } else if (range.matches()
                && Long.parseLong(range.group(1)) <= Long.parseLong(range.group(2))) {
            return new OwnLoad.Drawn.Between(
                    Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
        } else if (text.matches()) {
            int shortest = Integer.parseInt(text.group(2));
            int longest = Integer.parseInt(text.group(3));
            if (shortest > longest || longest > MAX_TEXT) {
                values.problem(
                        name,
                        "the length of %s must be a range within 0..%s, not %s"
                                .formatted(name, MAX_TEXT, typed));
            }
            return new OwnLoad.Drawn.Text(shortest, longest, text.group(1).equals("ascii"));
        } else if (!typed.asText().equals("key")) {
            values.problem(
                    name,
                    "%s must be a range such as 1..5, a list to choose from, a random string such as ascii 1..200 or unicode 1..200, or key; not %s"
                            .formatted(name, typed));
        }
        return new OwnLoad.Drawn.OtherKey();
    }

    private Stream<OwnLoad.Kind> kinds() {
        return Stream.of(first, load, last).flatMap(List::stream);
    }

    /// The names of the operations that the workload `operations` sends.
    List<String> planned() {
        return kinds().map(OwnLoad.Kind::name).distinct().toList();
    }

    List<String> drawnBy(String operation) {
        return kinds().filter(kind -> kind.name().equals(operation))
                .flatMap(kind -> kind.values().keySet().stream())
                .toList();
    }

    /// The names of the values that the history has for an acknowledged operation, without its key.
    Set<String> valuesOf(String operation) {
        Set<String> names = new TreeSet<>(drawnBy(operation));
        names.addAll(sessions.kept(operation));
        if (kinds().anyMatch(kind -> kind.name().equals(operation) && kind.takesValue())) {
            names.add(OwnLoad.VALUE);
        }
        return names;
    }

    /// Adds the query or request of a check.
    void addRead(String name, Call call, Section check) {
        byName.put(name, new DescribedOperation(call, null, service(check, call), false, false));
    }
}
