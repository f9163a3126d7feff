package dev.ordeal.search.application;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Places the operations of a drawn load in bursts, with idle time between them.
final class BurstLoad {
    /// How many drawn operations are passed over for a wanted one.
    private static final int LOOK_AHEAD = 100;

    private final RunSpec spec;
    private final Workload workload;
    private final List<Arrival> supply;
    private final int clientNodes;
    private final List<Arrival> placed = new ArrayList<>();
    private int next;
    private boolean keepsPassedOver;

    BurstLoad(Scenario drawn) {
        spec = drawn.spec();
        workload = spec.workload();
        supply = new ArrayList<>(drawn.plan().arrivals());
        clientNodes = Math.max(1, spec.services().clientNodes().size());
    }

    List<String> kinds() {
        return supply.stream().map(arrival -> arrival.operation().f()).distinct().toList();
    }

    Predicate<Operation> onKey(int number) {
        String key = workload.key(1 + number % spec.keys());
        return operation -> operation.key() == null || workload.keys(operation).contains(key);
    }

    /// Long histories would use up the supply if the operations of the other keys were thrown away.
    void keepPassedOver() {
        keepsPassedOver = true;
    }

    /// Places the next operation that is wanted, or else the very next one.
    void add(long atNanos, Predicate<Operation> wanted) {
        int index =
                IntStream.range(
                                next,
                                keepsPassedOver
                                        ? supply.size()
                                        : Math.min(supply.size(), next + LOOK_AHEAD))
                        .filter(i -> wanted.test(supply.get(i).operation()))
                        .findFirst()
                        .orElse(next);
        if (index < supply.size()) {
            next = keepsPassedOver ? next : index;
            Arrival arrival = supply.remove(index).at(atNanos);
            // Each client may be a process, so further ones start only when the first are busy.
            placed.add(
                    workload.own().isPresent()
                            ? arrival.by(writer(placed.size() % (2 * clientNodes)))
                            : arrival);
        }
    }

    /// Skips the clients that [only read][RunSpec#onlyReads], because no other stands in for them while they are busy.
    private int writer(int number) {
        return spec.onlyReads(0, clientNodes)
                ? clientNodes + number % (spec.clients() - clientNodes)
                : number;
    }

    /// Reads every key, and returns the time after that.
    long readAll(long fromNanos, long gapNanos) {
        long at = fromNanos;
        for (int number = 1; number <= Math.min(spec.keys(), 16); number++) {
            for (Operation read : repeatableReads(workload, workload.key(number))) {
                placed.add(new Arrival(at, placed.size() % clientNodes, read));
                at += gapNanos;
            }
        }
        return at;
    }

    /// Of a description's final operations, only those that the load has too. The others may change something, and checks take their results
    /// as final.
    static List<Operation> repeatableReads(Workload workload, String key) {
        return workload.own()
                .map(own ->
                        workload.finalReads(key).stream()
                                .filter(read ->
                                        read.argument() == null
                                                && own.load().stream()
                                                        .anyMatch(kind ->
                                                                kind.name().equals(read.f())))
                                .toList())
                .orElseGet(() -> workload.read(key).stream().toList());
    }

    List<Arrival> arrivals() {
        return placed.stream().sorted(Comparator.comparingLong(Arrival::atNanos)).toList();
    }
}
