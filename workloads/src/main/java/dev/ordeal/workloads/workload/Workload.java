package dev.ordeal.workloads.workload;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.OwnLoad;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Defines the operations of clients, and the checks that their history must pass. Implementations have no state, because the
/// planner draws all operations before the run.
///
/// Every written value is unique in the run, so that a read shows which write it saw. The planner provides these values.
public interface Workload {
    /// All workloads: the built-in ones, then those of other jars, which list their classes in
    /// `META-INF/services/dev.ordeal.workloads.workload.Workload`.
    static List<Workload> all() {
        return Stream.concat(
                        Stream.of(
                                new Register(),
                                new Append(),
                                new KeyValue(),
                                new Sus(),
                                new SetWorkload(),
                                new QueueWorkload(),
                                new Lock(),
                                new Ids(),
                                new Counter(),
                                new Bank(),
                                new Watch(),
                                Transactions.listAppend(),
                                Transactions.registers()),
                        ServiceLoader.load(Workload.class).stream()
                                .map(ServiceLoader.Provider::get)
                                .sorted(Comparator.comparing(Workload::name)))
                .toList();
    }

    /// One of [#all], or one that [systems bring][DescribedWorkload].
    static Optional<Workload> named(String name) {
        return all().stream()
                .filter(workload -> workload.name().equals(name))
                .findFirst()
                .or(() -> DescribedWorkload.named(name));
    }

    String name();

    /// Whether the final reads must go to every node. This is necessary if nodes may answer reads from their own state: then data
    /// may be missing on only one node.
    default boolean readsEveryNode() {
        return false;
    }

    String description();

    List<String> checks();

    /// The names of the checks for a system that claims this consistency level.
    ///
    /// @param level the level, from the [claims][dev.ordeal.nemesis.system.Claims] of the system
    default List<String> checks(String level) {
        return checks();
    }

    /// The name of a key. It contains the type of the data if clients must know that to read it: `set1`.
    default String key(int number) {
        return "k" + number;
    }

    /// The maximum length of the written texts, if keys and texts may contain any characters; 0: they are short and in ASCII.
    default int longestText() {
        return 0;
    }

    default DataShape dataShape() {
        return DataShape.UNKNOWN;
    }

    /// Whether the written values are texts without a meaning, so that a run may [pad][dev.ordeal.nemesis.client.Padding] them.
    default boolean hasOpaqueValues() {
        return false;
    }

    /// The operation that reads a key; empty if there is none. It is used by clients that only read, for the final reads, and to
    /// test whether the healed cluster answers.
    default Optional<Operation> read(String key) {
        return Optional.of(Operation.read(key));
    }

    /// Whether a final read must be repeated after this response. A queue, for example, returns one element at a time.
    default boolean readAgain(Completion.Ok seen) {
        return false;
    }

    /// The operation that must succeed before all others on a key, for example to open accounts; empty if there is none.
    default Optional<Operation> opening(String key) {
        return Optional.empty();
    }

    /// All operations that come before the load on a key, in their order.
    default List<Operation> openings(String key) {
        return opening(key).stream().toList();
    }

    /// All operations that come after healing on a key, in their order.
    default List<Operation> finalReads(String key) {
        return read(key).stream().toList();
    }

    /// Whether an operation that must be answered, such as a final read, needs no repetition after this.
    default boolean isAnswer(Completion completion) {
        return completion instanceof Completion.Ok;
    }

    /// The data that the workload consists of, if the system brings it.
    default Optional<OwnLoad> own() {
        return Optional.empty();
    }

    /// An operation that the same client must invoke after this one, for example to release a lock; empty if there is none.
    default Optional<FollowUp> then(Operation done, Completion.Ok seen) {
        return Optional.empty();
    }

    /// An operation that follows another one on the same client.
    ///
    /// @param after the delay before it, in which the client does nothing else
    record FollowUp(Operation operation, Duration after) {}

    /// Draws an operation of the load.
    ///
    /// @param key the key to use; a workload may choose its own key instead
    /// @param fresh a value that no other operation of the run has
    /// @param mix the operations that are more frequent than usual
    Operation next(String key, String fresh, OperationMix mix, RandomGenerator random);

    default List<String> keys(Operation operation) {
        return operation.key() == null ? List.of() : List.of(operation.key());
    }

    /// Completes a planned operation when it begins, for example with the expected value of a compare-and-set.
    default Operation begin(Operation planned, LastSeen seen) {
        return planned;
    }

    /// An operation that can always change the key, or another key that the workload chooses. It tests whether the healed cluster
    /// answers.
    Operation change(String key, String fresh);
}
