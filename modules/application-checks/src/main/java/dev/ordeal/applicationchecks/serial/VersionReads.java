package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Reads;
import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The rounds in which the run of an upgrade has read all its keys, as [State]s that can be compared.
final class VersionReads {
    /// The reads that list only some of the keys. They are left out.
    final List<String> truncated;

    final Round onOld;

    /// The first round on the new version, and the one after the wait for late work. They are the same if nothing was missing.
    final Round onNew;

    final Round atEnd;

    /// Whether some key is left out because its reads got HTTP 429.
    boolean wasRateLimited;

    private final VersionHistory run;
    private final SharedTrees trees = new SharedTrees();
    private final StateReader reader;

    VersionReads(VersionHistory run) {
        this.run = run;
        truncated = truncatedReads();
        List<String> ignored = new ArrayList<>(run.ignored());
        ignored.addAll(truncated);
        reader = new StateReader(List.of(), run.keys(), ignored, trees);
        List<VersionBatch> newRounds = run.of(Stage.NEW_READS);
        onOld = new Round(run.of(Stage.OLD_READS).getLast());
        atEnd = new Round(newRounds.getLast());
        onNew =
                run.hasOldObjects() && newRounds.size() > 1
                        ? new Round(newRounds.getFirst())
                        : atEnd;
    }

    /// One read of all keys.
    final class Round {
        private final Map<String, Reads> byKey;
        private final Map<String, State> states = new HashMap<>();

        private Round(VersionBatch round) {
            byKey = readsOf(round);
            byKey.forEach(reader::learnNames);
        }

        boolean isEmpty() {
            return byKey.isEmpty();
        }

        Optional<Reads> reads(String key) {
            return Optional.ofNullable(byKey.get(key));
        }

        Optional<State> state(String key) {
            return reads(key)
                    .map(reads ->
                            states.computeIfAbsent(
                                    key, first -> reader.read(key, reads, Noise.none())));
        }

        /// The states of the references of one version at a place, without those on which a request has failed.
        VersionReferences references(Stage version, int place) {
            return new VersionReferences(
                    run.of(version).stream()
                            .map(batch -> batch.keys().get(place))
                            .filter(run::isUndisturbed)
                            .flatMap(key -> state(key).stream())
                            .toList(),
                    run);
        }
    }

    /// A read that lists the data of all keys may return only the newest. It then no longer grows with each batch.
    private List<String> truncatedReads() {
        List<VersionBatch> newest = run.of(Stage.NEW).reversed();
        return run.batches.getFirst().reads().stream()
                .filter(read -> {
                    long listed = keysListed(newest.getFirst(), read);
                    return listed > 1 && listed <= keysListed(newest.get(1), read);
                })
                .toList();
    }

    private long keysListed(VersionBatch batch, String read) {
        return run.operationsOf(batch).stream()
                .filter(operation -> operation.f().equals(read))
                .mapToLong(operation ->
                        SerialKeys.allIn(operation.result().toString()).stream()
                                .filter(run.keys()::contains)
                                .distinct()
                                .count())
                .max()
                .orElse(0);
    }

    private Map<String, Reads> readsOf(VersionBatch round) {
        Map<String, Reads> byKey = new LinkedHashMap<>();
        for (Operation read : run.operationsOf(round).stream().filter(run::isRead).toList()) {
            Reads reads =
                    byKey.computeIfAbsent(
                            VersionHistory.keyOf(read),
                            key ->
                                    new Reads(
                                            round.fromNanos(),
                                            new TreeMap<>(),
                                            new TreeMap<>(),
                                            new ArrayList<>()));
            reads.operations().add(read);
            reads.statuses().remove(Reads.nameOf(read)); // Of repeated reads, the last one counts.
            if (read.outcome() == Outcome.OK
                    && read.result() instanceof Result.Value(Object value)
                    && value != null) {
                reads.results().put(Reads.nameOf(read), trees.of(value));
            } else {
                reads.statuses().put(Reads.nameOf(read), run.answerTo(read));
            }
        }
        wasRateLimited |=
                byKey.values().removeIf(reads -> reads.statuses().containsValue("HTTP 429"));
        return byKey;
    }
}
