package dev.ordeal.results.report.advice;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.results.record.EncryptedLinks;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.List;

/// Collects the remarks on the record of a run, and on the first violation if that was seen while it ran.
public final class RunNotes {
    private RunNotes() {}

    public static List<String> of(RunData run, Judgement judgement) {
        History history = run.history();
        List<NodeStreams> nodes = run.nodes();
        RunFacts facts = run.facts().orElse(null);
        List<String> notes = new ArrayList<>(history.notes());
        nodes.forEach(node -> node.notes().forEach(note -> notes.add(node.node() + ": " + note)));
        run.directory().map(EncryptedLinks::notes).ifPresent(notes::addAll);
        // A system that records its own log is not one whose reads and claim the user describes.
        if (facts != null && nodes.isEmpty()) {
            EmptyReads.describeIfAllAreEmpty(history, judgement)
                    .or(() -> ClaimAdvice.of(facts.workload(), history, judgement))
                    .ifPresent(notes::add);
        }
        // The simulated systems are ours, and their keys never expire.
        if (facts != null && !facts.cluster().equals("sim")) {
            RetiredKeyAdvice.of(history, judgement).ifPresent(notes::add);
        }
        boolean early = true;
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.PhaseEntered entered) {
                early = entered.phase() == RunPhase.LOAD;
            } else if (event instanceof NemesisEvent.ViolationSeen seen
                    && seen.operation() < history.size()) {
                notes.add(describeFirstViolation(history, seen, early));
                break;
            }
        }
        return notes;
    }

    private static String describeFirstViolation(
            History history, NemesisEvent.ViolationSeen seen, boolean early) {
        String what = Descriptions.what(history.operation(seen.operation()));
        return (early
                        ? "The run stopped at the first violation, seen at %s, after operation #%s (%s)"
                        : "The first violation was seen at %s, after operation #%s (%s); the load was over by then")
                .formatted(Descriptions.at(seen.timeNanos()), seen.operation(), what);
    }
}
