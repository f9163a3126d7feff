package dev.ordeal.virtual.kernel.process;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The registers of a thread after each instruction, and whether they go round. It is not enough that they come back at one place: an
/// interpreter that counts has its counter in memory most of the time.
final class Rounds {
    /// So many steps must repeat beyond two whole rounds, so that a short loop shows the flags of a counter in memory.
    private static final int MORE_STEPS = 64;

    private final List<byte[]> steps = new ArrayList<>();

    /// For each step: how many of the steps up to it repeat the first ones.
    private final List<Integer> repeated = new ArrayList<>();

    void add(byte[] registers) {
        int count = steps.isEmpty() ? -1 : repeated.getLast();
        while (count >= 0 && !Arrays.equals(steps.get(count), registers)) {
            count = count == 0 ? -1 : repeated.get(count - 1);
        }
        steps.add(registers);
        repeated.add(count + 1);
    }

    /// Whether all steps so far are the same round, again and again.
    boolean repeat() {
        return !steps.isEmpty() && 2 * repeated.getLast() >= steps.size() + MORE_STEPS;
    }

    /// The number of steps in a round.
    int length() {
        return steps.size() - repeated.getLast();
    }

    /// The same step of the round, wherever it was entered: the least of those that are rarest in it.
    byte[] place() {
        SortedMap<byte[], Integer> counts = new TreeMap<>(Arrays::compare);
        steps.subList(0, length()).forEach(step -> counts.merge(step, 1, Integer::sum));
        return Collections.min(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
}
