package dev.ordeal.search.planning;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;

/// Plans the tries of a search, generation by generation. A plan depends only on the seed and on what earlier generations have shown.
/// Stores and applications have a planner each, and the default methods are those that only one of them needs.
public interface TryPlanner {
    /// The most tries of one generation. They can run at once.
    int MAX_GENERATION = 64;

    /// Decides what the tries of the generation that begins with `first` do, and returns the index after them.
    int assignGeneration(int first);

    /// Plans a try that has been assigned.
    Scenario plan(int index);

    /// Draws the plan of a try as the corpus keeps it: with room for a longer load, and without the rules of the search.
    Candidate draw(int index);

    /// Whether later tries can repeat the beginning of this one, and go on differently.
    boolean canContinue(int index);

    boolean isSurvey(int index);

    /// Plans the first survey, also if an earlier search has made it.
    Scenario planFirstSurvey();

    /// Reduces an observation to what the search keeps of it.
    Observation trim(int index, Observation seen);

    /// Takes a try as soon as it is over. That changes no plan of its generation.
    void count(int index, Observation seen, long syscalls);

    /// Takes a try of the generation that is over.
    void learn(int index, Observation seen);

    /// Counts the experiments of a violated try from which the search learns nothing else.
    void countViolation(int index, Observation seen);

    /// Completes the bounds that all tries have in common.
    SearchBounds describeBounds(BoundsTally tally);

    /// How long the surveys have seen a failover take; 0 if they saw none.
    long failoverNanos();

    /// The numbers of nodes with which the system has run.
    List<Integer> workingNodeCounts();

    /// The numbers of nodes that shrinking may try.
    default List<Integer> possibleNodeCounts() {
        return List.of();
    }

    /// Takes a try that was cut short or came out of order.
    default void noteUnlearned(Observation seen) {}

    /// Is told, before a violated try is counted, that it has shown no new bug.
    default void noteKnownBug(int index) {}

    /// Lists the mistakes without whose opportunity the search is not valid.
    default List<Mistake> listRequiredMistakes() {
        return List.of();
    }

    /// Lists the surveys that a later search of the same programs need not repeat.
    default List<StoreSurvey.Finished> listReusableSurveys() {
        return List.of();
    }

    /// Whether no earlier try has shown that the system runs at all.
    default boolean isFirstRun(int index) {
        return index == 0;
    }

    /// Whether a try has a number of nodes that the user has not asked for, so that the system may fail to start with it.
    default boolean testsNodeCount(int index) {
        return false;
    }

    /// Whether a try has a size of data that the system may refuse.
    default boolean testsDataSize(int index) {
        return false;
    }

    /// Names the size of data that a try tests, unless a smaller one of its sort has been refused already.
    default Optional<String> describeUnrefusedSize(int index) {
        return Optional.empty();
    }

    /// Whether this bug only shows that the nodes keep nothing on disk, so that the search should go on without restarts.
    default boolean isLossOfMemory(Signature bug) {
        return false;
    }

    /// Takes a bug that the search has found. Returns whether that has changed the plans of this generation.
    default boolean learnFinding(Signature bug) {
        return false;
    }

    /// Returns the serial check; empty unless it is on.
    default Optional<SerialSearch> serial() {
        return Optional.empty();
    }

    /// Takes only the anomalies of a serial try.
    default void noteAnomalies(int index, SerialLesson lesson) {}

    /// Makes room for the next stored try, whose plan is unknown. Returns whether the later tries have moved for it.
    boolean insertUnknownTry(int index);

    /// Estimates what the listed experiments have cost so far, in any unit; 0 if that is unknown.
    default double spentCost() {
        return 0;
    }

    /// Estimates what the pending experiments will cost, in the unit of [#spentCost].
    default double remainingCost() {
        return 0;
    }
}
