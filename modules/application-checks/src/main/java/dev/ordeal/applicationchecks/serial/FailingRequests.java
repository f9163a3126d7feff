package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.applicationchecks.serial.VersionHistory.Slot;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the requests that keep failing on what the old version has left: on its objects, or on fresh keys after the upgrade, as with
/// a cached value in the old format. The new version may also refuse them on purpose, so only a [CleanStart] confirms a failure.
final class FailingRequests {
    private static final int MIN_FAILURES = 3;

    private final VersionHistory run;
    private final @Nullable CleanStart cleanStart;
    private final VersionFindings findings;
    private final Set<Slot> workingOnOld;

    /// The requests that fail on all keys, and so also on old objects.
    private final Set<String> failingEverywhere = new HashSet<>();

    FailingRequests(VersionHistory run, @Nullable CleanStart cleanStart, VersionFindings findings) {
        this.run = run;
        this.cleanStart = cleanStart;
        this.findings = findings;
        workingOnOld = run.workingOn(Stage.OLD);
    }

    /// Whether the last batch of the history has a failure that the old version does not have.
    boolean lastBatchFails() {
        return !failuresIn(run.batches.subList(run.batches.size() - 1, run.batches.size()))
                .isEmpty();
    }

    /// Returns whether any request worked on objects from before the deployment.
    boolean judge() {
        failuresIn(run.of(Stage.NEW)).forEach(this::judgeOnFreshKeys);
        boolean hasAnyWorked = false;
        for (VersionBatch first : run.withDistinctKeys(Stage.OLD_OBJECTS)) {
            List<VersionBatch> attempts = run.attemptsOf(first);
            Set<Slot> failingAtLast = failuresIn(List.of(attempts.getLast())).keySet();
            failuresIn(attempts)
                    .forEach((slot, failed) -> {
                        if (failingAtLast.contains(slot)) {
                            judgeOnOldObject(first, slot, failed);
                        }
                    });
            hasAnyWorked |=
                    run.operationsOf(attempts.getLast()).stream()
                            .anyMatch(request -> request.outcome() == Outcome.OK);
        }
        return hasAnyWorked;
    }

    /// A rate limit is no failure.
    private Map<Slot, List<Operation>> failuresIn(List<VersionBatch> batches) {
        return batches.stream()
                .flatMap(batch -> run.operationsOf(batch).stream())
                .filter(request ->
                        request.outcome() != Outcome.OK
                                && run.statusOf(request) != 429
                                && workingOnOld.contains(run.slotOf(request)))
                .collect(
                        Collectors.groupingBy(
                                run::slotOf, LinkedHashMap::new, Collectors.toList()));
    }

    private void judgeOnFreshKeys(Slot slot, List<Operation> failed) {
        if (failed.stream().map(VersionHistory::keyOf).distinct().count()
                < VersionCheck.REFERENCES) {
            return;
        }
        String answer = run.answerTo(failed.getLast());
        if (cleanStart == null) {
            findings.openQuestions.add(
                    "%s gets %s after the upgrade".formatted(slot.request(), answer));
        } else if (cleanStart
                .placeFor(slot.place())
                .map(slot::at)
                .filter(cleanStart.run.workingOn(Stage.NEW)::contains)
                .isPresent()) {
            failingEverywhere.add(slot.request());
            findings.addConfirmed(
                    VersionFindings.evidence(
                            "request fails after the upgrade",
                            slot.request(),
                            "%s works on the old version and on a clean start of the new one, but fails after the upgrade, also on fresh keys: %s"
                                    .formatted(slot.request(), answer),
                            failed.subList(0, MIN_FAILURES)));
        }
    }

    private void judgeOnOldObject(VersionBatch batch, Slot slot, List<Operation> failed) {
        findings.hasUnusualOldObject = true;
        String answer = run.answerTo(failed.getLast());
        String subject = slot.request() + " on objects from before the deployment";
        if (failingEverywhere.contains(slot.request())) {
            return;
        }
        if (failed.size() < MIN_FAILURES || mayHaveBlockedItself(failed)) {
            findings.gaps.add(
                    "%s, where its attempts failed in different ways (%s)"
                            .formatted(subject, answer));
            return;
        }
        if (cleanStart == null) {
            findings.openQuestions.add("%s gets %s".formatted(subject, answer));
            return;
        }
        String key = batch.keys().get(slot.place());
        Optional<String> twin =
                cleanStart
                        .twinOf(batch, key)
                        .filter(other -> hasWorked(cleanStart.run, slot, other));
        if (twin.isEmpty()) {
            findings.gaps.add(
                    "%s, where it also fails on the new version alone (%s)"
                            .formatted(subject, answer));
        } else if (run.statusOf(failed.getLast()) < 500 && !cleanStart.isAsOld(twin.get(), key)) {
            findings.doubts.add(subject + " gets " + answer + CleanStart.MAY_HAVE_EXPIRED);
        } else {
            findings.addConfirmed(evidence(batch, key, failed));
        }
    }

    /// An attempt without an answer may have taken effect, so that the later ones are rightly refused.
    private boolean mayHaveBlockedItself(List<Operation> failed) {
        String last = run.answerTo(failed.getLast());
        return !run.isRead(failed.getLast())
                && failed.stream()
                        .anyMatch(attempt ->
                                attempt.outcome() != Outcome.FAILED
                                        && !run.answerTo(attempt).equals(last));
    }

    private static boolean hasWorked(VersionHistory control, Slot slot, String twin) {
        Slot own = slot.at(control.placeOf(twin));
        List<Operation> requests =
                control.of(Stage.OLD_OBJECTS).stream()
                        .filter(batch -> batch.keys().contains(twin))
                        .flatMap(batch -> control.operationsOf(batch).stream())
                        .filter(request -> control.slotOf(request).equals(own))
                        .toList();
        return !requests.isEmpty() && requests.getLast().outcome() == Outcome.OK;
    }

    private Evidence evidence(VersionBatch batch, String key, List<Operation> failed) {
        String request = failed.getLast().f();
        List<Operation> shown = new ArrayList<>(run.changesOf(key));
        shown.removeIf(change -> change.invokedNanos() >= failed.getFirst().invokedNanos());
        shown.addAll(failed.subList(0, MIN_FAILURES));
        return VersionFindings.evidence(
                "request fails on old objects",
                request,
                "%s works on each version alone, but fails on objects from before the deployment, %s: %s, in all %s attempts"
                        .formatted(
                                request,
                                batch.state(),
                                run.answerTo(failed.getLast()),
                                failed.size()),
                shown);
    }
}
