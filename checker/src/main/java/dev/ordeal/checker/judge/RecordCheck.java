package dev.ordeal.checker.judge;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.data.QueueDelivery;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.ClusterFailed;
import dev.ordeal.checker.nodes.NodeChecks;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.progress.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Limits the findings about a truncated or damaged record. A violation that the remaining record proves is kept; everything else
/// is undecided, with the reason.
///
/// @param cut whether the record ends before the run did
/// @param failure the reason for the early end of the run
public record RecordCheck(RecordState state, boolean cut, Optional<String> failure) {
    public static final String NAME = "record";

    /// Rules about something that no node recorded.
    private static final Set<String> NEED_ALL_NODES =
            Set.of(CommitRules.ACKNOWLEDGED, CommitRules.STORED, ElectionRules.MAJORITY);

    public static RecordCheck of(RunRecord record) {
        History history = record.history();
        return new RecordCheck(
                record.state(),
                record.state().hasEnd() && !history.hasEnded(),
                history.nemesis(ClusterFailed.class).map(ClusterFailed::sentence).findFirst());
    }

    public boolean isWhole() {
        return !cut && !state.isDamaged();
    }

    /// Whether a check belongs to the verdict. Progress needs the end of the history.
    public boolean applies(String check) {
        return !cut || !List.of(Progress.NAME, OperationProgress.NAME).contains(check);
    }

    public Finding finding() {
        List<String> sentences = new ArrayList<>();
        if (cut) {
            sentences.add(
                    failure.map(why -> why + ", and the run ended early")
                                    .orElse("the record was cut before the end of the run")
                            + ", so progress and the final reads were not checked");
        }
        sentences.addAll(state.run());
        sentences.addAll(state.history());
        sentences.addAll(state.nodes());
        String all = String.join("; ", sentences);
        return new Finding(NAME, new Verdict.Undecided(all), Map.of("cut", cut));
    }

    /// The finding, as far as the record supports it.
    public Finding limited(Finding finding) {
        String check = finding.check();
        boolean election = check.equals(NodeChecks.ELECTION);
        if (!state.history().isEmpty() && !election) {
            return undecided(finding, String.join("; ", state.history()));
        }
        if (cut && finding.rules().equals(QueueDelivery.ONLY_LOST)) {
            return undecided(finding, "a later dequeue may have got it");
        }
        if (!check.equals(NodeChecks.COMMIT) && !election) {
            return finding;
        }
        if (finding.isViolated()) {
            List<String> rules = finding.rules().stream().map(Rule::name).toList();
            boolean needsAll = !rules.isEmpty() && NEED_ALL_NODES.containsAll(rules);
            return needsAll && (cut || !state.nodes().isEmpty())
                    ? undecided(finding, "not every node's record is whole")
                    : finding;
        }
        String damages = String.join("; ", state.nodes());
        return damages.isEmpty() ? finding : undecided(finding, damages);
    }

    private static Finding undecided(Finding finding, String why) {
        return switch (finding.verdict()) {
            case Verdict.Undecided ignored -> finding;
            case Verdict.Valid ignored ->
                    finding.with(new Verdict.Undecided("not decided: " + why));
            case Verdict.Violated(String sentence, var evidence) -> {
                String left = "; what is left would be a violation: " + sentence;
                yield finding.with(new Verdict.Undecided("not decided: " + why + left, evidence));
            }
        };
    }
}
