package dev.ordeal.workloads.run.keys;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Lends the keys of the load to probes that have no fresh ones, and keeps the load from changing them meanwhile.
public final class BorrowedKeys {
    private final Workload workload;

    /// The keys that probes take in turn.
    private final List<String> inTurn;

    /// The keys that the load must not change until a probe has used them, so that they stay without data.
    private final List<String> unchanged = new ArrayList<>();

    /// The keys of the current probe.
    private final Set<String> reserved = new HashSet<>();

    private int taken;
    private boolean isLoadPaused;

    /// @param count the number of keys of the load
    BorrowedKeys(Workload workload, int count) {
        this.workload = workload;
        this.inTurn =
                new ArrayList<>(IntStream.rangeClosed(1, count).mapToObj(workload::key).toList());
    }

    /// Keeps so many of the last keys without data, but at most half of all. Call it before the load.
    public void keepUnchanged(int wanted) {
        for (int count = Math.min(wanted, inTurn.size() / 2); count > 0; count--) {
            unchanged.add(inTurn.removeLast());
        }
    }

    /// Returns the next key that has been [kept without data][#keepUnchanged]; empty if all are used.
    public Optional<String> findUnchanged() {
        return unchanged.stream().findFirst();
    }

    /// Notes that a probe is about to change the key that [#findUnchanged] returns.
    public void useUnchanged() {
        if (!unchanged.isEmpty()) {
            inTurn.add(unchanged.removeFirst());
        }
    }

    String takeNext() {
        return inTurn.get(taken++ % inTurn.size());
    }

    /// Reserves the keys of these operations of a probe, in place of those that were reserved before.
    public void reserve(List<Operation> operations) {
        reserved.clear();
        operations.forEach(operation -> reserved.addAll(workload.keys(operation)));
    }

    /// Gives the reserved keys back, and lets the load go on.
    public void release() {
        reserved.clear();
        isLoadPaused = false;
    }

    /// Keeps back all operations of the load, or lets them go again.
    public void pauseLoad(boolean isPaused) {
        isLoadPaused = isPaused;
    }

    /// Whether this operation of the load must be left out, because it would disturb a probe.
    public boolean disturbsProbe(Operation planned) {
        if (isLoadPaused || (reserved.isEmpty() && unchanged.isEmpty())) {
            return isLoadPaused;
        }
        List<String> keys = workload.keys(planned);
        return !planned.reads()
                && !(Collections.disjoint(reserved, keys) && Collections.disjoint(unchanged, keys));
    }
}
