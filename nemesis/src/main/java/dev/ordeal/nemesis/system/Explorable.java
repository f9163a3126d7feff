package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a system tells `ordeal explore` of itself. A system without this facet is explored, too.
public interface Explorable {
    /// The key of [#tolerates] for a crash before a node has served for the first time.
    String FIRST_START = "first-start";

    static Explorable of(TestedSystem system) {
        return system instanceof Explorable told ? told : new Explorable() {};
    }

    /// The values from which each try draws one, by the name of their setting. The first is the usual one.
    default SortedMap<String, List<String>> settings() {
        return new TreeMap<>();
    }

    /// The same system with some of its [#settings]; the others are as usual.
    default TestedSystem withSettings(Map<String, String> values) {
        throw new UnsupportedOperationException(
                "a system with settings must implement withSettings");
    }

    /// The names of what an operator has a node do now and then, one word each.
    default List<String> chores() {
        return List.of();
    }

    /// Has a node do one of the [#chores].
    ///
    /// @throws IOException if it does not, which is no violation
    default void doChore(String chore, Placement node, Duration timeout) throws IOException {
        throw new IOException("there is no chore " + chore);
    }

    /// The same as [#doChore], for a system that can say what the chore has printed.
    default String doChoreWithOutput(String chore, Placement node, Duration timeout)
            throws IOException {
        doChore(chore, node, timeout);
        return "";
    }

    /// Whether the nodes of a service can do a chore.
    default boolean hasChore(String service, String chore) {
        return true;
    }

    /// Whether a chore takes away what the clients of a workload need, so that a search leaves it out there.
    default boolean spoils(String chore, String workload) {
        return false;
    }

    /// Where it bears more or less than is usual: by a kind of fault, a fault such as `disk:full`, or [#FIRST_START].
    default Map<String, Boolean> tolerates() {
        return Map.of();
    }

    /// Whether it keeps its claims with more nodes than usual. A description may count on its number.
    default boolean takesMoreNodes() {
        return false;
    }

    /// Whether the versions in its answers for registers are one revision of the whole store, which never goes back.
    default boolean hasRisingRevisions() {
        return false;
    }

    /// They are checked in every run, on every cluster.
    default List<LogInvariant> invariants() {
        return List.of();
    }

    /// The lines of a log that show the transfer of a snapshot, as [rules][LogRules]. Empty: a search looks for the usual words, and at
    /// the traffic.
    default List<String> transferLines() {
        return List.of();
    }

    /// What a search should reach, such as `a snapshot was installed`, each with words of the line of the log that shows it.
    default Map<String, String> milestones() {
        return Map.of();
    }
}
