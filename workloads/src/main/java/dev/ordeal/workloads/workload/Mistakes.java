package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The [mistakes][Mistake] that a workload exists to catch, and its probe before the load. A workload of the user has neither.
public final class Mistakes {
    /// Implemented by a built-in workload to list the classes of bugs that its checks detect in a system. `MutantsTest` demands a
    /// mutant for each.
    interface Named {
        /// The mistakes that these checks exist to catch.
        ///
        /// @param checks those of the workload at the level that the system claims
        List<Mistake> mistakes(List<String> checks);

        /// The steps that give an opportunity to each of those that [needs no strike][Mistake#needsStrike].
        ///
        /// @param key has been opened, and is not used by anything else during the probe
        /// @param fresh returns a number that no other operation has
        List<ProbeStep> probe(String key, Supplier<String> fresh);
    }

    private static final List<Mistake> OF_CAS =
            List.of(Mistake.CAS_IGNORES_VALUE, Mistake.CAS_IGNORES_ABSENT);

    private Mistakes() {}

    /// The mistakes that a run of this workload can test on a system, in the order of their declaration.
    ///
    /// @param checks those of the workload at the level that the system claims
    /// @param lacking the operations that the system does not have
    public static List<Mistake> of(Workload workload, List<String> checks, Set<String> lacking) {
        List<Mistake> all = workload instanceof Named named ? named.mistakes(checks) : List.of();
        return all.stream()
                .filter(mistake -> !(OF_CAS.contains(mistake) && lacking.contains(Operation.CAS)))
                .sorted()
                .toList();
    }

    public static List<ProbeStep> probe(Workload workload, String key, Supplier<String> fresh) {
        return workload instanceof Named named ? named.probe(key, fresh) : List.of();
    }

    /// The mistakes of data that must lose no change, and whose reads must be current if one of the checks is linearizability.
    static List<Mistake> ofData(List<String> checks, Mistake... own) {
        boolean isLinearizable =
                checks.stream().anyMatch(check -> check.startsWith("linearizable "));
        return Stream.of(
                        isLinearizable ? Mistake.OF_READS : List.<Mistake>of(),
                        Mistake.OF_WRITES,
                        List.of(own))
                .flatMap(List::stream)
                .toList();
    }
}
