package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The [mistakes][Mistake] that a workload exists to catch, and its probes. A built-in workload names them itself, and those of a
/// user's workload are [drawn][DrawnProbes].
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

        /// Plans the operations that give an opportunity to each of the others.
        ///
        /// @param fresh returns a number that no other operation has
        ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh);
    }

    private static final List<Mistake> OF_CAS =
            List.of(Mistake.CAS_IGNORES_VALUE, Mistake.CAS_IGNORES_ABSENT);

    private Mistakes() {}

    /// The mistakes that a run of this workload can test on a system, in the order of their declaration.
    ///
    /// @param checks those of the workload at the level that the system claims
    /// @param lacking the operations that the system does not have
    public static List<Mistake> of(Workload workload, List<String> checks, Set<String> lacking) {
        List<Mistake> named = select(workload).mistakes(checks);
        // A lock that stays held would block the further changes of the probe.
        boolean catchesUp =
                named.contains(Mistake.UNREPLICATED_WRITE) && !(workload instanceof Lock);
        return Stream.concat(
                        named.stream(), catchesUp ? Mistake.OF_CATCH_UP.stream() : Stream.empty())
                .filter(mistake -> !(OF_CAS.contains(mistake) && lacking.contains(Operation.CAS)))
                .sorted()
                .toList();
    }

    private static Named select(Workload workload) {
        return workload instanceof Named named ? named : new DrawnProbes(workload);
    }

    /// Whether Ordeal knows what the operations of this workload do.
    public static boolean isBuiltIn(Workload workload) {
        return workload instanceof Named;
    }

    public static List<ProbeStep> probe(Workload workload, String key, Supplier<String> fresh) {
        return select(workload).probe(key, fresh);
    }

    /// Plans a round of a strike's probe.
    ///
    /// @param lacking the operations that the system does not have
    public static ProbeRound planRound(
            Workload workload, Set<String> lacking, ProbeKeys keys, Supplier<String> fresh) {
        return select(workload).planRound(keys, fresh).without(lacking);
    }

    /// Plans a round that is never sent, to see how large the rounds of a workload are.
    public static ProbeRound sampleRound(Workload workload, Set<String> lacking) {
        AtomicInteger numbers = new AtomicInteger();
        return planRound(
                workload,
                lacking,
                () -> workload.key(numbers.incrementAndGet()),
                () -> Integer.toString(numbers.incrementAndGet()));
    }

    /// Plans the operations that show after healing whether a change of a key has survived. There are none if only the final reads may do that: a
    /// dequeue without an answer would excuse a loss.
    public static List<Operation> planReadBack(
            Workload workload, Operation change, String key, Supplier<String> fresh) {
        Optional<Operation> read = workload.read(key);
        if (read.filter(Operation::reads).isPresent()) {
            return List.of(read.get());
        }
        if (!isBuiltIn(workload)) {
            return new DrawnProbes(workload).drawRequests(change, key, fresh);
        }
        return read.isPresent() ? List.of() : List.of(workload.change(key, fresh.get()));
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
