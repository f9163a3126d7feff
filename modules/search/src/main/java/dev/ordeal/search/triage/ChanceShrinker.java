package dev.ordeal.search.triage;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Shrinks a scenario whose runs repeat only by chance, as those on real nodes do. Each try takes seconds, so it takes large steps only: a
/// shorter time, and fewer strikes, keys and clients. A smaller scenario is taken if one of several tries shows the violation.
///
/// A try without the violation proves nothing, so the result need not be the smallest. At the end the result is tried several times more,
/// and only these tries are counted for it: the try that chose it would flatter it.
public final class ChanceShrinker {
    /// The tries of the given scenario before the search gives up, and those of the result.
    public static final int TRIES = 5;

    /// Carries out scenarios, one after the other.
    interface Tries {
        /// Carries out a scenario once, and tells whether the run has the violation.
        boolean shows(Scenario scenario);

        /// Whether there is time for so many more tries.
        boolean hasTimeFor(int tries);
    }

    /// What the search has found.
    ///
    /// @param scenario the smallest that has shown the violation; the given one if none has
    /// @param runs all tries
    /// @param repeats the tries of the result at the end
    /// @param shown those of the repeats that showed the violation
    /// @param finished whether every step was tried; otherwise a bound ended the search
    public record Result(Scenario scenario, int runs, int repeats, int shown, boolean finished) {}

    private final Tries tries;
    private final int maxRuns;
    private final Set<Scenario> tried = new HashSet<>();
    private Scenario best;
    private int runs;
    private int triesOfEach;
    private boolean finished = true;

    private ChanceShrinker(Scenario scenario, Tries tries, int maxRuns) {
        this.best = scenario;
        this.tries = tries;
        this.maxRuns = maxRuns;
    }

    /// Blocks until the search ends.
    static Result shrink(Scenario scenario, Tries tries, int maxRuns) {
        return new ChanceShrinker(scenario, tries, maxRuns).shrink();
    }

    private Result shrink() {
        if (!showsWithin(best, TRIES, 0)) {
            return new Result(best, runs, 0, 0, finished);
        }
        // A violation that was slow to come needs more patience.
        triesOfEach = Math.min(TRIES, runs + 1);
        shorten();
        leaveOut(best.strikes(), Scenario::withStrikes);
        endAfterLastStrike();
        leaveOut(keys(best), ChanceShrinker::withKeys);
        fewerClients();
        int repeats = 0;
        int shown = 0;
        for (; repeats < TRIES && hasRoomFor(1); repeats++) {
            runs++;
            shown += tries.shows(best) ? 1 : 0;
        }
        return new Result(best, runs, repeats, shown, finished);
    }

    private boolean hasRoomFor(int more) {
        return runs + more <= maxRuns && tries.hasTimeFor(more);
    }

    /// @param reserved so many tries must be possible afterwards
    private boolean showsWithin(Scenario scenario, int most, int reserved) {
        for (int i = 0; i < most; i++) {
            if (!hasRoomFor(1 + reserved)) {
                finished = false;
                return false;
            }
            runs++;
            if (tries.shows(scenario)) {
                return true;
            }
        }
        return false;
    }

    /// The first of these scenarios that shows the violation becomes the best one.
    private OptionalInt take(List<Scenario> scenarios) {
        tried.add(best);
        for (int i = 0; i < scenarios.size(); i++) {
            Scenario scenario = scenarios.get(i);
            if (tried.add(scenario) && showsWithin(scenario, triesOfEach, TRIES)) {
                best = scenario;
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    private <T> void leaveOut(List<T> elements, BiFunction<Scenario, List<T>, Scenario> keeping) {
        Scenario whole = best;
        DeltaDebugging.<T>minimize(
                elements,
                lists -> take(lists.stream().map(kept -> keeping.apply(whole, kept)).toList()));
    }

    /// First, because it makes all later tries cheaper.
    private void shorten() {
        long nanos = best.spec().time().toNanos();
        takeShorter(LongStream.of(nanos / 4, nanos / 2));
    }

    private void endAfterLastStrike() {
        long end = best.strikes().stream().mapToLong(Strike::endNanos).max().orElse(0);
        takeShorter(LongStream.of(end + 1_000 * MILLI));
    }

    private void takeShorter(LongStream ends) {
        Predicate<Scenario> isShorter =
                scenario -> scenario.spec().time().compareTo(best.spec().time()) < 0;
        take(
                ends.map(nanos -> Math.max(1_000, nanos / MILLI) * MILLI)
                        .mapToObj(best::until)
                        .filter(isShorter)
                        .toList());
    }

    private void fewerClients() {
        int nodes = best.spec().nodes();
        take(
                IntStream.of(1, nodes, 2 * nodes)
                        .filter(clients -> clients < best.spec().clients())
                        .mapToObj(best::withClients)
                        .toList());
    }

    /// The keys that the load of a scenario uses.
    public static List<String> keys(Scenario scenario) {
        Stream<Operation> operations = scenario.plan().arrivals().stream().map(Arrival::operation);
        return operations.map(ChanceShrinker::key).distinct().toList();
    }

    private static Scenario withKeys(Scenario scenario, List<String> keys) {
        Set<String> kept = Set.copyOf(keys);
        return scenario.withArrivals(
                scenario.plan().arrivals().stream()
                        .filter(arrival -> kept.contains(key(arrival.operation()))));
    }

    private static String key(Operation operation) {
        return String.valueOf(operation.key());
    }
}
