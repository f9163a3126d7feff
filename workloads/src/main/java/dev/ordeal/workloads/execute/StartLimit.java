package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.supervision.StartPatience;
import dev.ordeal.workloads.plan.Scenario;
import java.io.File;
import java.nio.file.Files;
import java.util.stream.Stream;

/// Ends a run in virtual time whose nodes use CPU time without getting ready. The start timeout counts virtual time, which hardly passes
/// while a program is busy. So this class applies the timeout to CPU time too: nodes get one interval after the run last wrote
/// something, and at most [StartPatience#MAX_INTERVALS] intervals in all.
final class StartLimit extends CpuWatch {
    /// A start costs more in the simulation than on Linux, so a shorter timeout does not lower the interval any further.
    private static final long MIN_SECONDS = 30;

    /// Measuring the CPU time of the nodes reads all of `/proc`, and most starts are over before the first tick.
    private static final long TICK_SECONDS = 3;

    private final double intervalSeconds;

    /// The CPU time at which the current wait for nodes was first seen; NaN if none is awaited.
    private double waitBeganSeconds = Double.NaN;

    private double lastWriteSeconds;
    private long writtenBytes;

    private StartLimit(SimulatedJvm jvm, Scenario plan) {
        super(jvm);
        intervalSeconds =
                Math.max(plan.rules().waits().startTimeout().toSeconds(), MIN_SECONDS)
                        * Math.max(1, plan.spec().nodes() / 3.0);
    }

    /// Watches the next run of this JVM until it is closed.
    static StartLimit watch(SimulatedJvm jvm, Scenario plan) {
        StartLimit limit = new StartLimit(jvm, plan);
        limit.start(TICK_SECONDS);
        return limit;
    }

    @Override
    void tick() {
        if (!jvm.awaitsNodes()) {
            waitBeganSeconds = Double.NaN;
            return;
        }
        double cpuSeconds = jvm.cpuSeconds();
        long bytes =
                sumBytes(jvm.lastTry().nodes().toFile())
                        + sumBytes(jvm.lastTry().history().toFile());
        if (Double.isNaN(waitBeganSeconds)) {
            waitBeganSeconds = cpuSeconds;
            lastWriteSeconds = cpuSeconds;
        } else if (bytes != writtenBytes) {
            lastWriteSeconds = cpuSeconds;
        }
        writtenBytes = bytes;
        double usedSeconds = cpuSeconds - waitBeganSeconds;
        if (cpuSeconds - lastWriteSeconds > intervalSeconds
                || usedSeconds > StartPatience.MAX_INTERVALS * intervalSeconds) {
            exceed("the nodes were not ready after %s s of CPU", usedSeconds);
        }
    }

    /// Returns the size of a file, or that of all files in a folder.
    private static long sumBytes(File file) {
        File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(StartLimit::sumBytes).sum();
    }
}
