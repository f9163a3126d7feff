package dev.ordeal.checker.commit;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// How many acknowledged writes the log has.
///
/// @param repeated those of the found ones that are at several indexes
public record WriteCounts(int found, int notFound, int repeated) {
    public static WriteCounts of(ClusterFacts facts) {
        History history = facts.history();
        Committed log = facts.log();
        int[] entries = new int[history.size()];
        // An operation of the user's own is only known to write if the log has one of its kind.
        Set<String> writingKinds = new HashSet<>(List.of("write", "cas"));
        for (int place = 0; place < log.entries().size(); place++) {
            Committed.Command command = log.ofEntry(place);
            if (command != null && command.operation >= 0) {
                entries[command.operation]++;
                writingKinds.add(history.f(command.operation));
            }
        }
        int found = 0;
        int notFound = 0;
        int repeated = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) == Outcome.OK && writingKinds.contains(history.f(i))) {
                found += entries[i] > 0 ? 1 : 0;
                notFound += entries[i] == 0 ? 1 : 0;
                repeated += entries[i] > 1 ? 1 : 0;
            }
        }
        return new WriteCounts(found, notFound, repeated);
    }
}
