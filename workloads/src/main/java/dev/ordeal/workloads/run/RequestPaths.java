package dev.ordeal.workloads.run;

import dev.ordeal.checker.serial.SerialCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Chooses the sequences of operations that [KeyScripts] sends to a key after opening it. Each operation is once the last of a path, after
/// those before it in the description. One that changes something is also sent after itself.
final class RequestPaths {
    private final SerialCheck comparison;
    private final boolean isLegacy;
    private final List<String> operations = new ArrayList<>();
    private final Set<String> unrepeatable = new HashSet<>();

    /// @param isLegacy for the plans up to format 8, which repeat nothing, and end a path with a read only if it is the last operation
    RequestPaths(SerialCheck comparison, boolean isLegacy) {
        this.comparison = comparison;
        this.isLegacy = isLegacy;
        comparison.requests().stream()
                .map(SerialCheck.Request::operation)
                .distinct()
                .filter(name -> !comparison.reads().contains(name))
                .forEach(operations::add);
    }

    List<List<String>> all() {
        List<List<String>> paths = new ArrayList<>();
        List<List<String>> repetitions = new ArrayList<>();
        for (int length = 1; length <= operations.size(); length++) {
            List<String> path = List.copyOf(operations.subList(0, length));
            String last = path.getLast();
            if (!isLegacy || changes(last) || length == operations.size()) {
                paths.add(path);
            }
            if (!isLegacy && changes(last) && !unrepeatable.contains(last)) {
                repetitions.add(Stream.concat(path.stream(), Stream.of(last)).toList());
            }
        }
        paths.addAll(repetitions);
        return paths;
    }

    private boolean changes(String operation) {
        return comparison.requests().stream()
                .anyMatch(request -> request.operation().equals(operation) && !request.reads());
    }

    /// Leaves the last operation of a path out from now on, because it has failed there. Returns whether any path changes.
    boolean drop(List<String> path) {
        String last = path.getLast();
        return path.indexOf(last) < path.size() - 1
                ? unrepeatable.add(last)
                : operations.remove(last);
    }

    void dropAll() {
        operations.clear();
    }
}
