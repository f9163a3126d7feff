package dev.ordeal.workloads.workload;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The probes of a user's own operations. Ordeal does not know what those do, so it sends each kind, and draws every operation from the
/// workload's own generator. The user's model or checks then decide whether the answers were possible.
final class DrawnProbes implements Mistakes.Named {
    /// So many draws show each kind of operation that is not very rare.
    private static final int SAMPLES = 1_000;

    /// The most draws in which it looks for an operation of one kind.
    private static final int MAX_DRAWS = 20 * SAMPLES;

    /// A generator may choose its keys itself. So many operations of a kind are examined for one on the wanted key.
    private static final int MAX_CANDIDATES = 100;

    /// The isolated node gets each kind of operation on at most so many keys with data. Each request needs a client, and most of them end with
    /// an unknown outcome, which makes the check slower.
    private static final int MAX_STALE_KEYS = 2;

    private final Workload workload;

    /// The names of the kinds that may change the data: all that are not known to be reads. Those with an argument come first,
    /// because they are the likeliest to give a key its first data.
    private final List<String> changes = new ArrayList<>();

    private final List<String> reads = new ArrayList<>();

    DrawnProbes(Workload workload) {
        this.workload = workload;
        Map<String, Boolean> readsByKind = new LinkedHashMap<>();
        generate(workload.key(1), "1")
                .limit(SAMPLES)
                .sorted(Comparator.comparing(drawn -> drawn.argument() == null))
                .forEach(drawn -> readsByKind.merge(drawn.f(), drawn.reads(), Boolean::logicalAnd));
        readsByKind.forEach((f, onlyReads) -> (onlyReads ? reads : changes).add(f));
    }

    private Stream<Operation> generate(String key, String value) {
        RandomGenerator random = new SplittableRandom(value.hashCode());
        return Stream.generate(() -> workload.next(key, value, OperationMix.NONE, random));
    }

    /// Draws an operation of this kind, if possible on this key.
    private Operation draw(String f, String key, Supplier<String> fresh) {
        String value = fresh.get();
        Supplier<Stream<Operation>> candidates =
                () ->
                        generate(key, value)
                                .limit(MAX_DRAWS)
                                .filter(drawn -> drawn.f().equals(f))
                                .limit(MAX_CANDIDATES);
        return candidates
                .get()
                .filter(drawn -> workload.keys(drawn).contains(key))
                .findFirst()
                .or(() -> candidates.get().findFirst())
                .orElseGet(() -> workload.change(key, value));
    }

    /// Draws one operation of each kind on a key, the reads first. The clients that only read send the workload's own read.
    private List<Operation> drawEachKind(String key, Supplier<String> fresh) {
        return Stream.of(
                        workload.read(key).filter(read -> !isDrawn(read.f())).stream(),
                        reads.stream().map(f -> draw(f, key, fresh)),
                        changes.stream().map(f -> draw(f, key, fresh)))
                .flatMap(operations -> operations)
                .toList();
    }

    /// Draws each kind of operation, to see whether a node has a change of this key. One that overwrites the key hides that from the
    /// later ones, so those without an argument come first, and the kind of the change comes last.
    List<Operation> drawRequests(Operation change, String key, Supplier<String> fresh) {
        return drawEachKind(key, fresh).stream()
                .sorted(
                        Comparator.comparing((Operation request) -> request.f().equals(change.f()))
                                .thenComparing(
                                        request -> !request.reads() && request.argument() != null))
                .toList();
    }

    private boolean isDrawn(String f) {
        return reads.contains(f) || changes.contains(f);
    }

    /// Draws one operation of each kind of change, in a rotation that starts with the kind `f`. It prepares a key for another `f`: after
    /// `acquire, release` an `acquire` can succeed, and after `release, acquire` a `release` can.
    private List<Operation> drawCycleFrom(String f, String key, Supplier<String> fresh) {
        List<String> cycle = new ArrayList<>(changes);
        Collections.rotate(cycle, -cycle.indexOf(f));
        return cycle.stream().map(kind -> draw(kind, key, fresh)).toList();
    }

    @Override
    public List<Mistake> mistakes(List<String> checks) {
        return changes.isEmpty()
                ? List.of()
                : Stream.concat(Mistake.OF_READS.stream(), Mistake.OF_WRITES.stream())
                        .filter(Mistake::needsStrike)
                        .toList();
    }

    /// Sends each kind to each node, because a node's silence during a strike only counts if it has answered that kind before.
    @Override
    public List<ProbeStep> probe(String key, Supplier<String> fresh) {
        return Stream.concat(changes.stream(), reads.stream())
                .map(f -> ProbeStep.toEveryNode(() -> draw(f, key, fresh)))
                .toList();
    }

    /// Plans the case of a key that the isolated node has never seen changed. A kind of change may fail on such a key, so each attempt
    /// has the next kind.
    private StaleCase planFirstChange(String key, Supplier<String> fresh) {
        // The first draw is only a sample, so the first attempt has the first kind.
        AtomicInteger attempts = new AtomicInteger(changes.size() - 1);
        return new StaleCase(
                List.of(),
                () -> draw(changes.get(attempts.getAndIncrement() % changes.size()), key, fresh),
                change -> drawRequests(change, key, fresh));
    }

    /// The other nodes must answer each kind of change, because any of them may be the only one that needs a leader.
    @Override
    public ProbeRound planRound(ProbeKeys keys, Supplier<String> fresh) {
        if (changes.isEmpty()) {
            return new ProbeRound(List.of(), List.of());
        }
        List<String> kinds = new ArrayList<>(changes);
        Collections.rotate(kinds, fresh.get().hashCode());
        List<StaleCase> staleCases = new ArrayList<>();
        Set<List<String>> askedKeys = new HashSet<>();
        for (String f : kinds) {
            String key = keys.take();
            boolean isAsked =
                    askedKeys.size() < MAX_STALE_KEYS
                            && askedKeys.add(workload.keys(draw(f, key, fresh)));
            staleCases.add(
                    new StaleCase(
                            drawCycleFrom(f, key, fresh),
                            () -> draw(f, key, fresh),
                            change -> isAsked ? drawRequests(change, key, fresh) : List.of()));
        }
        String unchanged = keys.takeUnchanged();
        if (askedKeys.add(workload.keys(draw(changes.getFirst(), unchanged, fresh)))) {
            staleCases.add(planFirstChange(unchanged, fresh));
        }
        List<ChangeCase> changeCases = new ArrayList<>();
        for (String f : changes) {
            String key = keys.take();
            changeCases.add(
                    new ChangeCase(drawCycleFrom(f, key, fresh), () -> draw(f, key, fresh)));
        }
        return new ProbeRound(staleCases, changeCases);
    }
}
