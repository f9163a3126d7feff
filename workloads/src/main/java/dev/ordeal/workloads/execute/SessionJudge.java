package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.workloads.session.JudgedRun;
import java.time.Duration;

/// Judges the record of a session, and writes its reports. After a cancellation it takes only seconds, so that a large record may be
/// undecided; `ordeal check` judges it again.
record SessionJudge(Session session, Cancellation cancellation) {
    /// The time limits for judging a run that was cancelled.
    private static final Bounds BOUNDS_AFTER_CANCEL =
            Bounds.defaults()
                    .withTime(Duration.ofSeconds(2))
                    .withExplainTime(Duration.ofSeconds(1));

    /// Judges the record. If the check of an upgrade asks for a clean start of the new version, it adds such a run to the record,
    /// and judges again.
    JudgedRun judge() {
        CleanStartRun cleanStart =
                new CleanStartRun(session.plan(), session.directory(), cancellation);
        JudgedRun judged = judgeUntilCancelled();
        if (!cleanStart.isNeededBy(judged.judgement())) {
            return judged;
        }
        session.note(
                "seed %s: comparing it with a clean start of the new version"
                        .formatted(session.plan().spec().seed()));
        session.showProgress("on the new version alone");
        cleanStart.addToRecord();
        return judgeUntilCancelled();
    }

    /// Judges the record, and stops early if the run is cancelled meanwhile. A run that is already cancelled gets short time limits.
    private JudgedRun judgeUntilCancelled() {
        if (cancellation.isCancelled()) {
            return judgeWithin(BOUNDS_AFTER_CANCEL);
        }
        Cancellation.Registration stop = cancellation.onCancel(Thread.currentThread()::interrupt);
        try (stop) {
            return judgeWithin(Bounds.defaults());
        }
    }

    private JudgedRun judgeWithin(Bounds bounds) {
        // A check has its time once to decide, and once more to replay its witness.
        Duration limit = bounds.time().multipliedBy(2).plus(bounds.explainTime());
        String step =
                "checking the history (at most %s s of CPU for each check)"
                        .formatted(limit.toSeconds());
        try (var _ = new ProgressTicker(session, step)) {
            return session.options().output().writesReports()
                    ? JudgedRun.run(session.directory(), null, new Judge(), bounds)
                    : JudgedRun.withoutReports(session.directory(), new Judge(), bounds);
        }
    }
}
