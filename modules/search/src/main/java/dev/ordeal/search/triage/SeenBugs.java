package dev.ordeal.search.triage;

import dev.ordeal.checker.Severity;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.triage.migration.BugIdMigration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Goes through the bugs of the violated tries of a search, and decides which are worth a [Triage], so that a frequent bug takes little
/// time.
///
/// A try often has harsher faults than its bug needs. If one such try was shrunk to a milder bug, the next with the same symptom and faults
/// probably is that bug, too. But it may be another that does need these faults, so the 4th, 16th, 64th, … is triaged again.
public final class SeenBugs {
    private static final int BACKOFF = 4;

    /// Triages one bug of a try, reports it, and [adds][#add] the result.
    @FunctionalInterface
    public interface Examiner {
        Novelty examine(BugId suspect) throws InterruptedException;
    }

    public enum Novelty {
        KNOWN,
        /// The violation did not repeat.
        UNCONFIRMED,
        NEW
    }

    private final Map<BugId, Signature> lastBySuspect = new HashMap<>();
    private final Map<BugId, Signature> signatures = new HashMap<>();
    private final Set<BugId> earlier = new HashSet<>();
    private final Map<BugId, Long> tries = new HashMap<>();
    private final Map<BugId, Long> nextTriage = new HashMap<>();

    /// Triages the bugs of each violated check and class of damage up to the first that is new. Its others will show again.
    ///
    /// @param seenAgain takes a bug that looks like an earlier one, and is not triaged
    /// @return the greatest novelty among them
    public Novelty examine(
            List<BugId> suspects, Examiner examiner, BiConsumer<BugId, Signature> seenAgain)
            throws InterruptedException {
        SortedSet<Novelty> results = new TreeSet<>(Set.of(Novelty.KNOWN));
        Set<Map.Entry<String, Severity>> classesWithNewBug = new HashSet<>();
        for (BugId suspect : suspects) {
            if (classesWithNewBug.contains(Map.entry(suspect.check(), suspect.severity()))) {
                continue;
            }
            if (!needsTriage(suspect)) {
                seenAgain.accept(suspect, count(suspect));
                continue;
            }
            Novelty result = examiner.examine(suspect);
            results.add(result);
            if (result == Novelty.NEW) {
                classesWithNewBug.add(Map.entry(suspect.check(), suspect.severity()));
            }
        }
        return results.getLast();
    }

    /// Tells whether a try with this unshrunk id should be triaged. Any thread may ask.
    public synchronized boolean needsTriage(BugId suspect) {
        return !signatures.containsKey(suspect)
                && tries.getOrDefault(suspect, 0L) + 1 >= nextTriage.getOrDefault(suspect, 0L);
    }

    /// Counts a try that needs no triage, and returns the signature of its bug.
    public synchronized Signature count(BugId suspect) {
        tries.merge(suspect, 1L, Long::sum);
        return Objects.requireNonNull(signatures.getOrDefault(suspect, lastBySuspect.get(suspect)));
    }

    /// Remembers the result of a triage.
    public synchronized void add(BugId suspect, BugId shrunk, Signature signature) {
        lastBySuspect.put(suspect, signature);
        // One that is not shrunk was matched by the faults of its plan, which the next may lack.
        if (shrunk.needs().isKnown() || signature.equals(shrunk.toSignature())) {
            signatures.put(shrunk, signature);
        }
        nextTriage.put(suspect, BACKOFF * tries.merge(suspect, 1L, Long::sum));
    }

    /// Remembers a bug that the search had found before it was resumed.
    public void addEarlier(Signature signature) {
        add(BugId.of(signature), BugId.of(signature), signature);
        earlier.add(BugId.of(signature));
    }

    /// The signature of a bug that this search has already triaged.
    public Optional<Signature> match(Violation found) {
        return Stream.concat(
                        found.possibleBugs().stream(),
                        BugIdMigration.findAliases(found).filter(earlier::contains))
                .map(signatures::get)
                .filter(Objects::nonNull)
                .findFirst();
    }
}
