package dev.ordeal.results.report.findings;

import static dev.ordeal.results.report.words.Descriptions.cut;
import static dev.ordeal.results.report.words.Descriptions.named;
import static dev.ordeal.results.report.words.Descriptions.span;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.PowerLoss;
import dev.ordeal.results.record.RecordedDisks;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the power failures of a run destroyed.
public record PowerFailures(RunData run) {
    private static final int MAX_TEXT = 200;

    private Stream<RecordedLogs.Line> between(long fromNanos, long toNanos) {
        return run.logLines().lines().stream()
                .filter(line ->
                        line.undone().isPresent()
                                && line.atNanos() >= fromNanos
                                && line.atNanos() <= toNanos);
    }

    private Stream<RecordedLogs.Line> findLines(Timeline.Strike strike) {
        // The history notes a strike just after it has happened.
        return between(strike.inForceNanos() - 1_000_000, strike.toNanos())
                .filter(line ->
                        strike.effects().cutsPower() && strike.nodes().contains(line.node()));
    }

    /// Finds what a strike has undone on the disk of a node.
    Stream<PowerLoss> findLosses(Timeline.Strike strike, String node) {
        return findLines(strike)
                .filter(line -> line.node().equals(node))
                .flatMap(line -> line.undone().stream());
    }

    /// A sentence with a leading space; empty if the strike destroyed nothing.
    public String losses(Timeline.Strike strike) {
        String losses =
                findLines(strike)
                        .map(line -> line.undone().orElseThrow().inWords() + " on " + line.node())
                        .collect(Collectors.joining("; "));
        return losses.isEmpty()
                ? ""
                : " That undid changes that no fsync had covered: " + cut(losses, MAX_TEXT) + ".";
    }

    /// Finds an acknowledged change during which a node wrote to a file that it did not sync before its power failed.
    public Optional<String> unsyncedWrite(ChosenViolation violation) {
        return violation.withWriters().stream()
                .filter(operation ->
                        operation.outcome() == Outcome.OK
                                && !Operation.reads(operation.f(), operation.argument()))
                .sorted(Comparator.comparingInt(Operation::index).reversed())
                .flatMap(operation ->
                        between(operation.returnedNanos(), violation.atNanos)
                                .flatMap(loss -> unsynced(operation, loss).stream()))
                .findFirst();
    }

    private Optional<String> unsynced(Operation operation, RecordedLogs.Line loss) {
        String node = loss.node();
        List<RecordedDisks.DiskCall> calls =
                run.disks().between(node, operation.invokedNanos(), loss.atNanos()).toList();
        List<RecordedDisks.DiskCall> writes =
                calls.stream()
                        .filter(call ->
                                call.name().equals("write")
                                        && call.atNanos() <= operation.returnedNanos())
                        .toList();
        // A database syncs its log, and rightly leaves its tables unsynced.
        if (calls.stream()
                .anyMatch(call ->
                        call.atNanos() <= operation.returnedNanos()
                                && call.name().contains("sync"))) {
            return Optional.empty();
        }
        String acknowledged =
                node.equals(operation.node())
                        ? "%s acknowledged %s, and".formatted(node, named(operation))
                        : "%s was acknowledged, and %s".formatted(named(operation), node);
        return writes.stream()
                .map(RecordedDisks.DiskCall::file)
                .distinct()
                .filter(file ->
                        loss.undone().orElseThrow().hits(file)
                                && calls.stream().noneMatch(call -> call.syncs(file)))
                .findFirst()
                .map(file ->
                        "%s lost power %s later, before any fsync of %s, to which it had written during that operation."
                                .formatted(
                                        acknowledged,
                                        span(loss.atNanos() - operation.returnedNanos()),
                                        file));
    }
}
