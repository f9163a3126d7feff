package dev.ordeal.checker.lag;

import java.util.List;
import java.util.Set;

/// The acknowledged commits of a history, and what its reads show of them. Keys are ids of the history's values, and commits and
/// reads are the numbers of their operations.
public interface Commits {
    /// The acknowledged commits that have changed something.
    long count();

    /// The keys that these have changed.
    Set<Integer> changedKeys();

    /// The keys that an operation reads, whether or not it got an answer.
    List<Integer> findKeysReadBy(int operation);

    /// Finds the commits that were acknowledged before an answered read began, and that it neither shows nor can have found
    /// overwritten. They are in ascending order.
    List<Integer> findMissing(int read, int key);

    /// What such a commit did, as in `appended 5 to key 9`.
    String describeChange(int commit, int key);

    /// What an answered read found, as in `[4 6]`.
    String describeAnswer(int read, int key);
}
