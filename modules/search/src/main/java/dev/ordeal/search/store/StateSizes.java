package dev.ordeal.search.store;

import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Finds out how long the values and how many the keys of a store can be, and draws sizes up to that. Each size first gets a short *trial*
/// without faults. Nobody has claimed that the store or its client takes it, so a refusal only rules its size out.
final class StateSizes {

    private static final int MANY_KEYS = 300;

    /// It leaves room for the further keys of a try.
    private static final int MAX_DRAWN_KEYS = MANY_KEYS * 9 / 10;

    /// The bytes that all operations of a try may carry together.
    private static final long MAX_BYTES_OF_TRY = 16_000_000;

    /// @param valueBytes 0: short values
    /// @param keys 0: a few
    record Trial(int valueBytes, int keys) {

        String words() {
            return keys > 0
                    ? keys + " keys"
                    : String.format(Locale.ROOT, "values of %,d bytes", valueBytes);
        }
    }

    /// By the number of their try. They come after the first brief tries, which find the shallow bugs.
    private static final Map<Integer, Trial> TRIALS =
            Map.of(
                    13, new Trial(100, 0),
                    15, new Trial(0, MANY_KEYS),
                    19, new Trial(2_000, 0),
                    21, new Trial(32_000, 0));

    private final Space space;
    private final Swarm swarm;
    private final boolean takesPadding;
    private final List<Integer> valueSizes = new ArrayList<>();
    private final List<Trial> accepted = new ArrayList<>();
    private final List<Trial> refused = new ArrayList<>();
    private boolean takesManyKeys;

    StateSizes(Space space, Swarm swarm) {
        this.space = space;
        this.swarm = swarm;
        this.takesPadding =
                space.base().workload().hasOpaqueValues()
                        && !(space.system() instanceof NodeEvidence);
    }

    /// Returns the trial that a try is; empty for other tries.
    Optional<Trial> findTrial(int index) {
        return Optional.ofNullable(TRIALS.get(index)).filter(this::isNeeded);
    }

    private boolean isNeeded(Trial trial) {
        if (space.base().upgradeFrom() != null || space.base().workload().own().isPresent()) {
            return false;
        }
        return trial.keys > 0
                ? !space.fixed().contains(Space.Part.KEYS)
                : takesPadding
                        && (trial.valueBytes <= 100
                                || space.base().workload().dataShape().hasBoundedReads());
    }

    /// A trial of keys writes most of them, at a rate that heavy systems still follow.
    Candidate plan(Trial trial, int nodes) {
        Candidate calm =
                trial.keys > 0
                        ? swarm.calm(
                                space.base().nodes(), 5 * Window.SECOND, trial.keys, trial.keys)
                        : swarm.calm(nodes, 2 * Window.SECOND);
        return new Candidate(withValueSize(calm.whole(), trial.valueBytes), calm.endNanos());
    }

    /// Takes the result of a trial at once, for the summary.
    void count(Trial trial, Observation seen) {
        (seen.result() == ExitCode.VALID ? accepted : refused).add(trial);
    }

    /// Whether an earlier trial of the same sort, of values or of keys, has failed.
    boolean hasRefusedLike(Trial trial) {
        return trial.valueBytes > 0 && refused.stream().anyMatch(it -> it.valueBytes > 0);
    }

    /// Names the longest values and the number of keys that were accepted.
    List<String> describeAccepted() {
        return describe(accepted.reversed());
    }

    /// Names the shortest values and the number of keys that were refused.
    List<String> describeRefused() {
        return describe(refused);
    }

    private static List<String> describe(List<Trial> trials) {
        return Stream.concat(
                        trials.stream().filter(trial -> trial.valueBytes > 0).limit(1),
                        trials.stream().filter(trial -> trial.keys > 0))
                .map(Trial::words)
                .toList();
    }

    /// Takes a valid trial of the generation that is over.
    void learnValid(Trial trial) {
        takesManyKeys |= trial.keys > 0;
        if (trial.valueBytes > 0) {
            valueSizes.add(trial.valueBytes);
        }
    }

    /// Draws a large number of keys with this probability, if the store takes them.
    OptionalInt drawKeys(int percent, Rng rng) {
        return takesManyKeys && rng.percent(percent)
                ? OptionalInt.of((int) rng.logBetween(20, MAX_DRAWN_KEYS))
                : OptionalInt.empty();
    }

    /// Gives a plan long values with this probability, if the store takes them.
    Scenario withDrawnValueSize(Scenario plan, int percent, Rng rng) {
        long operations = plan.plan().arrivals().size();
        List<Integer> affordable =
                valueSizes.stream()
                        .filter(bytes -> operations <= computeMaxOperations(bytes))
                        .toList();
        return !affordable.isEmpty() && rng.percent(percent)
                ? withValueSize(plan, rng.oneOf(affordable))
                : plan;
    }

    /// The number of operations with such values that a try can afford.
    private static long computeMaxOperations(int valueBytes) {
        return MAX_BYTES_OF_TRY / Math.max(1, valueBytes);
    }

    private static Scenario withValueSize(Scenario plan, int bytes) {
        return plan.withRules(plan.rules().withValueBytes(bytes));
    }
}
