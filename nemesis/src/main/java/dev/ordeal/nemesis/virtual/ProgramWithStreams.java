package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.virtual.agent.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/// A program that a simulated process starts and speaks to, such as the client program of an `ordeal.yaml`.
///
/// Real processes ask here too, also where the libraries of virtual time are missing. So only the programs themselves use their types.
public final class ProgramWithStreams {
    /// Only a JVM that can simulate has the classes for it on the boot class path; elsewhere they must not start.
    private static final boolean POSSIBLE =
            OptionalLibraries.VIRTUAL_TIME.found() && Simulation.class.getClassLoader() == null;

    private static final ProcessLocal<AtomicInteger> STARTED =
            new ProcessLocal<>(AtomicInteger::new);

    private ProgramWithStreams() {}

    /// Whether this code runs in a simulation, where [ProcessBuilder#start()] would leave it.
    public static boolean isNeeded() {
        return POSSIBLE && Simulation.here() != null;
    }

    public static Process start(ProcessBuilder builder) throws IOException {
        String name = "program-" + STARTED.get().incrementAndGet();
        return Path.of(builder.command().getFirst()).endsWith("java")
                ? new JavaProgramWithStreams(builder, name)
                : new LinuxProgramWithStreams(builder, name);
    }
}
