package dev.ordeal.virtual.agent;

import java.util.Arrays;

/// What has happened before a moment: for each thread, by its number, the time of its own clock up to which everything has.
final class VectorClock {
    private int[] times = new int[4];

    int of(int thread) {
        return thread < times.length ? times[thread] : 0;
    }

    void ticks(int thread) {
        if (thread >= times.length) {
            times = Arrays.copyOf(times, thread + 4);
        }
        times[thread]++;
    }

    /// From now on, all that had happened before the other moment has also happened before this one.
    void join(VectorClock other) {
        int[] others = other.times;
        if (others.length > times.length) {
            times = Arrays.copyOf(times, others.length);
        }
        for (int i = 0; i < others.length; i++) {
            times[i] = Math.max(times[i], others[i]);
        }
    }
}
