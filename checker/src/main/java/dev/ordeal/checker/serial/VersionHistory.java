package dev.ordeal.checker.serial;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.VersionChange;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.serial.VersionBatch.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The [VersionBatch]es of a history with their operations, and what the parts of the [VersionCheck] have made of them.
final class VersionHistory {
    final History history;
    final List<VersionBatch> batches;
    final List<Evidence> violations = new ArrayList<>();

    /// What could not be compared, and why.
    final Set<String> gaps = new LinkedHashSet<>();

    /// What the application should have shown, but could not be read. It may hide a violation.
    final Set<String> unreadable = new LinkedHashSet<>();

    private final NavigableMap<Long, Operation> byTime = new TreeMap<>();
    private final Map<String, List<Operation>> changesByKey = new HashMap<>();
    private final Map<String, Integer> places = new HashMap<>();
    private final List<Pattern> nodeNames;

    VersionHistory(History history) {
        this.history = history;
        batches = VersionBatch.allIn(history);
        nodeNames =
                VersionChange.allIn(history).stream()
                        .flatMap(change -> change.nodes().stream())
                        .distinct()
                        .map(node ->
                                Pattern.compile(
                                        "(?<!\\p{Alnum})" + Pattern.quote(node) + "(?!\\p{Alnum})"))
                        .toList();
        batches.forEach(
                batch -> batch.keys().forEach(key -> places.put(key, batch.keys().indexOf(key))));
        long endNanos = batches.isEmpty() ? 0 : batches.getLast().toNanos();
        for (Operation operation : history.operations()) {
            if (operation.invokedNanos() < endNanos && SerialKeys.isKey(keyOf(operation))) {
                byTime.put(operation.invokedNanos(), operation);
                if (!isRead(operation)) {
                    changesByKey
                            .computeIfAbsent(keyOf(operation), key -> new ArrayList<>())
                            .add(operation);
                }
            }
        }
    }

    static String keyOf(Operation operation) {
        return SerialKeys.firstKey(String.valueOf(operation.key()));
    }

    Set<String> keys() {
        return places.keySet();
    }

    /// The place of a key in its batch.
    int placeOf(String key) {
        return places.getOrDefault(key, -1);
    }

    boolean isRead(Operation operation) {
        return batches.getFirst().reads().contains(operation.f());
    }

    List<String> ignored() {
        return batches.getFirst().ignored();
    }

    List<VersionBatch> of(Stage... stages) {
        return batches.stream().filter(batch -> List.of(stages).contains(batch.stage())).toList();
    }

    Collection<Operation> operationsOf(VersionBatch batch) {
        return byTime.subMap(batch.fromNanos(), batch.toNanos()).values();
    }

    /// All requests of a key but its reads.
    List<Operation> changesOf(String key) {
        return changesByKey.getOrDefault(key, List.of());
    }

    /// Whether the same requests have succeeded on a key as on the last key of the warm-up at its place, perhaps after failures.
    boolean isComplete(String key) {
        return successesOf(key).equals(successesOf(modelOf(key)));
    }

    /// The same, without any failure.
    boolean isUndisturbed(String key) {
        return isComplete(key) && changesOf(key).size() == changesOf(modelOf(key)).size();
    }

    /// Whether a key is complete, and none of its failed requests can have had an effect.
    boolean hasEachEffectOnce(String key) {
        return isComplete(key)
                && changesOf(key).stream()
                        .allMatch(change ->
                                change.outcome() == Outcome.OK
                                        || change.outcome() == Outcome.FAILED);
    }

    private String modelOf(String key) {
        return of(Stage.WARM_UP).getLast().keys().get(placeOf(key));
    }

    private List<String> successesOf(String key) {
        return changesOf(key).stream()
                .filter(change -> change.outcome() == Outcome.OK)
                .map(Operation::f)
                .toList();
    }

    String answerTo(Operation failed) {
        int status = history.responses(failed.index()).status();
        return status >= 300
                ? "HTTP " + status
                : Objects.requireNonNullElse(failed.error(), "no value");
    }

    /// Such a value may only say which instance did the work.
    boolean namesNode(String value) {
        return nodeNames.stream().anyMatch(name -> name.matcher(value).find());
    }

    /// @param subject the request or the field, which is part of the id of the bug
    void addViolation(String kind, String subject, String sentence, List<Operation> operations) {
        FailureSite site = new FailureSite("", kind, subject, "");
        if (violations.stream().noneMatch(earlier -> site.equals(earlier.site()))) {
            violations.add(
                    new Evidence(
                            kind,
                            sentence,
                            operations.stream().map(Operation::index).toList(),
                            List.of(),
                            List.of(),
                            List.of(),
                            site,
                            null));
        }
    }
}
