package dev.ordeal.workloads.workload;

import dev.ordeal.nemesis.client.Operation;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The operations with which a probe tests one node during a strike. They cover each kind of operation of the workload, with arguments
/// that expose a node which answers without a majority. Each case has its own key, so that one case cannot hide the result of another.
///
/// @param staleCases test whether the node answers from a state that the other nodes have left behind
/// @param changeCases test whether it acknowledges a change that a failover or a crash then loses
public record ProbeRound(List<StaleCase> staleCases, List<ChangeCase> changeCases) {
    public ProbeRound {
        staleCases = List.copyOf(staleCases);
        changeCases = List.copyOf(changeCases);
    }

    /// The other nodes change a key while one node is isolated, and that node then gets requests about the key.
    ///
    /// @param preparation is sent while the cluster is healthy, and gives the key the state that the isolated node keeps
    /// @param change draws the change for the other nodes, with a new value for each attempt
    /// @param requests returns the requests for the isolated node in their order, given the change that the others have answered
    public record StaleCase(
            List<Operation> preparation,
            Supplier<Operation> change,
            Function<Operation, List<Operation>> requests) {}

    /// A change for an isolated node, or for a cluster that is about to crash. Its key is read after healing.
    ///
    /// @param preparation is sent while the cluster is healthy
    /// @param change draws the change, with a new value for each attempt
    public record ChangeCase(List<Operation> preparation, Supplier<Operation> change) {}

    /// Plans the cases for the usual [change][Workload#change] and [read][Workload#read] of a workload: a read of a key that the others
    /// have changed, a read of one that they have created, and a change.
    static ProbeRound planChangeAndRead(Workload workload, ProbeKeys keys, Supplier<String> fresh) {
        Function<Operation, List<Operation>> read =
                change -> workload.read(workload.keys(change).getFirst()).stream().toList();
        String changed = keys.take();
        String created = keys.takeUnchanged();
        String lost = keys.take();
        return new ProbeRound(
                List.of(
                        new StaleCase(
                                List.of(workload.change(changed, fresh.get())),
                                () -> workload.change(changed, fresh.get()),
                                read),
                        new StaleCase(
                                List.of(), () -> workload.change(created, fresh.get()), read)),
                List.of(
                        new ChangeCase(
                                List.of(workload.change(lost, fresh.get())),
                                () -> workload.change(lost, fresh.get()))));
    }

    /// Returns the cases of both rounds.
    ProbeRound plus(ProbeRound other) {
        return new ProbeRound(
                Stream.concat(staleCases.stream(), other.staleCases.stream()).toList(),
                Stream.concat(changeCases.stream(), other.changeCases.stream()).toList());
    }

    /// Returns the round without the operations that have these names.
    ProbeRound without(Set<String> names) {
        Function<List<Operation>, List<Operation>> keepOthers =
                operations ->
                        operations.stream().filter(each -> !names.contains(each.f())).toList();
        return new ProbeRound(
                staleCases.stream()
                        .map(stale ->
                                new StaleCase(
                                        keepOthers.apply(stale.preparation),
                                        stale.change,
                                        stale.requests.andThen(keepOthers)))
                        .toList(),
                changeCases.stream()
                        .filter(each -> !names.contains(each.change.get().f()))
                        .map(each ->
                                new ChangeCase(keepOthers.apply(each.preparation), each.change))
                        .toList());
    }

    /// The operations that prepare the keys of all cases, in their order.
    public List<Operation> preparation() {
        return Stream.concat(
                        staleCases.stream().map(StaleCase::preparation),
                        changeCases.stream().map(ChangeCase::preparation))
                .flatMap(List::stream)
                .toList();
    }

    /// Draws one operation of each case, and of each of its requests, as the run would send them.
    public List<Operation> sampleRequests() {
        return Stream.concat(
                        staleCases.stream()
                                .flatMap(
                                        stale -> stale.requests.apply(stale.change.get()).stream()),
                        changeCases.stream().map(each -> each.change.get()))
                .toList();
    }
}
