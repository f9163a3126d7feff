package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Reads;
import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.applicationchecks.serial.VersionReferences.Deviation;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Plural;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares what the new version reads for each acknowledged key with [VersionReferences]:
///
/// | the references | show |
/// |---|---|
/// | the keys of each version, as that version reads them | lost data in a field that both versions have |
/// | the same keys, all read by the new version | a write that a new field has missed, as after a backfill |
/// | the keys of the old version and of a [CleanStart] | wrong data on fresh keys after the upgrade |
final class KeptData {
    private final VersionHistory run;
    private final @Nullable CleanStart cleanStart;
    private final VersionFindings findings;
    private final VersionReads reads;
    private final Set<String> compared = new TreeSet<>();

    KeptData(VersionHistory run, @Nullable CleanStart cleanStart, VersionFindings findings) {
        this.run = run;
        this.cleanStart = cleanStart;
        this.findings = findings;
        reads = run.reads();
    }

    /// Returns the fields that were compared.
    Set<String> judge() {
        noteUnusableReads();
        int uncertainKeys = 0;
        for (VersionBatch batch :
                run.withDistinctKeys(Stage.OLD, Stage.STOP, Stage.MIXED, Stage.OLD_OBJECTS)) {
            for (String key : batch.keys()) {
                if (run.hasEachEffectOnce(key)) {
                    compare(batch, key);
                } else {
                    uncertainKeys++;
                }
            }
        }
        if (uncertainKeys > 0 && !reads.atEnd.isEmpty()) {
            findings.gaps.add(
                    "the reads of %s, on which a request had an unknown outcome or never succeeded"
                            .formatted(Plural.plain(uncertainKeys, "key")));
        }
        if (run.hasOldObjects()) {
            VersionBatch fresh = run.of(Stage.NEW).getLast();
            fresh.keys().stream()
                    .filter(run::isUndisturbed)
                    .forEach(key -> compareWithCleanStart(fresh, key));
            new ChangedFields(run, findings).judge();
        }
        return compared;
    }

    private void noteUnusableReads() {
        if (reads.wasRateLimited) {
            findings.unreadable.add("the keys whose reads got HTTP 429: raise the rate limit");
        }
        reads.truncated.forEach(read ->
                findings.gaps.add(
                        read
                                + ", which lists only some of the keys: read the data of {key}, or add  pages"));
        run.of(Stage.OLD, Stage.NEW).stream()
                .flatMap(batch -> batch.keys().stream())
                .filter(key -> !run.isUndisturbed(key))
                .flatMap(key -> run.changesOf(key).stream())
                .filter(change -> change.outcome() != Outcome.OK)
                .forEach(failed ->
                        findings.gaps.add(
                                "the data after %s, which does not always succeed on one version alone"
                                        .formatted(failed.f())));
    }

    private void compare(VersionBatch batch, String key) {
        int place = run.placeOf(key);
        VersionReferences ofNew = reads.atEnd.references(Stage.NEW, place);
        VersionReferences ofBoth = reads.onOld.references(Stage.OLD, place).and(ofNew);
        Optional<Deviation> deviation = deviationAtEnd(key, ofBoth);
        if (deviation.isPresent() && batch.stage() == Stage.OLD_OBJECTS) {
            confirm(batch, key, deviation.get(), ofBoth);
        } else if (deviation.isPresent()) {
            findings.missesData = true;
            findings.addViolation(evidence(batch, key, deviation.get()));
        } else if (run.hasOldObjects() && batch.stage() != Stage.OLD) {
            VersionReferences readByNew = reads.atEnd.references(Stage.OLD, place).and(ofNew);
            deviationAtEnd(key, readByNew)
                    .ifPresent(found -> confirm(batch, key, found, readByNew));
        }
    }

    private Optional<Deviation> deviationAtEnd(String key, VersionReferences references) {
        State state = reads.atEnd.state(key).orElse(null);
        if (state == null || !references.areComplete(2)) {
            return Optional.empty();
        }
        references.comparedPaths().forEach(compared::add);
        return references.deviationOf(state, !run.isUndisturbed(key));
    }

    /// Accuses the upgrade if the same key of the clean start is right.
    private void confirm(
            VersionBatch batch, String key, Deviation deviation, VersionReferences references) {
        boolean isOld = batch.stage() == Stage.OLD_OBJECTS;
        String path = deviation.field().path();
        findings.missesData = true;
        findings.hasUnusualOldObject |= isOld;
        if (cleanStart == null) {
            findings.openQuestions.add(path + " differs " + batch.state());
            return;
        }
        String twin = cleanStart.twinOf(batch, key).orElse("");
        boolean isTwinRight =
                cleanStart
                        .run
                        .reads()
                        .atEnd
                        .state(twin)
                        .filter(state ->
                                references
                                        .deviationIn(
                                                deviation.field(), state, !run.isUndisturbed(key))
                                        .isEmpty())
                        .isPresent();
        if (!isTwinRight) {
            findings.gaps.add(
                    path
                            + ", which also varies on the new version alone, with restarts or with the age of an object");
        } else if (isOld && !cleanStart.isAsOld(twin, key)) {
            findings.doubts.add(
                    path
                            + " differs on objects from before the deployment"
                            + CleanStart.MAY_HAVE_EXPIRED);
        } else {
            findings.addConfirmed(evidence(batch, key, deviation));
        }
    }

    /// The two runs may wait for late work for different times, in which data expires. So a field must already be wrong in the first round.
    private void compareWithCleanStart(VersionBatch batch, String key) {
        int place = run.placeOf(key);
        VersionReferences ofOld = reads.onOld.references(Stage.OLD, place);
        State first = reads.onNew.state(key).orElse(null);
        State last = reads.atEnd.state(key).orElse(null);
        if (first == null || last == null || !ofOld.areComplete(1)) {
            return;
        }
        if (cleanStart == null) {
            ofOld.deviationOf(first, false)
                    .ifPresent(changed ->
                            findings.openQuestions.add(
                                    changed.field().path() + " has changed with the upgrade"));
            return;
        }
        cleanStart
                .placeFor(place)
                .map(own -> ofOld.and(cleanStart.run.reads().onNew.references(Stage.NEW, own)))
                .filter(references -> references.areComplete(2))
                .flatMap(references ->
                        references
                                .deviationOf(first, false)
                                .flatMap(early ->
                                        references.deviationIn(early.field(), last, false)))
                .ifPresent(deviation -> findings.addConfirmed(evidence(batch, key, deviation)));
    }

    private Evidence evidence(VersionBatch batch, String key, Deviation deviation) {
        Reads last = reads.atEnd.reads(key).orElseThrow();
        Field field = deviation.field();
        String status = last.statuses().get(field.read());
        List<Operation> changes = run.changesOf(key);
        return VersionFindings.evidence(
                "data lost in the upgrade",
                status == null ? field.path() : field.read(),
                "%s of %s was acknowledged %s, but on the new version %s"
                        .formatted(
                                changes.getLast().f(),
                                key,
                                run.isUndisturbed(key) ? when(batch) : "after a retry",
                                status == null
                                        ? SerialKeys.renamed(
                                                deviation.problem(), SerialKeys.COMMON_KEY, key)
                                        : field.read() + " gets " + status),
                Stream.concat(changes.stream(), last.operations().stream()).toList());
    }

    private static String when(VersionBatch batch) {
        if (batch.stage() == Stage.OLD) {
            return "by the old version";
        }
        return batch.stage() == Stage.NEW ? "after the upgrade" : batch.state();
    }
}
