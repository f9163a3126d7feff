package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// Asks one node for keys that a run has changed, or for a sample of them if they are very many.
final class KeyReads {
    static final int MAX_KEYS = 1_000;
    private static final int LATEST_KEYS = 2 * ProbePlan.CATCH_UP_WRITES;

    /// A node that has just become the leader may refuse reads for a moment. The reads end if none is answered for this long.
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private static final long RETRY_NANOS = 500_000_000L;
    private static final int MAX_OPEN_READS = 4;

    private final ProbeCalls calls;
    private final LoadTime load;
    private final Function<String, List<Operation>> planReads;
    private final Deque<String> unread;

    /// How many keys it asks for, and how many there are.
    final int selectedKeys;

    final int allKeys;

    /// @param all in the order of their last changes
    /// @param planReads plans the operations that show the state of a key
    KeyReads(
            ProbeCalls calls,
            LoadTime load,
            List<String> all,
            Function<String, List<Operation>> planReads,
            long seed) {
        this.calls = calls;
        this.load = load;
        this.planReads = planReads;
        this.unread = new ArrayDeque<>(select(all, seed));
        this.selectedKeys = unread.size();
        this.allKeys = all.size();
    }

    /// Selects up to [#MAX_KEYS] keys. A sample has those that changed last, which the node has missed. A loop over a snapshot is most
    /// often wrong at its ends, so it also has the first and the last key by name. The others are drawn from all keys.
    ///
    /// @param all in the order of their last changes
    static Set<String> select(List<String> all, long seed) {
        if (all.size() <= MAX_KEYS) {
            return new LinkedHashSet<>(all.reversed());
        }
        Set<String> selected = new LinkedHashSet<>(all.reversed().subList(0, LATEST_KEYS));
        selected.addAll(List.of(all.getFirst(), Collections.min(all), Collections.max(all)));
        SplittableRandom random = new SplittableRandom(seed);
        while (selected.size() < MAX_KEYS) {
            selected.add(all.get(random.nextInt(all.size())));
        }
        return selected;
    }

    /// Asks for each key that is still unread, once. Completes with whether the node has now answered all.
    CompletableFuture<Boolean> readOnce(NodeId node) {
        int clients = Math.clamp(calls.clientsPerNode(), 1, MAX_OPEN_READS);
        return CompletableFuture.allOf(
                        Stream.generate(() -> readNext(node))
                                .limit(clients)
                                .toArray(CompletableFuture[]::new))
                .thenApply(ended -> unread.isEmpty());
    }

    /// Reads one key after the other, until none is left or one gets no answer.
    private CompletableFuture<Void> readNext(NodeId node) {
        String key = load.isOver() ? null : unread.poll();
        if (key == null) {
            return completedFuture(null);
        }
        // The scheduler runs each step, so that a thousand keys do not nest as many calls.
        return calls.sendInTurn(node, planReads.apply(key))
                .thenComposeAsync(
                        isAnswered -> {
                            if (isAnswered) {
                                return readNext(node);
                            }
                            unread.add(key);
                            return completedFuture(null);
                        },
                        step -> {
                            var _ = load.scheduler().after(0, step);
                        });
    }

    /// Repeats the reads that get no answer, as long as the node makes progress. Completes with whether it has answered all.
    CompletableFuture<Boolean> readUntilAnswered(NodeId node) {
        return readUntilAnswered(node, calls.polling.patience(SILENCE_NANOS));
    }

    private CompletableFuture<Boolean> readUntilAnswered(NodeId node, LongPredicate wasOver) {
        int unreadBefore = unread.size();
        return readOnce(node)
                .thenCompose(isAnswered -> {
                    LongPredicate isOver =
                            unread.size() < unreadBefore
                                    ? calls.polling.patience(SILENCE_NANOS)
                                    : wasOver;
                    return isAnswered || load.isOver() || isOver.test(load.nanos())
                            ? completedFuture(isAnswered)
                            : load.waitFor(RETRY_NANOS)
                                    .thenCompose(later -> readUntilAnswered(node, isOver));
                });
    }
}
