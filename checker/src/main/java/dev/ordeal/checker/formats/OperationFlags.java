package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.HistoryFormatException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds the operation of requests that say it with flags, such as `{"Write": true}` or `{"IsGet": false, "IsPut": true}`.
final class OperationFlags {
    private static final String NAMES =
            "(is)?(read|get|write|put|set|append|delete|cas|enqueue|dequeue|push|pop|acquire|release|lock|unlock)";

    /// If a file has a flag for only one operation of a pair, a request without any flag is the other one.
    private static final Map<String, String> OPPOSITES =
            Map.of("enqueue", "dequeue", "push", "pop", "acquire", "release", "lock", "unlock");

    /// The operations for which some request of the file has a flag. Go's `omitempty` leaves out one that is false.
    private final Set<String> flagged = new TreeSet<>();

    /// Notes the flags of a request.
    void add(RequestParts request) {
        request.all()
                .forEach((name, value) -> {
                    if (value instanceof Boolean && name.matches(NAMES)) {
                        flagged.add(operationOf(name));
                    }
                });
    }

    private static String operationOf(String flag) {
        return flag.replaceFirst("^is", "");
    }

    /// Reads the flags of a request, and returns its operation; empty if they do not tell.
    Optional<String> takeOperation(RequestParts request) {
        add(request);
        List<String> set =
                flagged.stream()
                        .filter(f -> Boolean.TRUE.equals(request.take("(is)?" + f)))
                        .toList();
        if (set.size() > 1) {
            throw new HistoryFormatException(
                    "has flags for several operations, %s: name the one that counts with --fields NAME=op"
                            .formatted(String.join(" and ", set)));
        }
        return set.stream().findFirst().or(this::findUnflagged);
    }

    private Optional<String> findUnflagged() {
        for (Map.Entry<String, String> pair : OPPOSITES.entrySet()) {
            if (flagged.equals(Set.of(pair.getKey()))) {
                return Optional.of(pair.getValue());
            }
            if (flagged.equals(Set.of(pair.getValue()))) {
                return Optional.of(pair.getKey());
            }
        }
        boolean reads = flagged.contains("read") || flagged.contains("get");
        boolean writes = flagged.stream().anyMatch(f -> f.matches("write|put|set"));
        return reads == writes ? Optional.empty() : Optional.of(reads ? "write" : "read");
    }
}
