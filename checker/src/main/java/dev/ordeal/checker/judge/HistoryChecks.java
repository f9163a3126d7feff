package dev.ordeal.checker.judge;

import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.data.HeldLocks;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.checker.data.LockHolders;
import dev.ordeal.checker.history.History;
import java.io.Serializable;
import java.util.List;

/// Selects the checks of a recorded history: the one that the user has named, and those that come with it.
///
/// @param mayLoseCommits whether the user has said that the system may lose acknowledged commits
/// @param lockCheck the name of the check that says when locks expire
public record HistoryChecks(boolean mayLoseCommits, String lockCheck) implements Serializable {
    public static final HistoryChecks DEFAULT = of(false, LockExpiry.UNSTATED);

    public static HistoryChecks of(boolean mayLoseCommits, LockExpiry lockExpiry) {
        return new HistoryChecks(mayLoseCommits, HeldLocks.name(lockExpiry));
    }

    /// Returns the named check, followed by the others.
    public List<String> select(String check, History history) {
        if (check.equals(LockHolders.NAME)) {
            return List.of(check, lockCheck);
        }
        if (Durability.complements(check) && mayLoseCommits) {
            return List.of(check, Durability.WAIVED);
        }
        return Durability.complements(check) && Durability.canCheck(history)
                ? List.of(check, Durability.NAME)
                : List.of(check);
    }
}
