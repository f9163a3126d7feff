package dev.ordeal.cli.doctor;

import com.sun.management.OperatingSystemMXBean;
import dev.ordeal.cli.doctor.Requirement.State;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.netns.NetnsCluster;
import dev.ordeal.nemesis.process.ProcessClocks;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks what this machine has of the things that runs may need. It changes nothing.
public final class MachineCheck {
    private static final long GIGABYTE = 1L << 30;

    /// What runs may need: its name, how to get it, and what is impossible without it.
    private static final String NEEDS =
            """
            JDK | install a JDK 25 or newer, for example from https://adoptium.net | building from source, and clients in Java source
            cores | give the machine 2 or more, or run with --nodes 3 | five real nodes that restart quickly
            memory | give the machine 2 GiB or more | clusters of JVM nodes
            signals | use Linux or macOS, or --cluster docker | --cluster process
            clocks | use Linux and allow ptrace, or --cluster docker | --faults clock on processes
            python3 | install Python 3 | clients and examples in Python
            node | install Node.js 26 or newer | clients in JavaScript
            go | install Go | clients that are run with go run
            """;

    /// Each node needs three ports.
    private static final int PORTS = 3 * ClusterSpec.MOST;

    private final List<Requirement> found = new ArrayList<>();

    /// 0: unknown.
    public static long memoryBytes() {
        var machine = ManagementFactory.getOperatingSystemMXBean();
        return machine instanceof OperatingSystemMXBean all ? all.getTotalMemorySize() : 0;
    }

    List<Requirement> all(Path results) {
        virtualTime();
        docker();
        namespaces();
        String home = System.getProperty("java.home");
        boolean compiles = Files.exists(Path.of(home, "bin", "javac"));
        String java = "Java " + Runtime.version() + " in " + home;
        check("JDK", compiles, compiles ? java : java + ", without a compiler");
        int cores = Runtime.getRuntime().availableProcessors();
        check("cores", cores >= 2, "" + cores);
        long memory = memoryBytes();
        check("memory", memory >= 2 * GIGABYTE, gigabytes(memory));
        disk(results);
        ports();
        boolean unix = File.separatorChar == '/';
        String can = unix ? "can be stopped and continued" : "cannot be stopped and continued here";
        check("signals", unix, "processes " + can);

        Optional<String> whyNoClocks = ProcessClocks.whyNot();
        check(
                "clocks",
                whyNoClocks.isEmpty(),
                whyNoClocks.orElse("the wall clock of a process can be shifted"));
        for (TestedSystem system : Systems.all()) {
            system(system);
        }
        List.of("python3", "node", "go").forEach(it -> place(it, Commands.installed(it)));
        return found;
    }

    private void check(String what, boolean met, String state) {
        Stream<String> needs = NEEDS.lines().filter(it -> it.startsWith(what + " | "));
        String[] columns = needs.findFirst().orElseThrow().split(" \\| ", 3);
        check(what, met, state, columns[1], columns[2]);
    }

    private void check(String what, boolean met, String state, String remedy, String without) {
        found.add(new Requirement(what, met ? State.MET : State.MISSING, state, remedy, without));
    }

    private void system(TestedSystem system) {
        String what = "system " + system.name();
        String without = "--system " + system.name();
        Optional<String> why = system.whyNotInstalled();
        if (why.isPresent()) {
            check(what, false, "not installed", why.get(), without + " on processes");
        } else if (system instanceof Downloaded fetched && !fetched.download().present()) {
            found.add(new Requirement(system.name(), State.NOT_DOWNLOADED, "", "", without));
        } else {
            check(what, true, "can be started", "", without);
        }
    }

    private void place(String what, Optional<Path> place) {
        check(what, place.isPresent(), place.map(Path::toString).orElse("not installed"));
    }

    private static String gigabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f GiB", (double) bytes / GIGABYTE);
    }

    private void disk(Path results) {
        Path folder = results.toAbsolutePath();
        while (!Files.exists(folder) && folder.getParent() != null) {
            folder = folder.getParent();
        }
        if (!Files.isWritable(folder)) {
            String state = folder + " cannot be written";
            String remedy = "make it writable, or name another directory with --results";
            found.add(new Requirement("disk", State.BLOCKING, state, remedy, "every run"));
            return;
        }
        try {
            long free = Files.getFileStore(folder).getUsableSpace();
            String remedy = "free some space, or name a directory on another disk with --results";
            String state = gigabytes(free) + " free in " + folder;
            check("disk", free >= GIGABYTE, state, remedy, "long runs");
        } catch (IOException e) {
            String remedy = "name another directory with --results";
            check("disk", false, "cannot be examined: " + e, remedy, "runs");
        }
    }

    private void ports() {
        String problem = "";
        try {
            var _ = FreePorts.take(PORTS);
        } catch (ClusterException e) {
            problem = String.valueOf(e.getMessage());
        }
        boolean free = problem.isEmpty();
        String state = free ? PORTS + " are free on 127.0.0.1" : problem;
        String remedy = "stop the programs that use them";
        found.add(
                new Requirement(
                        "ports",
                        free ? State.MET : State.BLOCKING,
                        state,
                        remedy,
                        "--cluster process"));
    }

    private void docker() {
        boolean installed = Commands.installed("docker").isPresent();
        List<String> command = List.of("docker", "version", "--format", "{{.Server.Version}}");
        String version = "";
        String failure = "";
        try {
            // Warnings about config.json come before the version.
            String output = Commands.run(command, Path.of("."), Duration.ofSeconds(5));
            version = output.substring(output.lastIndexOf('\n') + 1);
        } catch (IOException e) {
            failure = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
        }
        String missing = installed ? "the engine does not answer: " + failure : "not installed";
        boolean met = !version.isEmpty();
        String start = "start it, and add this user to the docker group";
        String remedy = installed ? start : "install a Docker engine";
        String without = "--cluster docker, compose files, tests with containers";
        check("Docker", met, met ? "engine " + version : missing, remedy, without);
    }

    private void virtualTime() {
        Optional<String> why = LinuxCluster.whyNot();
        String[] parts = why.orElse("programs run on simulated machines").split(": ", 2);
        String remedy = parts.length < 2 ? "use --cluster one-jvm for Java, or process" : parts[1];
        check("simulation", why.isEmpty(), parts[0], remedy, "--cluster virtual, ordeal explore");
    }

    private void namespaces() {
        String[] why = NetnsCluster.whyNot().orElse("").split(": ", 2);
        boolean met = why[0].isEmpty();
        String remedy = why.length < 2 ? "use --cluster process or docker" : why[1];
        String state = met ? "each node can have its own network" : why[0];
        check("namespaces", met, state, remedy, "--cluster netns");
    }
}
