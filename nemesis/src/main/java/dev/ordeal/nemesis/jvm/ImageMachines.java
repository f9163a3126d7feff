package dev.ordeal.nemesis.jvm;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// The machines of a cluster that run [images][FromImages]: their volumes, and the jobs that come before nodes. A system without images
/// has none.
final class ImageMachines {
    private static final Duration JOB_LIMIT = Duration.ofMinutes(10);

    private final ClusterSpec spec;
    private final LinuxHost host;
    private final Map<String, Volumes> volumes = new ConcurrentSkipListMap<>();
    private @Nullable ImageFiles files;

    ImageMachines(ClusterSpec spec, LinuxHost host) {
        this.spec = spec;
        this.host = host;
    }

    /// Null if the machine has the real file system.
    @Nullable Volumes volumesOf(String machine) {
        return volumes.get(machine);
    }

    void prepare(NodeId node) {
        if (spec.system() instanceof FromImages system) {
            VirtualHost.simulation()
                    .world
                    .net
                    .host(node.name())
                    .aliases
                    .addAll(system.aliases(node));
            addVolumes(node, system.container(node));
        }
    }

    void beforeStart(NodeId node) {
        if (spec.system() instanceof FromImages system) {
            system.jobsBefore(node).forEach(this::runOnce);
            emptyTmpfs(node);
        }
    }

    /// Entry points write settings without fsync, as that of PostgreSQL does with `pg_hba.conf`. Their loss would hide all other findings.
    void syncDisks() {
        World world = VirtualHost.simulation().world;
        for (String machine : volumes.keySet()) {
            var unused =
                    Machine.outside(() -> {
                        world.net.host(machine).disk.sync();
                        return machine;
                    });
        }
    }

    private void addVolumes(NodeId machine, Container container) {
        Disk disk = VirtualHost.simulation().world.net.host(machine.name()).disk;
        ClusterException.Work<Volumes> mounting =
                () -> {
                    if (files == null) {
                        files = new ImageFiles(spec, host, (FromImages) spec.system());
                    }
                    return files.attach(machine, container, disk);
                };
        volumes.put(
                machine.name(),
                Machine.outside(() -> ClusterException.attempt("mount the volumes", mounting)));
    }

    void closeFiles() {
        if (files != null) {
            Machine.outside(files::close).write(spec.directory());
            files = null;
        }
    }

    private void emptyTmpfs(NodeId machine) {
        Volumes unused =
                Machine.outside(Objects.requireNonNull(volumesOf(machine.name()))::emptyTmpfs);
    }

    /// Its log is beside the directories of the nodes.
    private void runOnce(FromImages.Job job) {
        NodeId name = job.machine();
        if (volumes.containsKey(name.name())) {
            return;
        }
        Path directory = host.beside(name + ".own");
        addVolumes(name, job.container());
        emptyTmpfs(name);
        Shell shell =
                new SimulatedShell(
                        host.entryPointMachine(name, directory), program -> Variables.inImage());
        Shell.Job command =
                new Shell.Job(job.launch().command(), job.launch().environment(), directory);
        Shell.Exit exit =
                ClusterException.attempt("run " + name, () -> shell.run(command, JOB_LIMIT));
        Path log = spec.directory().resolve(name + ".log");
        String printed = exit.output() + exit.errors();
        Program.append(log, printed);
        if (exit.code() != 0) {
            String end =
                    exit.code() == Shell.Exit.TIMED_OUT
                            ? "did not end"
                            : "ended with exit code " + exit.code();
            throw new ClusterException(
                    "%s, which others wait for, %s: %s (%s)"
                            .formatted(
                                    name, end, printed.strip().replaceFirst("(?s).*\n", ""), log));
        }
    }
}
