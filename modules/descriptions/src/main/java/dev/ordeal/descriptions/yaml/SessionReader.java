package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.operations.Call;
import dev.ordeal.descriptions.operations.DescribedOperation;
import dev.ordeal.descriptions.operations.Flow;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.descriptions.operations.SessionRules;
import dev.ordeal.descriptions.operations.Statuses;
import dev.ordeal.descriptions.operations.Variables;
import dev.ordeal.nemesis.system.OwnLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Reads what operations share: the key `http`, and the names of the values that they keep for each other.
final class SessionReader {
    /// As for a published port. Django and Rails reject the address of a container.
    private static final RequestHeaders LOCALHOST =
            new RequestHeaders(Map.of("Host", "localhost"), "");

    private final Map<String, Set<String>> keptByOperation = new LinkedHashMap<>();

    private final Path here;
    private final List<String> logins = new ArrayList<>();
    final List<String> starts = new ArrayList<>();
    private Map<String, String> environment = Map.of();
    private RequestHeaders common = RequestHeaders.NONE;
    private List<Statuses.Rule> expired =
            List.of(new Statuses.Rule("401", "", Statuses.Meaning.FAIL));

    /// A description with only single requests has never sent cookies.
    private boolean sendsCookies;

    SessionReader(Section file, Path here) {
        this.here = here;
        Map<String, Section> operations =
                file.map("operations", (all, name) -> all.section(name).orElseThrow());
        operations.forEach(this::scan);
        requireDistinctNames(operations);
        sendsCookies |= !logins.isEmpty();
        file.section("http").ifPresent(http -> readHttp(file, http));
    }

    private void scan(String name, Section operation) {
        Set<String> kept = new LinkedHashSet<>();
        StepReader.sections(operation)
                .forEach(step -> step.section("keep").ifPresent(keep -> kept.addAll(keep.keys())));
        keptByOperation.put(name, kept);
        sendsCookies |= operation.has("steps");
        switch (operation.optionalText("at").orElse("").toLowerCase(Locale.ROOT)) {
            case "session" -> logins.add(name);
            case "start" -> starts.add(name);
            default -> {}
        }
    }

    /// Otherwise one value of a key would silently hide another.
    private void requireDistinctNames(Map<String, Section> operations) {
        for (String start : starts) {
            Set<String> taken = keptBy(before(start, starts));
            taken.removeAll(keptBy(logins));
            for (Section step :
                    StepReader.sections(Objects.requireNonNull(operations.get(start)))) {
                step.section("keep")
                        .ifPresent(keep ->
                                taken.forEach(name ->
                                        keep.refuse(
                                                name,
                                                "an earlier start operation already keeps %s for each key: choose another name"
                                                        .formatted(name))));
            }
        }
    }

    private void readHttp(Section file, Section http) {
        if (http.optionalText("to").isPresent() && !file.has("compose") && !file.has("services")) {
            http.problem(
                    "to",
                    "http.to names a service, and this file has neither compose nor services: leave it out, and requests go to the client port; for HTTPS, add http.tls");
        }
        common = commonHeaders(http);
        Set<String> variables =
                new LinkedHashSet<>(
                        List.of("key", OwnLoad.VALUE, Variables.CLIENT, Variables.REQUEST_NUMBER));
        variables.addAll(keptBy(keptByOperation.keySet()));
        environment = RequestEnvironment.read(file, http, here);
        variables.addAll(environment.keySet());
        CallReader.requireKnown(http, "http", variables);
        List<Statuses.Rule> typed = CallReader.rules(http, "expired", Statuses.Meaning.FAIL);
        if (logins.isEmpty()) {
            http.refuse("expired", "http.expired needs a log-in: give an operation  at: session");
        } else if (!typed.isEmpty()) {
            expired = typed;
        }
        sendsCookies = http.flag("cookies").orElse(true);
        var _ = http.section("tls"); // TlsSection reads it.
        http.nothingElse();
    }

    /// The `Host` of all requests; empty if it is the server's address, or has a placeholder.
    static String fixedHost(Section file) {
        return file.section("http")
                .map(http -> commonHeaders(http).byName().get("Host"))
                .filter(host -> Variables.namesIn(host).isEmpty())
                .orElse("");
    }

    private static RequestHeaders commonHeaders(Section http) {
        return (http.has("to") ? LOCALHOST : RequestHeaders.NONE)
                .overriddenBy(RequestHeaders.read(http));
    }

    Set<String> sessionValues() {
        return keptBy(logins);
    }

    /// Whether any operation keeps a value with this name, or the environment has one.
    boolean hasValue(String name) {
        return keptBy(keptByOperation.keySet()).contains(name) || environment.containsKey(name);
    }

    boolean isLogin(String operation) {
        return logins.contains(operation);
    }

    /// The names of the values that an operation has in the history.
    Set<String> kept(String operation) {
        Set<String> names = keptBy(List.of(operation));
        names.removeAll(keptBy(logins));
        return names;
    }

    /// The names of the values of its key that an operation can use.
    Set<String> keyValues(String operation) {
        return keptBy(before(operation, starts));
    }

    /// @param own the variables that the operation gets from its workload
    CallReader reader(String name, Set<String> workloads, List<String> own) {
        boolean isSetup = name.equals(Operations.SETUP);
        boolean preparesSession = isSetup || isLogin(name);
        Set<String> variables = new LinkedHashSet<>(preparesSession ? List.of() : own);
        variables.addAll(environment.keySet());
        if (!isSetup) {
            variables.add(Variables.CLIENT);
            variables.addAll(keptBy(List.of(Operations.SETUP)));
            variables.addAll(keptBy(before(name, logins)));
        }
        if (!preparesSession) {
            variables.addAll(keyValues(name));
            variables.add(Variables.REQUEST_NUMBER);
        }
        return new CallReader(
                name,
                workloads,
                List.copyOf(variables),
                common,
                new StepReader(own, preparesSession),
                here);
    }

    /// False if clients keep nothing, and every operation is a single call.
    boolean isNeededBy(Map<String, DescribedOperation> operations) {
        return sendsCookies
                || !environment.isEmpty()
                || hasAccounts(operations)
                || calls(operations)
                        .anyMatch(call ->
                                call instanceof Flow
                                        || call.variables().contains(Variables.REQUEST_NUMBER)
                                        || (call instanceof HttpCall request
                                                && !request.isSingleRequest()));
    }

    /// Whether clients log in, or send their number.
    boolean hasAccounts(Map<String, DescribedOperation> operations) {
        return !logins.isEmpty()
                || calls(operations).anyMatch(call -> call.variables().contains(Variables.CLIENT));
    }

    private static Stream<Call> calls(Map<String, DescribedOperation> operations) {
        return operations.values().stream()
                .flatMap(operation -> Stream.of(operation.call(), operation.ifAbsent()))
                .filter(Objects::nonNull);
    }

    SessionRules rules(Map<String, DescribedOperation> operations) {
        Map<String, Flow> flows = new LinkedHashMap<>();
        logins.forEach(name ->
                flows.put(name, Flow.of(Objects.requireNonNull(operations.get(name)).call())));
        return new SessionRules(
                flows,
                keptBy(logins),
                logins.isEmpty() ? List.of() : expired,
                sendsCookies,
                starts,
                environment);
    }

    private static List<String> before(String name, List<String> operations) {
        return operations.stream().takeWhile(other -> !other.equals(name)).toList();
    }

    private Set<String> keptBy(Collection<String> operations) {
        Set<String> names = new LinkedHashSet<>();
        operations.forEach(name -> names.addAll(keptByOperation.getOrDefault(name, Set.of())));
        return names;
    }
}
