package dev.ordeal.checker.serial;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.serial.KeyHistory.Reads;
import dev.ordeal.checker.serial.VersionBatch.Stage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares what the new version reads for each acknowledged key with what each version leaves by itself. A field must have the value on
/// which all references agree, or at least be there if all have it. So a field that only one version has is not compared.
final class KeptData {
    private static final int MAX_QUOTED = 120;

    private final VersionHistory run;
    private final SharedTrees trees = new SharedTrees();
    private final Map<String, Reads> onOld;
    private final Map<String, Reads> atEnd;
    private final StateReader reader;
    private final Set<String> compared = new TreeSet<>();

    KeptData(VersionHistory run) {
        this.run = run;
        onOld = readsOf(run.of(Stage.OLD_READS).getLast());
        atEnd = readsOf(run.of(Stage.NEW_READS).getLast());
        List<String> ignored = new ArrayList<>(run.ignored());
        ignored.addAll(truncatedReads());
        reader = new StateReader(List.of(), run.keys(), ignored, trees);
        onOld.forEach(reader::learnNames);
        atEnd.forEach(reader::learnNames);
    }

    /// Returns the fields that were compared.
    Set<String> judge() {
        Map<Integer, List<State>> references = new HashMap<>();
        int uncertainKeys = 0;
        for (VersionBatch batch : run.of(Stage.OLD, Stage.STOP, Stage.MIXED)) {
            for (String key : batch.keys()) {
                List<State> usual =
                        references.computeIfAbsent(run.placeOf(key), this::referencesAt);
                Reads reads = atEnd.get(key);
                if (!run.hasEachEffectOnce(key)) {
                    uncertainKeys++;
                } else if (reads != null && usual.size() == 2 * VersionCheck.REFERENCES) {
                    compare(batch, key, reads, usual);
                }
            }
        }
        if (uncertainKeys > 0 && !atEnd.isEmpty()) {
            run.gaps.add(
                    "the reads of %s, on which a request had an unknown outcome or never succeeded"
                            .formatted(Plural.plain(uncertainKeys, "key")));
        }
        return compared;
    }

    private List<State> referencesAt(int place) {
        List<State> states = new ArrayList<>();
        for (VersionBatch batch : run.of(Stage.OLD, Stage.NEW)) {
            String key = batch.keys().get(place);
            Reads reads = (batch.stage() == Stage.OLD ? onOld : atEnd).get(key);
            if (reads != null && run.isUndisturbed(key)) {
                states.add(reader.read(key, reads, Noise.none()));
            } else if (!run.isUndisturbed(key)) {
                run.changesOf(key).stream()
                        .filter(change -> change.outcome() != Outcome.OK)
                        .forEach(failed ->
                                run.gaps.add(
                                        "the data after %s, which does not always succeed on one version alone"
                                                .formatted(failed.f())));
            }
        }
        return states;
    }

    private void compare(VersionBatch batch, String key, Reads reads, List<State> references) {
        State state = reader.read(key, reads, Noise.none());
        boolean isRetried = !run.isUndisturbed(key);
        String when = batch.stage() == Stage.OLD ? "by the old version" : batch.state();
        for (Field field :
                references.getFirst().values().keySet().stream()
                        .sorted(Field.OUTER_FIRST)
                        .toList()) {
            Optional<String> wrong =
                    field.aspect() == Field.Aspect.ROWS
                            ? Optional.empty()
                            : whatIsWrong(field, state, references, isRetried);
            if (wrong.isPresent()) {
                String status = reads.statuses().get(field.read());
                List<Operation> changes = run.changesOf(key);
                run.addViolation(
                        "data lost in the upgrade",
                        status == null ? field.path() : field.read(),
                        "%s of %s was acknowledged %s, but on the new version %s"
                                .formatted(
                                        changes.getLast().f(),
                                        key,
                                        isRetried ? "after a retry" : when,
                                        status == null
                                                ? SerialKeys.renamed(
                                                        wrong.get(), SerialKeys.COMMON_KEY, key)
                                                : field.read() + " gets " + status),
                        Stream.concat(changes.stream(), reads.operations().stream()).toList());
                return;
            }
        }
    }

    /// A retry comes minutes late, which may change a value, as when an offer has expired. Its fields only have to be there.
    private Optional<String> whatIsWrong(
            Field field, State state, List<State> references, boolean isRetried) {
        List<String> usual = references.getFirst().at(field);
        if (references.stream().anyMatch(reference -> reference.at(field).isEmpty())) {
            // What a client has written can still be recognized in a field that was renamed.
            List<String> moved =
                    usual.stream()
                            .filter(value ->
                                    SerialKeys.allIn(value).contains(SerialKeys.COMMON_KEY)
                                            && references.stream()
                                                    .allMatch(reference -> has(reference, value)))
                            .toList();
            moved.forEach(value -> compared.add(field.path()));
            return moved.stream()
                    .filter(value -> !has(state, value))
                    .findFirst()
                    .map(value ->
                            "no field has %s, which was in %s"
                                    .formatted(quoted(List.of(value)), field.path()));
        }
        if (field.aspect() != Field.Aspect.STATUS) {
            compared.add(field.path());
        }
        boolean isFixed =
                !isRetried
                        && references.stream()
                                .allMatch(reference -> reference.at(field).equals(usual))
                        && usual.stream().noneMatch(run::namesNode);
        if (isFixed ? state.at(field).equals(usual) : !state.at(field).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s is %s. On each version alone, it is %s"
                        .formatted(
                                field.isStructural()
                                        ? "the "
                                                + field.aspect().name().toLowerCase(Locale.ROOT)
                                                + " of "
                                                + field.path()
                                        : field.path(),
                                state.at(field).isEmpty()
                                        ? absenceOf(field)
                                        : quoted(state.at(field)),
                                isFixed ? quoted(usual) : "not"));
    }

    private static String absenceOf(Field field) {
        if (field.aspect() == Field.Aspect.STATUS) {
            return "a success";
        }
        return field.aspect() == Field.Aspect.LENGTH ? "0" : "missing";
    }

    private static boolean has(State state, String value) {
        return state.values().values().stream().anyMatch(values -> values.contains(value));
    }

    private static String quoted(List<String> values) {
        String text = values.size() == 1 ? values.getFirst() : values.toString();
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "…";
    }

    /// A read that lists the data of all keys may return only the newest. It then no longer grows with each batch.
    private List<String> truncatedReads() {
        List<VersionBatch> newest = run.of(Stage.NEW).reversed();
        List<String> names =
                run.batches.getFirst().reads().stream()
                        .filter(read -> {
                            long listed = keysListed(newest.getFirst(), read);
                            return listed > 1 && listed <= keysListed(newest.get(1), read);
                        })
                        .toList();
        names.forEach(read ->
                run.gaps.add(
                        read
                                + ", which lists only some of the keys: read the data of {key}, or add  pages"));
        return names;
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
        if (byKey.values().removeIf(reads -> reads.statuses().containsValue("HTTP 429"))) {
            run.unreadable.add("the keys whose reads got HTTP 429: raise the rate limit");
        }
        return byKey;
    }
}
