package dev.ordeal.results.report.requests;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Goes back from the evidence of a violation to the calls that touched it: from rows to the statements that wrote their values, from an
/// operation to the calls with its values, or from a total to the writes of what the check read.
public final class DamageTracer {
    private static final int MAX_OPERATIONS = 3;

    /// The same statement twice is no surprise if it adds to a value, or creates what is missing.
    private static final Pattern REPEATABLE =
            Pattern.compile(
                    "(?i)^[HZ]?(INCR|DECR)|^[LR]PUSH|^INSERT|\\$(inc|push|setOnInsert)|\\b(\\w++)[\"`]? ?= ?[^=,]{0,80}\\b\\3\\b[\"`]?(, 0\\))? ?[-+|]");

    private final RunData run;
    private final Traffic traffic;
    private final @Nullable SerialEpisode serialEpisode;
    private final @Nullable FailureStreak failureStreak;
    private final @Nullable Silence silence;
    private final ChosenViolation violation;
    private final List<ServiceCall> calls;
    private final Map<Integer, List<ServiceCall>> byOperation;
    private final long finalNanos;

    DamageTracer(
            Traffic traffic,
            ChosenViolation violation,
            @Nullable SerialEpisode serialEpisode,
            @Nullable FailureStreak failureStreak,
            @Nullable Silence silence) {
        this.run = traffic.run();
        this.traffic = traffic;
        this.serialEpisode = serialEpisode;
        this.failureStreak = failureStreak;
        this.silence = silence;
        this.violation = violation;
        calls = traffic.calls();
        finalNanos = run.history().enteredNanos(RunPhase.FINAL);
        byOperation = calls.stream().collect(Collectors.groupingBy(ServiceCall::operation));
    }

    public Damage trace() {
        Damage damage =
                Optional.ofNullable(serialEpisode)
                        .map(episode ->
                                touching(episode.pair(), episode.purpose().isRace(), List.of()))
                        .or(() -> Optional.ofNullable(failureStreak).map(this::of))
                        .or(this::ofRows)
                        .or(this::ofOperations)
                        .or(this::ofTotal)
                        .orElse(Damage.NONE);
        return damage.isEmpty() ? ofReturnedValue().or(this::ofSilence).orElse(damage) : damage;
    }

    /// The evidence is only a read, which returned a value that exactly one operation had sent, perhaps for another key.
    private Optional<Damage> ofReturnedValue() {
        for (Operation reader : violation.lastOperations()) {
            List<Operation> senders =
                    run.history().operations().stream()
                            .limit(reader.index())
                            .filter(operation -> Mentions.hasSentResultOf(operation, reader))
                            .toList();
            if (senders.size() == 1 && !reader.f().startsWith(Operation.OF_CHECK)) {
                return Optional.of(touching(List.of(senders.getFirst(), reader), false, List.of()));
            }
        }
        return Optional.empty();
    }

    /// If the evidence leads nowhere, faults and log lines are chosen by the moment at which a worker stopped.
    private Optional<Damage> ofSilence() {
        return Optional.ofNullable(silence)
                .filter(any -> !violation.operations.isEmpty() || !violation.hasMoment)
                .map(stopped ->
                        new Damage(
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(stopped.lastCall()),
                                false,
                                List.of()));
    }

    private Damage of(FailureStreak streak) {
        return touching(streak.operations(), false, streak.remarks(traffic));
    }

    private Stream<ServiceCall> callsOf(Operation operation) {
        return byOperation.getOrDefault(operation.index(), List.of()).stream();
    }

    /// A client's HTTP request only asks for a change, and a proxy only passes it on.
    private boolean isWrite(ServiceCall call) {
        return call.is(RecordedExchange::isWrite) && !traffic.isPassedOn(call);
    }

    /// The tables, keys and paths that the reads of the evidence asked for.
    private Set<String> checkedTargets() {
        return violation.operations.stream()
                .filter(this::isFinalRead)
                .flatMap(this::callsOf)
                .filter(call -> call.is(RecordedExchange::isRead))
                .map(ServiceCall::target)
                .collect(Collectors.toSet());
    }

    private boolean isFinalRead(Operation operation) {
        return operation.f().startsWith(Operation.OF_CHECK)
                || (run.isApplication()
                        && operation.outcome() == Outcome.OK
                        && operation.invokedNanos() >= finalNanos);
    }

    private Optional<Damage> ofRows() {
        Evidence evidence = violation.evidence();
        boolean isDuplicate = evidence.kind().equals("duplicate");
        List<JsonNode> rows = Lists.first(RowTable.rowsOf(evidence), isDuplicate ? 2 : 1);
        List<RowValues> values = rows.stream().map(RowValues::of).toList();
        List<ServiceCall> writes =
                values.stream()
                        .flatMap(row -> writesOf(row).stream())
                        .distinct()
                        .sorted(Comparator.comparingLong(ServiceCall::sentNanos))
                        .toList();
        if (writes.isEmpty()) {
            return Optional.empty();
        }
        List<String> remarks = new ArrayList<>();
        List<Operation> writers = operationsOf(writes);
        if (writers.size() > MAX_OPERATIONS) {
            remarks.add(
                    "%s of %s wrote the values of the row."
                            .formatted(
                                    Plural.of(writes.size(), "call"),
                                    Plural.of(writers.size(), "operation")));
            List<Operation> all = writers;
            writers =
                    firstOverlapping(all).orElseGet(() -> all.subList(all.size() - 2, all.size()));
        } else if (writers.size() == 1) {
            writers = withRival(writers.getFirst(), writes);
        }
        Set<Integer> indexes = writers.stream().map(Operation::index).collect(Collectors.toSet());
        List<ServiceCall> shown =
                writes.stream()
                        .filter(call -> call.operation() < 0 || indexes.contains(call.operation()))
                        .toList();
        boolean isComplete = isDuplicate || writers.size() > 1 || repeatsAnInsert(shown);
        Map<Integer, Long> lastWrites =
                shown.stream()
                        .collect(
                                Collectors.toMap(
                                        ServiceCall::operation, ServiceCall::sentNanos, Math::max));
        List<ServiceCall> touches =
                calls.stream()
                        .filter(call ->
                                shown.contains(call)
                                        || (indexes.contains(call.operation())
                                                && hasValues(call, values)))
                        .filter(call ->
                                !isComplete
                                        || call.sentNanos()
                                                <= lastWrites.getOrDefault(
                                                        call.operation(), Long.MAX_VALUE))
                        .toList();
        return Optional.of(new Damage(rows, writers, shown, touches, isComplete, remarks));
    }

    private static boolean repeatsAnInsert(List<ServiceCall> writes) {
        return writes.stream().filter(call -> call.name().matches("(?i)insert .*")).count() > 1;
    }

    private boolean hasValues(ServiceCall call, List<RowValues> rows) {
        String text =
                call.is(exchange ->
                        exchange.isRead() && exchange.role() == RecordedExchange.Role.CALL)
                        ? call.request()
                        : call.text();
        return !traffic.isPassedOn(call) && rows.stream().anyMatch(row -> row.agreement(text) > 0);
    }

    /// The writes that agree best with a row; of these, those to the tables that the check read.
    private List<ServiceCall> writesOf(RowValues row) {
        Set<String> checked = checkedTargets();
        TreeMap<Integer, List<ServiceCall>> anywhere = new TreeMap<>();
        TreeMap<Integer, List<ServiceCall>> toChecked = new TreeMap<>();
        for (ServiceCall call : calls) {
            int agreement = isWrite(call) ? row.agreement(call.text()) : 0;
            if (agreement > 0) {
                (checked.contains(call.target()) ? toChecked : anywhere)
                        .computeIfAbsent(agreement, first -> new ArrayList<>())
                        .add(call);
            }
        }
        TreeMap<Integer, List<ServiceCall>> found = toChecked.isEmpty() ? anywhere : toChecked;
        return found.isEmpty() ? List.of() : found.lastEntry().getValue();
    }

    private List<Operation> operationsOf(List<ServiceCall> some) {
        return some.stream()
                .map(ServiceCall::operation)
                .filter(index -> index >= 0)
                .distinct()
                .sorted()
                .map(run.history()::operation)
                .toList();
    }

    private boolean overlap(Operation one, Operation other) {
        return one.index() != other.index() && run.overlap(one, other);
    }

    private Optional<List<Operation>> firstOverlapping(List<Operation> operations) {
        for (int i = 1; i < operations.size(); i++) {
            if (overlap(operations.get(i - 1), operations.get(i))) {
                return Optional.of(operations.subList(i - 1, i + 1));
            }
        }
        return Optional.empty();
    }

    /// Adds an operation that changed the same row at the same time, to other values.
    private List<Operation> withRival(Operation writer, List<ServiceCall> writes) {
        Set<String> conditions =
                writes.stream()
                        .flatMap(call -> condition(call).stream())
                        .collect(Collectors.toSet());
        List<ServiceCall> ofSameRow =
                calls.stream()
                        .filter(this::isWrite)
                        .filter(call -> condition(call).filter(conditions::contains).isPresent())
                        .toList();
        return Stream.concat(
                        Stream.of(writer),
                        operationsOf(ofSameRow).stream()
                                .filter(other -> overlap(writer, other))
                                .limit(1))
                .toList();
    }

    private static Optional<String> condition(ServiceCall call) {
        String[] parts = call.request().split("(?i) where ", 2);
        return parts.length < 2 ? Optional.empty() : Optional.of(call.target() + " " + parts[1]);
    }

    private Optional<Damage> ofOperations() {
        Stream<Operation> quoted =
                run.history().operations().stream()
                        .filter(operation ->
                                !isFinalRead(operation) && violation.named.hasArgumentOf(operation))
                        .filter(this::mayHaveReplacedLostRow)
                        .limit(MAX_OPERATIONS - 1);
        List<Operation> named =
                Stream.concat(quoted, violation.withWriters().stream())
                        .filter(operation -> !isFinalRead(operation))
                        .distinct()
                        .toList();
        if (named.isEmpty()) {
            return Optional.empty();
        }
        List<Operation> operations =
                Stream.concat(named.stream(), cacheWriters(violation.operations))
                        .distinct()
                        .sorted(
                                Comparator.comparing(
                                        operation -> callsOf(operation).findAny().isEmpty()))
                        .limit(MAX_OPERATIONS)
                        .toList();
        return Optional.of(
                touching(
                        withInterruptedSave(withOverlapping(withGuiltyCall(operations))),
                        false,
                        List.of()));
    }

    /// Makes room for the operation whose response completed the evidence, such as a stale read. It comes last, so the limit on the
    /// operations would leave out just this one.
    private List<Operation> withGuiltyCall(List<Operation> operations) {
        return violation.operations.stream()
                .filter(operation -> operation.outcome() == Outcome.OK)
                .max(Comparator.comparingLong(Operation::returnedNanos))
                .filter(guilty -> !isFinalRead(guilty) && !operations.contains(guilty))
                .filter(guilty -> callsOf(guilty).findAny().isPresent())
                .map(guilty ->
                        Stream.concat(
                                        operations.stream().limit(MAX_OPERATIONS - 1),
                                        Stream.of(guilty))
                                .toList())
                .orElse(operations);
    }

    /// The sentence about a lost row also quotes the rows that are there. Their operations matter only if they may have run meanwhile.
    private boolean mayHaveReplacedLostRow(Operation quoted) {
        if (!violation.evidence().kind().equals("lost") || violation.operations.isEmpty()) {
            return true;
        }
        Operation lost = violation.operations.getFirst();
        return quoted.invokedNanos() <= run.endOf(lost)
                && quoted.returnedNanos() >= lost.invokedNanos()
                && Objects.equals(quoted.key(), lost.key());
    }

    /// Adds the other operation of a race: the only one that ran meanwhile, if nothing worse than the delay of a call happened to them.
    private List<Operation> withOverlapping(List<Operation> operations) {
        Operation only = operations.getFirst();
        boolean metHarshFault =
                run.timeline.struck().stream()
                        .anyMatch(
                                strike -> !strike.isDelayOfOneCall() && run.overlap(strike, only));
        if (operations.size() > 1 || metHarshFault || !run.isApplication()) {
            return operations;
        }
        List<Operation> meanwhile =
                run.history().operations().stream()
                        .filter(other -> run.overlap(only, other))
                        .toList();
        return meanwhile.size() == 2 ? meanwhile : operations;
    }

    /// A crash in the middle of one request's disk calls may destroy what others had stored. Of many such crashes, none stands out.
    private List<Operation> withInterruptedSave(List<Operation> operations) {
        List<Timeline.Strike> crashes =
                run.timeline.struck().stream()
                        .filter(strike -> strike.takesDown() && strike.triggerEvent().isDiskCall())
                        .toList();
        if (crashes.size() != 1 || operations.size() != 1) {
            return operations;
        }
        Timeline.Strike crash = crashes.getFirst();
        Stream<Operation> interrupted =
                run.history().operations().stream()
                        .filter(operation ->
                                operation.invokedNanos() > operations.getFirst().invokedNanos()
                                        && operation.invokedNanos() <= crash.fromNanos()
                                        && crash.fromNanos() <= run.endOf(operation)
                                        && crash.nodes().contains(String.valueOf(operation.node())))
                        .limit(1);
        return Stream.concat(operations.stream(), interrupted).toList();
    }

    private Damage touching(List<Operation> operations, boolean isComplete, List<String> remarks) {
        Set<String> frontNodes =
                run.history().operations().stream()
                        .map(Operation::node)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        List<ServiceCall> touches =
                ServiceCalls.withoutRepeatedReads(
                        calls.stream()
                                .filter(call ->
                                        operations.stream()
                                                .anyMatch(operation ->
                                                        touches(call, operation, frontNodes)))
                                .toList());
        return new Damage(List.of(), operations, List.of(), touches, isComplete, remarks);
    }

    /// A node that serves clients also gets the value in the response to a later read, whereas a worker gets it as its job.
    private static boolean touches(ServiceCall call, Operation operation, Set<String> frontNodes) {
        if (call.operation() >= 0 || call.lastNanos() < operation.invokedNanos()) {
            return call.operation() == operation.index();
        }
        return Mentions.identifies(call.request(), operation)
                || (!frontNodes.contains(call.from())
                        && (Mentions.identifies(call.response(), operation)
                                || Mentions.isValueOf(call.response(), operation)));
    }

    /// The operations that last set the Redis keys which the evidence got. One that filled a cache is a read in the history.
    private Stream<Operation> cacheWriters(List<Operation> evidence) {
        return evidence.stream()
                .flatMap(this::callsOf)
                .filter(call ->
                        call.is(exchange -> !exchange.isHttp()) && call.name().startsWith("GET "))
                .limit(MAX_OPERATIONS)
                .flatMap(get -> {
                    Pattern set =
                            Pattern.compile(
                                    "P?SET[A-Z]*"
                                            + Pattern.quote(get.request().substring(3))
                                            + " ");
                    return calls.reversed().stream()
                            .filter(call ->
                                    call.sentNanos() < get.sentNanos()
                                            && set.matcher(call.request()).lookingAt())
                            .limit(1);
                })
                .filter(call -> call.operation() >= 0)
                .map(call -> run.history().operation(call.operation()));
    }

    /// The evidence is only a read. Of all operations that should have changed what it read, this shows those that stand out: one that
    /// wrote nothing, or two that overlapped and wrote the same value.
    private Optional<Damage> ofTotal() {
        if (violation.evidence().rows() != null || violation.operations.isEmpty()) {
            return Optional.empty();
        }
        Set<String> checked = checkedTargets();
        Object key = violation.operations.getLast().key();
        List<ServiceCall> writes =
                calls.stream()
                        .filter(call -> isWrite(call) && checked.contains(call.target()))
                        .filter(call -> call.operation() >= 0)
                        .filter(call ->
                                key == null || key.equals(run.history().key(call.operation())))
                        .toList();
        if (writes.isEmpty()) {
            return Optional.empty();
        }
        Optional<Damage> standingOut =
                withoutWrite(writes, key).or(() -> writtenTwice(writes, checked));
        String count =
                "%s of %s wrote to what the check read."
                        .formatted(
                                Plural.of(writes.size(), "call"),
                                Plural.of(operationsOf(writes).size(), "operation"));
        return standingOut.or(() ->
                Optional.of(
                        new Damage(
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                false,
                                List.of(count))));
    }

    private Optional<Damage> withoutWrite(List<ServiceCall> writes, @Nullable Object key) {
        // Such a statement needs a complete record, in which no call may belong to another
        // operation.
        if (run.traces().leftOut() > 0 || writes.stream().anyMatch(ServiceCall::isGuess)) {
            return Optional.empty();
        }
        List<Operation> writers = operationsOf(writes);
        Set<Integer> indexes = writers.stream().map(Operation::index).collect(Collectors.toSet());
        Map<String, Long> byKind =
                writers.stream()
                        .collect(Collectors.groupingBy(Operation::f, Collectors.counting()));
        return run.history().operations().stream()
                .filter(operation ->
                        operation.outcome() == Outcome.OK
                                && byKind.containsKey(operation.f())
                                && (key == null || key.equals(operation.key()))
                                && !indexes.contains(operation.index()))
                .findFirst()
                .map(idle ->
                        new Damage(
                                List.of(),
                                List.of(idle),
                                List.of(),
                                callsOf(idle).toList(),
                                false,
                                List.of(
                                        "#%s was acknowledged, but wrote nothing to what the check read. %s did."
                                                .formatted(
                                                        idle.index(),
                                                        Plural.of(
                                                                byKind.getOrDefault(idle.f(), 0L),
                                                                "other `"
                                                                        + idle.f()
                                                                        + "` operation")))));
    }

    private Optional<Damage> writtenTwice(List<ServiceCall> writes, Set<String> checked) {
        Map<String, List<ServiceCall>> byText =
                writes.stream()
                        .filter(call -> !REPEATABLE.matcher(call.request()).find())
                        .collect(Collectors.groupingBy(ServiceCall::request));
        for (ServiceCall write : writes) {
            List<ServiceCall> equal = byText.getOrDefault(write.request(), List.of());
            List<Operation> writers = operationsOf(equal);
            // A statement that also comes without an overlap is routine.
            if (writers.size() > 1
                    && writers.stream()
                            .skip(1)
                            .allMatch(other ->
                                    writers.stream().anyMatch(one -> overlap(one, other)))) {
                List<Operation> pair = firstOverlapping(writers).orElse(writers.subList(0, 2));
                List<ServiceCall> touches =
                        pair.stream()
                                .flatMap(this::callsOf)
                                .filter(call ->
                                        checked.contains(call.target())
                                                && !traffic.isPassedOn(call))
                                .sorted(Comparator.comparingLong(ServiceCall::sentNanos))
                                .toList();
                String remark =
                        "#%s and #%s sent the same write to what the check read."
                                .formatted(pair.getFirst().index(), pair.getLast().index());
                return Optional.of(
                        new Damage(
                                List.of(),
                                pair,
                                touches.stream().filter(equal::contains).toList(),
                                touches,
                                true,
                                List.of(remark)));
            }
        }
        return Optional.empty();
    }
}
