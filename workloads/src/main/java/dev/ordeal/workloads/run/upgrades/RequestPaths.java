package dev.ordeal.workloads.run.upgrades;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Chooses the sequences of operations that [KeyScripts] sends to a key after opening it. Each operation is once the last of a path, after
/// those before it in the description. If it fails there, it is tried on a new key, and then after all the others. One that changes
/// something is also sent after itself.
///
/// It learns only from the failures of one run, because a replay must send the same paths. The survey of a search decides from traces
/// which requests prepare another one.
final class RequestPaths {
    private final SerialCheck comparison;

    /// The operations that have not failed at their place in the description.
    private final List<String> operations = new ArrayList<>();

    private final List<String> displaced = new ArrayList<>();
    private final Set<List<String>> failedPaths = new HashSet<>();
    private final Set<String> unrepeatable = new HashSet<>();

    RequestPaths(SerialCheck comparison) {
        this.comparison = comparison;
        comparison.requests().stream()
                .map(SerialCheck.Request::operation)
                .distinct()
                .filter(name -> !comparison.reads().contains(name))
                .forEach(operations::add);
    }

    List<List<String>> listPaths() {
        List<List<String>> paths = new ArrayList<>();
        for (int length = 1; length <= operations.size(); length++) {
            paths.add(List.copyOf(operations.subList(0, length)));
        }
        for (String operation : displaced) {
            Stream.of(List.of(operation), followedBy(operations, operation))
                    .filter(path -> !failedPaths.contains(path))
                    .findFirst()
                    .ifPresent(paths::add);
        }
        Stream<List<String>> repetitions =
                paths.stream()
                        .filter(path ->
                                changes(path.getLast()) && !unrepeatable.contains(path.getLast()))
                        .map(path -> followedBy(path, path.getLast()));
        return Stream.concat(paths.stream(), repetitions).toList();
    }

    private static List<String> followedBy(List<String> path, String operation) {
        return Stream.concat(path.stream(), Stream.of(operation)).toList();
    }

    private boolean changes(String operation) {
        return comparison.requests().stream()
                .anyMatch(request -> request.operation().equals(operation) && !request.reads());
    }

    /// Avoids a path from now on, because its last operation has failed. Returns whether that is new.
    ///
    /// @param sent begins with the operations that open the key
    boolean drop(List<String> sent) {
        List<String> path = sent.stream().dropWhile(comparison.starts()::contains).toList();
        String last = path.getLast();
        if (path.indexOf(last) < path.size() - 1) {
            return unrepeatable.add(last);
        }
        boolean wasInOrder = operations.remove(last);
        if (wasInOrder) {
            displaced.add(last);
        }
        return failedPaths.add(path) || wasInOrder;
    }

    void dropAll() {
        operations.clear();
        displaced.clear();
    }
}
