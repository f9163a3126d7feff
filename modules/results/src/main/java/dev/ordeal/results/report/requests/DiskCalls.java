package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.record.RecordedDisks.DiskCall;
import dev.ordeal.results.report.data.RunData;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The disk calls of a service that keeps its own files, as calls to a service named `disk`. They do not tell for which request they were
/// made, so each counts for an operation only if no other one was running.
public final class DiskCalls {
    static final String DISK = "disk";

    private final RunData run;
    private final Traffic traffic;

    /// By the index of an operation.
    private final Map<Integer, Long> ends = new HashMap<>();

    DiskCalls(Traffic traffic) {
        this.run = traffic.run();
        this.traffic = traffic;
    }

    /// Those during some operations, of the nodes that served them without calling another service, and of those that a fault
    /// struck at a disk call meanwhile.
    public List<ServiceCall> during(List<Operation> operations) {
        if (operations.isEmpty() || !run.isApplication()) {
            return List.of();
        }
        Set<Integer> indexes =
                operations.stream().map(Operation::index).collect(Collectors.toSet());
        List<ServiceCall> calls =
                traffic.calls().stream()
                        .filter(call -> indexes.contains(call.operation()))
                        .toList();
        Set<String> nodes =
                calls.stream()
                        .filter(traffic::isPassedOn)
                        .map(ServiceCall::to)
                        .filter(node -> calls.stream().noneMatch(call -> call.from().equals(node)))
                        .collect(Collectors.toCollection(HashSet::new));
        run.timeline.struck().stream()
                .filter(strike -> strike.triggerEvent().isDiskCall())
                .filter(strike ->
                        operations.stream()
                                .anyMatch(operation -> isRunning(operation, strike.inForceNanos())))
                .forEach(strike -> nodes.addAll(strike.nodes()));
        List<Operation> candidates =
                run.history().operations().stream()
                        .filter(other ->
                                operations.stream()
                                        .anyMatch(operation -> run.overlap(operation, other)))
                        .toList();
        return run.disks().calls().stream()
                .filter(call -> nodes.contains(call.node()))
                .filter(call ->
                        operations.stream()
                                .anyMatch(operation -> isRunning(operation, call.atNanos())))
                .map(call -> asCall(call, owner(candidates, call.atNanos())))
                .toList();
    }

    private boolean isRunning(Operation operation, long nanos) {
        return operation.invokedNanos() <= nanos
                && nanos <= ends.computeIfAbsent(operation.index(), first -> end(operation));
    }

    /// An operation with an unknown outcome ends with an error response, or with a crash of its node.
    private long end(Operation operation) {
        if (operation.returnedNanos() != Operation.NEVER) {
            return operation.returnedNanos();
        }
        long answeredNanos =
                run.traces().of(operation).stream()
                        .map(ServiceCall::of)
                        .filter(traffic::isFromClient)
                        .mapToLong(ServiceCall::answeredNanos)
                        .max()
                        .orElse(Operation.NEVER);
        return run.timeline.struck().stream()
                .filter(strike ->
                        strike.takesDown()
                                && strike.inForceNanos() >= operation.invokedNanos()
                                && strike.nodes().contains(String.valueOf(operation.node())))
                .mapToLong(strike ->
                        strike.effects().has(StrikeEffect.STOPS)
                                ? strike.toNanos()
                                : strike.inForceNanos())
                .reduce(Math.min(answeredNanos, run.endOf(operation)), Math::min);
    }

    /// Negative if it is unknown. A request whose thread is stalled makes no calls meanwhile.
    private int owner(List<Operation> candidates, long nanos) {
        List<Operation> running =
                candidates.stream().filter(operation -> isRunning(operation, nanos)).toList();
        boolean isFirstStalled =
                running.size() == 2
                        && run.timeline.struck().stream()
                                .anyMatch(strike ->
                                        strike.effects().has(StrikeEffect.STALLS_THREAD)
                                                && running.getFirst().invokedNanos()
                                                        < strike.inForceNanos()
                                                && strike.inForceNanos()
                                                        <= running.getLast().invokedNanos()
                                                && nanos < strike.toNanos()
                                                && running.getLast().returnedNanos()
                                                        <= strike.toNanos());
        return running.size() == 1 || isFirstStalled ? running.getLast().index() : -1;
    }

    private static ServiceCall asCall(DiskCall call, int operation) {
        String text = (call.name() + " " + call.file()).strip();
        return new ServiceCall(
                new ServiceCall.Connection(call.node(), 0, DISK),
                text,
                text,
                call.atNanos(),
                new ServiceCall.Reply("", call.atNanos(), call.atNanos()),
                operation,
                false,
                null);
    }

    /// Whether a trigger would name a call so. Triggers leave out the numbers in the names of files.
    static boolean isEvent(ServiceCall call, String event) {
        return letters(
                        call.name()
                                .replaceFirst("^rename to", "rename")
                                .replaceFirst("^synced ", ""))
                .equals(letters(event));
    }

    private static String letters(String text) {
        return text.replaceAll("\\P{L}", "");
    }
}
