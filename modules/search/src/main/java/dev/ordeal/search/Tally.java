package dev.ordeal.search;

import dev.ordeal.workloads.session.ExitCode;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/// Decides what a series of tries proves. `explore`, `retest`, `nightly`, `run --seeds` and `merge` all use this rule, each with its own
/// [Thresholds], and put the [Conclusion] into their own words.
public final class Tally {
    /// If several hold, the first counts.
    public enum Conclusion {
        /// A bug that is not a known one.
        VIOLATION(ExitCode.VIOLATED),
        /// Too many tries failed, because of Ordeal or its environment.
        BROKEN(ExitCode.FAILED),
        /// A signal ended the series. The end of its budget is no interruption.
        INTERRUPTED(ExitCode.UNDECIDED),
        /// A try [may hide a violation][Try#doubt].
        DOUBT(ExitCode.UNDECIDED),
        TOO_FEW_TRIES(ExitCode.UNDECIDED),
        /// Too few tries got a verdict, or too many got none.
        TOO_FEW_DECIDED(ExitCode.UNDECIDED),
        /// Something that the tries were to exercise happened in none, such as a kind of fault.
        NOT_EXERCISED(ExitCode.UNDECIDED),
        VALID(ExitCode.VALID);

        private final ExitCode exitCode;

        Conclusion(ExitCode exitCode) {
            this.exitCode = exitCode;
        }

        public ExitCode exitCode() {
            return exitCode;
        }
    }

    /// What a series needs to be valid.
    ///
    /// @param minDecided the number of tries that are valid, or violated by a known bug
    /// @param maxFailedPercent empty if a failed try is a doubt, and never makes the series fail
    public record Thresholds(
            long minTries,
            long minDecided,
            int maxUndecidedPercent,
            OptionalInt maxFailedPercent) {}

    private final Map<ExitCode, Long> counts = new EnumMap<>(ExitCode.class);
    private final Set<Conclusion> facts = EnumSet.noneOf(Conclusion.class);

    /// Counts tries. A violated one may show a known bug, so only [Conclusion#VIOLATION] makes the series violated.
    public Tally count(ExitCode result, long tries) {
        counts.merge(result, tries, Long::sum);
        return this;
    }

    /// Adds what the counts do not show.
    public Tally note(Conclusion fact, boolean holds) {
        if (holds) {
            facts.add(fact);
        }
        return this;
    }

    public Conclusion conclusion(Thresholds needed) {
        long tries = counts.values().stream().mapToLong(Long::longValue).sum();
        long failed = count(ExitCode.FAILED);
        long undecided = count(ExitCode.UNDECIDED);
        long decided = count(ExitCode.VALID) + count(ExitCode.VIOLATED);
        Set<Conclusion> all = EnumSet.of(Conclusion.VALID);
        all.addAll(facts);
        if (failed > 0 && needed.maxFailedPercent.isEmpty()) {
            all.add(Conclusion.DOUBT);
        } else if (failed > 0
                && (failed == tries || 100 * failed > needed.maxFailedPercent.getAsInt() * tries)) {
            all.add(Conclusion.BROKEN);
        }
        if (tries < needed.minTries) {
            all.add(Conclusion.TOO_FEW_TRIES);
        }
        if (decided < needed.minDecided || 100 * undecided > needed.maxUndecidedPercent * tries) {
            all.add(Conclusion.TOO_FEW_DECIDED);
        }
        return all.iterator().next();
    }

    private long count(ExitCode result) {
        return counts.getOrDefault(result, 0L);
    }
}
