package dev.ordeal.workloads.triage;

import dev.ordeal.results.night.Signature;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Decides which violated tries of a search are worth a [Triage], so that a frequent bug takes little time.
///
/// A try often has harsher faults than its bug needs. If one such try was shrunk to a milder bug, the next with the same symptom and faults
/// probably is that bug, too. But it may be another that does need these faults, so the 4th, 16th, 64th, … is triaged again.
public final class SeenBugs {
    private static final int BACKOFF = 4;

    private final Map<BugId, BugId> shrunkBySuspect = new HashMap<>();
    private final Map<BugId, Signature> signatures = new HashMap<>();
    private final Map<BugId, Long> tries = new HashMap<>();
    private final Map<BugId, Long> nextTriage = new HashMap<>();

    /// Tells whether a try with this unshrunk id should be triaged.
    public boolean needsTriage(BugId suspect) {
        return !signatures.containsKey(suspect)
                && tries.getOrDefault(suspect, 0L) + 1 >= nextTriage.getOrDefault(suspect, 0L);
    }

    /// Counts a try that needs no triage, and returns the signature of its bug.
    public Signature count(BugId suspect) {
        tries.merge(suspect, 1L, Long::sum);
        return Objects.requireNonNull(
                signatures.get(
                        signatures.containsKey(suspect) ? suspect : shrunkBySuspect.get(suspect)));
    }

    /// Remembers the result of a triage.
    public void add(BugId suspect, BugId shrunk, Signature signature) {
        shrunkBySuspect.put(suspect, shrunk);
        signatures.put(shrunk, signature);
        nextTriage.put(suspect, BACKOFF * tries.merge(suspect, 1L, Long::sum));
    }

    /// The signature of a bug that this search has already triaged.
    public Optional<Signature> match(Violation found) {
        return Optional.ofNullable(signatures.get(found.bug()));
    }
}
