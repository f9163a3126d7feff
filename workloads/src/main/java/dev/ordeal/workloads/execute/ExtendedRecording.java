package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.sufficiency.Sufficiency;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Records a deterministic run. While it has not tested enough, it starts over with a longer plan, so that one plan is still
/// one run. The runs of a search are not extended, because they are judged together.
record ExtendedRecording(Session session, Cancellation cancellation) {
    /// Returns the last run.
    ///
    /// @param recording records and judges the plan that the session has at that time
    JudgedRun record(Supplier<JudgedRun> recording) {
        RunDirectory directory = session.directory();
        RunRules rules = session.plan().rules();
        for (int attempt = 0; ; attempt++) {
            JudgedRun judged = recording.get();
            Scenario scenario = session.plan();
            Judgement judgement = judged.judgement();
            if (session.options().purpose().isOfSearch()
                    || !scenario.plan().requests().mayAddStrikes()
                    || !(judgement.verdict() instanceof Verdict.Undecided)
                    || judgement.wasCutShort()
                    || cancellation.isCancelled()) {
                return judged;
            }
            RunRecord record = JudgedRun.record(directory);
            Optional<Extension> extension =
                    Extension.closing(
                            Sufficiency.of(record).map(Sufficiency::gaps).orElse(List.of()),
                            scenario,
                            attempt);
            if (extension.isEmpty() || !record.history().hasEnded()) {
                return judged;
            }
            session.replan(
                    extension
                            .get()
                            .appendedTo(scenario.withRules(rules.with(scenario.rules().probes()))));
            session.note(
                    "seed %s: too little was tested, so the run starts over with %s s of load"
                            .formatted(
                                    scenario.spec().seed(),
                                    session.plan().spec().time().toSeconds()));
            try {
                Folders.delete(directory.nodes());
            } catch (IOException e) {
                throw RunDirectory.unwritable(directory.nodes(), e);
            }
        }
    }
}
