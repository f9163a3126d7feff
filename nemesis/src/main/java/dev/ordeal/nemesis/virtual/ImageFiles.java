package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.virtual.kernel.host.Overlays;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.SharedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files of all machines of a run that have images. They are laid out together, because the containers may share volumes. To be used
/// outside of the simulation, where files are real.
final class ImageFiles {
    private final ClusterSpec spec;
    private final LinuxHost host;
    private final Overlays overlays;
    private final VolumeStore store;
    private final Map<String, Volumes> containers = new LinkedHashMap<>();
    private final Set<String> sharers = new HashSet<>();
    private final SharedFiles shared;
    private final VersionedBinds binds;
    private int recreations;
    private final Map<String, Disk> disks = new TreeMap<>();

    ImageFiles(ClusterSpec spec, LinuxHost host) throws IOException {
        FromImages system = (FromImages) spec.atStart().system();
        binds = new VersionedBinds(spec);
        this.spec = spec;
        this.host = host;
        overlays = new Overlays(host.beside(".overlays"));
        store = new VolumeStore(overlays);
        try {
            for (NodeId node : inOrderOfDependencies()) {
                for (FromImages.Job job : system.jobsBefore(node)) {
                    add(job.machine(), job.container(), null);
                }
                add(node, system.container(node), dataOf(node));
            }
            Optional<FromImages.Job> clients = ((FromImages) spec.system()).clientMachine();
            if (clients.isPresent()) {
                add(clients.get().machine(), clients.get().container(), null);
            }
            store.mountIn(List.copyOf(containers.values()));
        } catch (IOException | RuntimeException e) {
            overlays.close();
            throw e;
        }
        shared = findShared();
    }

    private List<NodeId> inOrderOfDependencies() {
        return spec.atStart().ids().stream()
                .sorted(
                        Comparator.comparingInt(node ->
                                spec.systemOf(node).launch(host.inside(node)).after().size()))
                .toList();
    }

    private Path dataOf(NodeId node) {
        return spec.nodeDirectory(node).resolve("data");
    }

    private void add(NodeId machine, Container container, @Nullable Path data) throws IOException {
        String name = machine.name();
        if (!containers.containsKey(name)) {
            containers.put(
                    name,
                    new Volumes(name, binds.applyTo(container), data, host.beside(name), overlays));
        }
    }

    private SharedFiles findShared() {
        Set<Path> directories = new TreeSet<>();
        for (Volumes one : containers.values()) {
            for (Volumes other : containers.values()) {
                for (Path directory : one.equals(other) ? List.<Path>of() : one.sharedWith(other)) {
                    directories.add(directory);
                    sharers.add(one.machine);
                }
            }
        }
        return new SharedFiles(directories);
    }

    /// Puts the files of a machine on its disk, before its first program starts.
    Volumes attach(NodeId machine, Container container, Disk disk) throws IOException {
        String name = machine.name();
        if (!containers.containsKey(name)) {
            add(machine, container, dataOf(machine)); // A node that joins later.
            store.mountIn(List.of(of(name)));
        }
        if (disks.put(name, disk) == null && sharers.contains(name)) {
            shared.add(disk);
        }
        return of(name);
    }

    /// Replaces the container of a node or a job by one of the version that is being deployed. Only its volumes keep their files.
    Volumes recreate(NodeId machine, Container container) throws IOException {
        String name = machine.name();
        Path data = spec.ids().contains(machine) ? dataOf(machine) : null;
        Path beside = host.beside(name + "." + ++recreations);
        containers.put(name, new Volumes(name, binds.applyTo(container), data, beside, overlays));
        store.mountIn(List.of(of(name)));
        binds.checkOut(container, of(name));
        return of(name);
    }

    private Volumes of(String machine) {
        return Objects.requireNonNull(containers.get(machine));
    }

    /// Lists the files that a machine has synced where its disk's faults have no effect, by their paths in its container.
    List<Path> listSyncedOutsideVolumes(String machine) {
        return Stream.ofNullable(disks.get(machine))
                .flatMap(disk -> disk.syncedDurableFiles().stream())
                .flatMap(file -> of(machine).pathOf(file).stream())
                .toList();
    }

    /// Gives up the overlays, after all programs have ended.
    FileNotes close() throws IOException {
        List<String> spared =
                shared.spared().stream()
                        .flatMap(file ->
                                disks.keySet().stream()
                                        .flatMap(machine -> describe(machine, file).stream())
                                        .limit(1))
                        .toList();
        disks.values().forEach(Disk::release);
        overlays.close();
        return new FileNotes(spared, store.unreadable(), overlays.whyCopied().orElse(""));
    }

    private Optional<String> describe(String machine, Path file) {
        return of(machine).pathOf(file).map(path -> path + " (" + machine + ")");
    }
}
