package dev.ordeal.workloads.run.probes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.workload.ProbeKeys;
import dev.ordeal.workloads.workload.ProbeRound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// The two rounds of a strike's probe, whose keys have the states that their cases need. They have different keys, because a request
/// of the first round may take effect after healing, and would then explain a wrong answer in the late round.
///
/// @param reads one for each key that the isolated node will be asked to read
record PreparedRounds(ProbeRound first, ProbeRound late, List<Operation> reads) {
    /// Takes keys, and prepares them. Completes with empty if no node acknowledged that in time.
    static CompletableFuture<Optional<PreparedRounds>> prepare(
            ProbeCalls calls, LongPredicate isOver) {
        CompletableFuture<Optional<PreparedRounds>> prepared = new CompletableFuture<>();
        var _ =
                calls.tryNodes(
                                isOver,
                                node ->
                                        prepareAt(node, calls)
                                                .thenApply(rounds ->
                                                        rounds.isPresent()
                                                                && prepared.complete(rounds)))
                        .thenRun(() -> prepared.complete(Optional.empty()));
        return prepared;
    }

    private static CompletableFuture<Optional<PreparedRounds>> prepareAt(
            NodeId node, ProbeCalls calls) {
        List<Operation> preparation = new ArrayList<>();
        ProbeKeys keys =
                new ProbeKeys() {
                    @Override
                    public String take() {
                        RunKeys.ProbeKey key = calls.keys.takeProbeKey();
                        preparation.addAll(key.openings());
                        return key.name();
                    }

                    @Override
                    public String takeUnchanged() {
                        return calls.keys.borrowed.findUnchanged().orElseGet(this::take);
                    }
                };
        ProbeRound first = calls.planRound(keys);
        ProbeRound late = calls.planRound(keys);
        preparation.addAll(first.preparation());
        preparation.addAll(late.preparation());
        List<Operation> requests =
                Stream.concat(first.sampleRequests().stream(), late.sampleRequests().stream())
                        .toList();
        if (!calls.keys.hasFreshProbeKeys()) {
            calls.keys.borrowed.reserve(
                    Stream.concat(preparation.stream(), requests.stream()).toList());
        }
        List<Operation> reads = requests.stream().filter(Operation::reads).distinct().toList();
        return calls.sendInTurn(node, preparation)
                .thenApply(isServed ->
                        Optional.of(new PreparedRounds(first, late, reads))
                                .filter(any -> isServed));
    }

    /// Reads the keys at a node that is about to be isolated, through each of its clients. That fills the node's caches, and connects
    /// the clients, which may be impossible later.
    CompletableFuture<Void> warmUp(NodeId node, ProbeCalls calls) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int client = 0; !reads.isEmpty() && client < calls.clientsPerNode(); client++) {
            calls.sendNow(node, reads.get(client % reads.size())).ifPresent(sent::add);
        }
        return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new));
    }
}
