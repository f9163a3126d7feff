package dev.ordeal.virtual.world;

import java.io.Serializable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Where the programs of a run spend their system calls and their CPU time. Keeping it changes nothing in a run.
public final class ThreadProfile {
    /// The calls that the threads have made after the start of their programs. They are the same in every run of a plan.
    ///
    /// @param idle the calls of threads that woke by a timeout and found nothing to do
    /// @param busiestThread the name of the threads with the most calls; empty if there were none
    public record Calls(long total, long idle, String busiestThread, long ofBusiestThread)
            implements Serializable {
        public static final Calls NONE = new Calls(0, 0, "", 0);
    }

    /// The CPU time of a sample of the turns. Only the ratios mean something, and they vary between runs.
    ///
    /// @param startNanos in the first virtual second of each program
    public record Samples(long startNanos, long idleNanos, long workNanos) implements Serializable {
        public static final Samples NONE = new Samples(0, 0, 0);

        public Samples plus(Samples other) {
            return new Samples(
                    startNanos + other.startNanos,
                    idleNanos + other.idleNanos,
                    workNanos + other.workNanos);
        }

        public long totalNanos() {
            return startNanos + idleNanos + workNanos;
        }
    }

    /// What a run leaves of its profile.
    public record Result(Calls calls, Samples samples) {
        public static final Result NONE = new Result(Calls.NONE, Samples.NONE);
    }

    /// A prime, so that the sample does not follow a cycle of the threads.
    private static final int TURNS_PER_SAMPLE = 17;

    private final Map<String, ThreadHabit> habits = new LinkedHashMap<>();
    private Samples samples = Samples.NONE;
    private long turns;

    public ThreadHabit habitOf(String threadName) {
        return habits.computeIfAbsent(threadName, ThreadHabit::new);
    }

    /// Counts a turn, and returns whether its CPU time is to be measured.
    public boolean shouldSampleNextTurn() {
        return ++turns % TURNS_PER_SAMPLE == 0;
    }

    public void addSample(Samples ofTurn) {
        samples = samples.plus(ofTurn);
    }

    public Result toResult() {
        return new Result(countCalls(), samples);
    }

    private Calls countCalls() {
        long total = habits.values().stream().mapToLong(habit -> habit.calls).sum();
        long idle = habits.values().stream().mapToLong(habit -> habit.idleCalls).sum();
        Optional<ThreadHabit> busiest =
                habits.values().stream().max(Comparator.comparingLong(habit -> habit.calls));
        return busiest.map(habit -> new Calls(total, idle, habit.name, habit.calls))
                .orElse(Calls.NONE);
    }
}
