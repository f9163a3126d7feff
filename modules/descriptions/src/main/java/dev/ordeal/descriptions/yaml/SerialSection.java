package dev.ordeal.descriptions.yaml;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.applicationchecks.serial.Variant;
import dev.ordeal.descriptions.operations.Call;
import dev.ordeal.descriptions.operations.Flow;
import dev.ordeal.descriptions.operations.SqlCall;
import dev.ordeal.descriptions.operations.Twice;
import dev.ordeal.nemesis.outside.StubRoute;
import dev.ordeal.nemesis.system.OwnLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The key `serial`: `true`, or a map with the exceptions.
final class SerialSection {
    private static final String KEY = SerialCheck.NAME;

    private final Operations operations;
    private final OwnLoad load;
    private final List<String> stubs;
    private final boolean hasStubs;
    private final List<Request> requests = new ArrayList<>();
    private final Map<String, List<String>> accepted = new TreeMap<>();
    private List<String> ignored = List.of();
    private SerialCheck.@Nullable Rows rows;

    private SerialSection(Operations operations, OwnLoad load, List<StubRoute> routes) {
        this.operations = operations;
        this.load = load;
        hasStubs = !routes.isEmpty();
        // A repeated read does no harm.
        stubs =
                routes.stream()
                        .filter(route -> !List.of("GET", "HEAD").contains(route.method()))
                        .map(StubRoute::name)
                        .toList();
        names(load.load()).stream()
                .filter(name -> !names(load.last()).contains(name))
                .forEach(this::addRequests);
        names(load.last()).stream()
                .filter(name ->
                        operations
                                .call(name)
                                .filter(call -> !(call instanceof SqlCall))
                                .isPresent())
                .forEach(this::addRequests);
    }

    /// @param routes those of the outside services
    static Optional<SerialCheck> read(
            Section file, LoadDescription description, List<StubRoute> routes) {
        if (!file.isMap(KEY) && !file.flag(KEY).orElse(false)) {
            return Optional.empty();
        }
        Optional<Section> exceptions = file.isMap(KEY) ? file.section(KEY) : Optional.empty();
        OwnLoad load = description.ownLoads.get(OwnLoad.OPERATIONS);
        if (load == null) {
            file.problem(
                    KEY,
                    "serial compares operations of your own: add some under operations, or leave it out");
            return Optional.empty();
        }
        file.section("checks")
                .ifPresent(checks ->
                        checks.refuse(KEY, "there is already a check named serial: rename yours"));
        SerialSection serial = new SerialSection(description.operations, load, routes);
        exceptions.ifPresent(section -> serial.readRows(section, file.has("database")));
        exceptions.ifPresent(serial::readExceptions);
        return Optional.of(serial.toCheck(file));
    }

    /// What an upgrade compares: all requests, and the rows of any database. It takes only the ignored fields from `serial`.
    static Optional<SerialCheck> forUpgrades(
            Section file,
            LoadDescription description,
            List<StubRoute> routes,
            @Nullable SerialCheck configured) {
        return Optional.ofNullable(description.ownLoads.get(OwnLoad.OPERATIONS))
                .map(load -> {
                    SerialSection all = new SerialSection(description.operations, load, routes);
                    all.ignored = configured == null ? List.of() : configured.ignored();
                    all.rows = file.has("database") ? new SerialCheck.Rows(List.of()) : null;
                    return all.toCheck(file);
                });
    }

    private SerialCheck toCheck(Section file) {
        return new SerialCheck(
                requests,
                names(load.first()),
                names(load.last()),
                stubs,
                operations.needsSessions(),
                !operations.sessionRules().logins().isEmpty(),
                !file.has("settle"),
                ignored,
                accepted,
                rows);
    }

    private static List<String> names(List<OwnLoad.Kind> kinds) {
        return kinds.stream().map(OwnLoad.Kind::name).toList();
    }

    private void addRequests(String operation) {
        Call call = operations.call(operation).orElse(null);
        if (call == null || call instanceof SqlCall) {
            requests.add(
                    new Request(
                            operation, 0, call == null ? Request.Kind.PROGRAM : Request.Kind.SQL));
            return;
        }
        List<Flow.Step> steps = Flow.of(call).steps();
        for (int i = 0; i < steps.size(); i++) {
            Flow.Step step = steps.get(i);
            boolean reads = names(load.last()).contains(operation);
            requests.add(
                    new Request(
                            operation,
                            steps.size() == 1 ? 0 : i + 1,
                            reads ? Request.Kind.READ : kind(step),
                            step.twice() != Twice.NEVER));
        }
    }

    private static Request.Kind kind(Flow.Step step) {
        if (!step.changes()) {
            return Request.Kind.READ;
        }
        return step.call().method().equals("DELETE") ? Request.Kind.DELETE : Request.Kind.CHANGE;
    }

    private void readRows(Section serial, boolean hasDatabase) {
        if (serial.isMap(RowsRead.ROWS)) {
            Section section = serial.section(RowsRead.ROWS).orElseThrow();
            rows = new SerialCheck.Rows(section.oneOrMore("compare"));
            section.nothingElse();
        } else if (serial.flag(RowsRead.ROWS).orElse(false)) {
            rows = new SerialCheck.Rows(List.of());
        }
        if (rows != null && !hasDatabase) {
            serial.problem(
                    RowsRead.ROWS,
                    "serial.rows reads a PostgreSQL, MySQL or MariaDB database: add  database: {service: NAME}");
        } else if (rows != null && names(load.last()).contains(RowsRead.ROWS)) {
            serial.problem(
                    RowsRead.ROWS,
                    "the fields of tables begin with rows: rename your operation of that name");
        }
    }

    private void readExceptions(Section serial) {
        ignored = fields(serial, "ignore", List.of());
        serial.section("accept")
                .ifPresent(pairs -> pairs.keys().forEach(pair -> readAccepted(pairs, pair)));
        for (String operation : serial.oneOrMore("without")) {
            if (!names(load.load()).contains(operation)
                    && !names(load.last()).contains(operation)) {
                serial.problem(
                        "without",
                        "serial.without: the load has no operation \"%s\"; choose from %s"
                                .formatted(operation, String.join(", ", names(load.load()))));
            }
            requests.removeIf(request -> request.operation().equals(operation));
        }
        serial.nothingElse();
    }

    private void readAccepted(Section pairs, String typed) {
        List<String> known = requests.stream().map(Request::name).toList();
        String variant =
                Stream.of(Variant.values())
                        .map(Variant::suffix)
                        .filter(typed::endsWith)
                        .collect(Collectors.joining());
        String[] both =
                typed.substring(0, typed.length() - variant.length()).split("\\s*\\+\\s*", -1);
        Optional<String> pair =
                both.length == 2
                                && known.containsAll(List.of(both))
                                && (variant.isEmpty() || both[0].equals(both[1]))
                        ? Optional.of(SerialCheck.pairName(both[0], both[1]) + variant)
                        : Stream.concat(
                                        Stream.of(SerialCheck.ALL_PAIRS),
                                        known.stream().flatMap(SerialSection::namesOfTestsAlone))
                                .filter(typed::equals)
                                .findFirst();
        List<String> fields =
                fields(
                        pairs,
                        typed,
                        List.of(
                                SerialCheck.ANSWERS,
                                SerialCheck.SERVER_ERRORS,
                                SerialCheck.MISSING + SerialCheck.OUTSIDE));
        pair.ifPresentOrElse(
                name -> accepted.computeIfAbsent(name, first -> new ArrayList<>()).addAll(fields),
                () ->
                        pairs.problem(
                                typed,
                                "serial.accept: \"%s\" is no pair: copy the line of the report, or write  A + B  or  interrupted A, and choose from %s"
                                        .formatted(typed, String.join(", ", known))));
    }

    private static Stream<String> namesOfTestsAlone(String request) {
        return Stream.of(Purpose.RETRY, Purpose.REPEAT, Purpose.WITH_JOB)
                .map(purpose -> SerialCheck.testName(purpose, request, request, ""));
    }

    /// @param others what may begin a field, apart from the reads
    private List<String> fields(Section section, String key, List<String> others) {
        List<String> reads = new ArrayList<>(names(load.last()));
        if (hasStubs) {
            reads.add(SerialCheck.OUTSIDE);
        }
        if (rows != null) {
            reads.add(RowsRead.ROWS);
        }
        List<String> fields = section.oneOrMore(key);
        for (String field : fields) {
            String read = field.split("/", 2)[0].replace(SerialKeys.OF_SECOND_KEY, "");
            if (Stream.of(reads, others, List.of("*")).noneMatch(names -> names.contains(read))) {
                section.problem(
                        key,
                        "the field \"%s\" must begin with the name of an operation with  at: end, as in  %s/updated_at"
                                .formatted(field, reads.isEmpty() ? "order" : reads.getFirst()));
            }
        }
        return fields;
    }
}
