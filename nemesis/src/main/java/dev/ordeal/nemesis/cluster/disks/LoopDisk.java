package dev.ordeal.nemesis.cluster.disks;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A disk for the data of one node: a file system in a file, mounted through a loop device. It can be full, and it can lose its power:
/// a copy of the file has only what the kernel has written to the disk, which is what programs have synced, and perhaps more. This
/// works for every program.
///
/// The file takes only as much room as its content, in another small file system, the pool. When the pool is full, the disk still
/// shows free space, and programs can write, but the kernel cannot write new blocks to the disk: syncs fail, and the data are lost.
/// While the pool is frozen, programs can write and read, but syncs wait.
///
/// ```
/// ordeal-disk-PID.img → pool/ordeal-disk-PID.img → disk/data → data
/// ```
///
/// A node in a mount namespace of its own sees the disk if it has a copy of the mounts, made after [#share(Path)], or if it gets its
/// folder with everything that is mounted there when it starts.
///
/// It needs Linux and the rights of root. One thread at a time.
public final class LoopDisk implements AutoCloseable {
    private static final String SIZE = "2G";

    private static final String POOL_SIZE = "3G";

    /// The beginning of the disk, with its journal and tables. It always has room in the pool, so that only data are lost.
    private static final String TABLES_SIZE = "22M";

    /// The name of the file has the id of the process that made it, so that a later one can remove what is left over.
    private static final Pattern FILE =
            Pattern.compile(
                    "(?<cluster>/.+)/[^/]+/ordeal-disk-(?<process>\\d+)\\.img( \\(deleted\\))?");

    private static final int LEAST_ROOM_BYTES = 1 << 16;

    /// Finds the limits of requests to the disk. The kernel keeps them for the next user of the same loop device.
    private static final String REQUESTS =
            "requests=/sys/block/$(basename $(findmnt -n -o SOURCE disk))/queue; ";

    /// Lets the disk take requests of the usual size again.
    private static final String USUAL_REQUESTS =
            REQUESTS + "cat $requests/max_hw_sectors_kb > $requests/max_sectors_kb";

    /// A shorter time would not differ from that of a sync on a busy machine.
    private static final Duration LEAST_FROZEN = Duration.ofMillis(20);

    private static final Duration PROBE_TIME = Duration.ofMillis(800);

    private static final class Here {
        static final Optional<String> WHY_NOT = tryOut();

        private static Optional<String> tryOut() {
            try {
                Path cluster = Files.createTempDirectory("ordeal-disk-");
                try {
                    open(cluster, "node").close();
                } finally {
                    run(cluster, "rm -rf \"$PWD\"", Map.of());
                }
                return Optional.empty();
            } catch (IOException | ClusterException e) {
                return Optional.of(
                        "each node needs a disk of its own for that, which takes Linux, root, loop devices and mkfs.ext4 (%s)"
                                .formatted(e.getMessage()));
            }
        }
    }

    private final Path folder;
    private final Map<String, String> names;
    private volatile boolean filled;
    private volatile boolean failsSyncs;

    /// How long the pool is frozen each time; zero: never.
    private volatile Duration frozen = Duration.ZERO;

    private @Nullable Process freezer;

    private LoopDisk(Path folder) {
        this.folder = folder;
        this.names = Map.of("IMAGE", "ordeal-disk-" + ProcessHandle.current().pid() + ".img");
    }

    /// Why there can be no such disks here; empty if there can be. The first call takes a tenth of a second.
    public static Optional<String> whyNot() {
        return Here.WHY_NOT;
    }

    /// Makes an empty disk for a node. Nothing else may be mounted in the folder of the cluster.
    static LoopDisk open(Path cluster, String node) {
        run(cluster, "mkdir -p \"$NODE\"", Map.of("NODE", node));
        LoopDisk disk = new LoopDisk(cluster.resolve(node));
        disk.mount();
        return disk;
    }

    /// Shows the disks in this folder, also later ones, in copies of this mount namespace.
    static void share(Path cluster) {
        run(
                Path.of("/"),
                """
                mkdir -p "$CLUSTER"
                mount --bind "$CLUSTER" "$CLUSTER"
                mount --make-shared "$CLUSTER"
                """,
                Map.of("CLUSTER", cluster.toString()));
    }

    static void unshare(Path cluster) {
        run(
                Path.of("/"),
                "if mountpoint -q \"$CLUSTER\"; then umount -l \"$CLUSTER\" || true; fi",
                Map.of("CLUSTER", cluster.toString()));
    }

    private void mount() {
        script(
                """
                truncate -s %s "$IMAGE"
                mkfs.ext4 -q -F -m 0 -N 64 -O ^has_journal,^resize_inode -E lazy_itable_init=0 "$IMAGE"
                mkdir -p pool disk data
                mount -o loop,noatime "$IMAGE" pool
                truncate -s %s "pool/$IMAGE"
                mkfs.ext4 -q -F -m 0 -N 20000 -J size=16 -O ^resize_inode \
                  -E packed_meta_blocks=1,lazy_itable_init=0,lazy_journal_init=0 "pool/$IMAGE"
                """
                        .formatted(POOL_SIZE, SIZE));
        mountDisk();
        script("mkdir disk/data && sync -f disk");
        mountData();
    }

    private void mountDisk() {
        script(
                """
                fallocate -l %s "pool/$IMAGE"
                mount -o loop "pool/$IMAGE" disk
                """
                        .formatted(TABLES_SIZE));
    }

    private void mountData() {
        script("mount --bind disk/data data");
    }

    /// Loses everything that is not on the disk yet. The processes of the node may be stopped, but not run; `end` ends them after the state
    /// of the disk was taken.
    void losePower(Runnable end) {
        // The copy is the state at one moment if nothing was written meanwhile.
        script(
                """
                device=$(findmnt -n -o SOURCE disk)
                written() { awk '{ print $5, $7, $9 }' "/sys/block/${device#/dev/}/stat"; }
                for attempt in $(seq 100); do
                  sync -f pool
                  before=$(written)
                  cp --sparse=always "pool/$IMAGE" after.img
                  if [ "$(written)" = "$before" ] && [ "${before##* }" = 0 ]; then exit 0; fi
                done
                echo "the disk is never idle"
                exit 1
                """);
        end.run();
        script(USUAL_REQUESTS);
        script(
                """
                umount -l data
                umount -l disk
                rm -f pool/balloon* "pool/$IMAGE"
                mv after.img "pool/$IMAGE"
                """);
        mountDisk();
        mountData();
        // What fills the disk, or no longer does, may not have reached it.
        if (filled) {
            fill();
        } else {
            empty();
        }
        if (failsSyncs) {
            fillPool();
        }
    }

    /// Lets syncs wait, each for at most about this time; zero: they do not wait.
    void slowSyncs(Duration longest) {
        Duration wanted =
                longest.isPositive() && longest.compareTo(LEAST_FROZEN) < 0
                        ? LEAST_FROZEN
                        : longest;
        if (wanted.equals(frozen)) {
            return;
        }
        thaw();
        if (wanted.isPositive()) {
            freeze(wanted);
        }
    }

    /// The script thaws the pool whenever its input ends, also because this process was killed. It stays in the pool, so that it can
    /// never freeze the file system below. It and its commands hold a lock on the folder.
    private void freeze(Duration time) {
        try {
            freezer =
                    shell(
                                    folder,
                                    """
                                    trap '' INT TERM HUP
                                    exec 9< .
                                    flock 9
                                    cd pool
                                    mountpoint -q .
                                    waited=0
                                    while true; do
                                      fsfreeze -f .
                                      read -r -t "$FROZEN" || waited=$?
                                      fsfreeze -u .
                                      if [ $waited -le 128 ]; then exit; fi
                                      read -r -t 0.02 || waited=$?
                                      if [ $waited -le 128 ]; then exit; fi
                                    done
                                    """,
                                    Map.of("FROZEN", Double.toString(time.toNanos() / 1e9)))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            frozen = time;
        } catch (IOException e) {
            throw new ClusterException("the disk in " + folder + ": " + e.getMessage(), e);
        }
    }

    private void thaw() {
        Process running = freezer;
        if (running == null) {
            return;
        }
        try {
            running.getOutputStream().close();
            running.waitFor();
        } catch (IOException e) {
            throw new ClusterException("the disk in " + folder + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // If the script of freeze() was killed, its last fsfreeze may still be running. Wait for
        // its lock, so that it cannot freeze the pool after this has thawed it.
        script("flock . fsfreeze -u pool 2> /dev/null || true");
        freezer = null;
        frozen = Duration.ZERO;
    }

    /// Syncs new files for most of a second, and returns the longest time that it took, if syncs wait.
    Optional<Duration> slowSync() {
        Duration expected = frozen.dividedBy(2);
        long began = System.nanoTime();
        Duration longest = Duration.ZERO;
        do {
            long before = System.nanoTime();
            // An empty file can be synced even while the disk is full or fails to sync data.
            syncFailure(0);
            Duration took = Duration.ofNanos(System.nanoTime() - before);
            longest = took.compareTo(longest) > 0 ? took : longest;
        } while (longest.compareTo(expected) < 0
                && System.nanoTime() - began < PROBE_TIME.toNanos());
        return expected.isPositive() && longest.compareTo(expected) >= 0
                ? Optional.of(longest)
                : Optional.empty();
    }

    /// Lets syncs fail. No process of the node may run when this begins, so that no write meets the last free blocks.
    void failSyncs() {
        failsSyncs = true;
        fillPool();
    }

    private void fillPool() {
        // The kernel reports a request as complete if only its beginning was written.
        script(REQUESTS + "echo 4 > $requests/max_sectors_kb");
        // Blocks that were in use before would still have room.
        script("sync -f disk && sync -f pool && fstrim disk");
        script("fallocate -l $(df -B1 --output=avail pool | tail -1) pool/balloon || true");
        script("cat /dev/zero > pool/balloon-2 2> /dev/null || true");
    }

    /// Lets syncs succeed again. The disk has only what reached it, as after a power loss. The same holds for the processes of the node.
    void repair(Runnable end) {
        failsSyncs = false;
        losePower(end);
    }

    /// Syncs a new file, and returns why that failed; empty if it did not.
    Optional<String> syncFailure() {
        return syncFailure(LEAST_ROOM_BYTES);
    }

    private Optional<String> syncFailure(int bytes) {
        try {
            Path file = Files.createTempFile(folder.resolve("disk"), "probe-", "");
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.allocate(bytes));
                channel.force(true);
            } finally {
                Files.delete(file);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    void fill() {
        filled = true;
        script("fallocate -l $(df -B1 --output=avail disk | tail -1) disk/filler || true");
        script("cat /dev/zero > disk/filler-2 2> /dev/null || true");
    }

    void empty() {
        filled = false;
        script("rm -f disk/filler disk/filler-2");
    }

    /// Whether the disk is full or fails to sync. A program may have removed a file of its own since then, so that there is some room.
    boolean isUnwritable() {
        return filled || failsSyncs;
    }

    boolean isFull() {
        return Long.parseLong(script("df -B1 --output=avail disk | tail -1").strip())
                < LEAST_ROOM_BYTES;
    }

    /// Copies the data into the folder, and removes the disk.
    @Override
    public void close() {
        thaw();
        script(
                """
                if mountpoint -q data; then
                  cp -a data data.copy
                  umount -l data
                  rm -rf --one-file-system data
                  mv data.copy data
                fi
                if mountpoint -q disk; then
                  %s
                  umount -l disk
                fi
                if mountpoint -q pool; then umount -l pool; fi
                rmdir disk pool
                rm -f "$IMAGE" after.img
                """
                        .formatted(USUAL_REQUESTS));
    }

    /// Removes the disks of processes that were killed. Their data remain in the files. Another user's disks also remain.
    static void removeOrphans() {
        try (Stream<Path> devices = Files.list(Path.of("/sys/block"))) {
            Map<Path, Path> clusters = new HashMap<>();
            for (Path device : devices.toList()) {
                Path file = device.resolve("loop/backing_file");
                if (Files.exists(file)) {
                    clusterOfOrphan(Files.readString(file).strip())
                            .ifPresent(cluster -> clusters.put(device, cluster));
                }
            }
            Set<Path> orphans = clusters.keySet();
            // A disk cannot be unmounted while its pool is frozen.
            orphans.forEach(device -> atMounts(device, "fsfreeze -u \"$at\""));
            orphans.forEach(device -> atMounts(device, "umount -l \"$at\""));
            Set.copyOf(clusters.values()).forEach(LoopDisk::unshare);
        } catch (IOException e) {
            // Without such a folder there are no disks. A device may also disappear meanwhile.
        }
    }

    /// The folder of the cluster that had this disk; empty if its process still runs, or the file is no disk of ours.
    private static Optional<Path> clusterOfOrphan(String file) {
        Matcher ours = FILE.matcher(file);
        return ours.matches() && ProcessHandle.of(Long.parseLong(ours.group("process"))).isEmpty()
                ? Optional.of(Path.of(ours.group("cluster")))
                : Optional.empty();
    }

    private static void atMounts(Path device, String command) {
        run(
                Path.of("/"),
                "findmnt -n -o TARGET -S \"$DEVICE\" | while read -r at; do %s 2> /dev/null || true; done"
                        .formatted(command),
                Map.of("DEVICE", "/dev/" + device.getFileName()));
    }

    private String script(String text) {
        return run(folder, text, names);
    }

    private static ProcessBuilder shell(Path folder, String text, Map<String, String> names) {
        ProcessBuilder shell =
                new ProcessBuilder(List.of("bash", "-e", "-c", text))
                        .directory(folder.toFile())
                        .redirectErrorStream(true);
        shell.environment().putAll(names);
        return shell;
    }

    private static String run(Path folder, String text, Map<String, String> names) {
        try {
            Command script = Command.run(shell(folder, text, names));
            if (!script.succeeded()) {
                throw new ClusterException(
                        "the disk in " + folder + ": " + script.said().replace('\n', ' '));
            }
            return script.said();
        } catch (IOException e) {
            throw new ClusterException("the disk in " + folder + ": " + e.getMessage(), e);
        }
    }
}
