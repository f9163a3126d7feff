package dev.ordeal.workloads.execute;

import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.OldVersion;
import dev.ordeal.workloads.plan.OldVersion.Runs;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;

/// Gives the record of an upgrade the history of the same plan with the new version from the start, if the [VersionCheck] asks for it.
record CleanStartRun(Scenario plan, RunDirectory directory, Cancellation cancellation) {
    /// Whether the record should get that history, and be judged again.
    boolean isNeededBy(Judgement judgement) {
        return !cancellation.isCancelled()
                && judgement.findings().stream()
                        .anyMatch(finding ->
                                finding.isUndecidedBecause(UndecidedReason.NEEDS_CLEAN_START));
    }

    /// A run of one version alone is its own control.
    void addToRecord() {
        OldVersion old = Objects.requireNonNull(plan.spec().upgradeFrom());
        History own = Histories.readWrittenExactly(directory.history());
        History clean =
                old.runs() == Runs.BOTH
                        ? run(old.running(Runs.ONLY_NEW).refusing(VersionCheck.refusedPaths(own)))
                        : own;
        Histories.write(clean, directory.cleanStart(), Formats.JSONL);
        RecordDigests.write(directory);
    }

    private History run(OldVersion alone) {
        Scenario control =
                plan.with(plan.spec().upgradingFrom(alone), plan.plan())
                        .checkingOnly(VersionCheck.NAME);
        try {
            return Executor.of(control, cancellation).run(control).history();
        } catch (ClusterException | RunException e) {
            return Histories.empty(); // The check then says that it did not finish.
        }
    }

    /// Removes the history that an earlier run has left in a directory. Call it before the digests are written.
    static void discardEarlier(RunDirectory directory) {
        try {
            Files.deleteIfExists(directory.cleanStart());
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory.path(), e);
        }
    }
}
