package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The [VersionBatch]es of a history with their operations.
final class VersionHistory {
    final History history;
    final List<VersionBatch> batches;

    /// The same in all batches for the same request from the same client.
    record Slot(int place, String request, @Nullable String node) {
        Slot at(int otherPlace) {
            return new Slot(otherPlace, request, node);
        }
    }

    private final NavigableMap<Long, Operation> byTime = new TreeMap<>();
    private final Map<String, List<Operation>> changesByKey = new HashMap<>();
    private final Map<String, Integer> places = new HashMap<>();
    private final List<String> nodeNames;
    private @Nullable VersionReads reads;

    VersionHistory(History history) {
        this.history = history;
        batches = VersionBatch.allIn(history);
        nodeNames =
                VersionChange.allIn(history).stream()
                        .flatMap(change -> change.nodes().stream())
                        .distinct()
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

    /// The same without the repetitions of a batch.
    List<VersionBatch> withDistinctKeys(Stage... stages) {
        Set<List<String>> seen = new HashSet<>();
        return of(stages).stream()
                .filter(batch -> batch.keys().isEmpty() || seen.add(batch.keys()))
                .toList();
    }

    /// A batch and its repetitions.
    List<VersionBatch> attemptsOf(VersionBatch first) {
        return of(first.stage()).stream()
                .filter(batch -> batch.keys().equals(first.keys()))
                .toList();
    }

    /// Whether the run has also used objects that it created before the deployment.
    boolean hasOldObjects() {
        return !of(Stage.OLD_OBJECTS).isEmpty();
    }

    /// The history must have a round of reads on each version.
    VersionReads reads() {
        if (reads == null) {
            reads = new VersionReads(this);
        }
        return reads;
    }

    /// The number of keys in a batch after the warm-up.
    int places() {
        return of(Stage.OLD).getFirst().keys().size();
    }

    /// The requests of the keys at a place, with their nodes. Unlike the place, it is the same in another run.
    List<String> scriptAt(int place) {
        return changesOf(of(Stage.WARM_UP).getLast().keys().get(place)).stream()
                .map(request -> request.f() + " at " + request.node())
                .toList();
    }

    /// The time from the first request of a key to the first attempt of its last one.
    long ageNanos(String key) {
        List<Operation> changes = changesOf(key);
        int last = Math.min(changes.size(), changesOf(modelOf(key)).size()) - 1;
        return last < 0 ? 0 : changes.get(last).invokedNanos() - changes.getFirst().invokedNanos();
    }

    Slot slotOf(Operation request) {
        return new Slot(placeOf(keyOf(request)), request.f(), request.node());
    }

    /// The requests that succeeded in all references of a version.
    Set<Slot> workingOn(Stage version) {
        Map<Slot, Integer> successes = new HashMap<>();
        Set<Slot> failed = new HashSet<>();
        for (VersionBatch batch : of(version)) {
            for (Operation request : operationsOf(batch)) {
                if (request.outcome() == Outcome.OK) {
                    successes.merge(slotOf(request), 1, Integer::sum);
                } else {
                    failed.add(slotOf(request));
                }
            }
        }
        successes
                .entrySet()
                .removeIf(slot ->
                        slot.getValue() < VersionCheck.REFERENCES
                                || failed.contains(slot.getKey()));
        return new HashSet<>(successes.keySet());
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

    int statusOf(Operation request) {
        return history.responses(request.index()).status();
    }

    String answerTo(Operation failed) {
        int status = statusOf(failed);
        return status >= 300
                ? "HTTP " + status
                : Objects.requireNonNullElse(failed.error(), "no value");
    }

    /// Such a value may only say which instance did the work.
    boolean namesNode(String value) {
        return nodeNames.stream().anyMatch(name -> Words.contains(value, name));
    }
}
