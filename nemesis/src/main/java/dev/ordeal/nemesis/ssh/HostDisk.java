package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.helper.HelperProcess;
import java.io.IOException;
import java.util.Optional;

/// The disk that has the run's directory on a host. When it is full, this tells whether the nodes have filled it, which is the
/// system's fault, or other programs, which is an incident. Thread-safe.
final class HostDisk {
    /// With less than this left, the disk is full.
    private static final Space RESERVE = new Space(1 << 20, 1);

    /// What any system may use. A disk that had less room than this was too small.
    private static final Space MODEST_USE = new Space(16 << 20, 256);

    private final RemoteHost host;
    private final HelperProcess helper;
    private Space freeAtStart;
    private Space usedAtStart;
    private long lastHadRoomNanos = System.nanoTime();

    /// Whether the nodes have filled the disk, and it is still full. Their files are not measured again meanwhile.
    private boolean isFilledByNodes;

    /// A disk that others have filled.
    ///
    /// @param lastHadRoomNanos when it was last seen with room
    record Full(long lastHadRoomNanos, String sentence) {}

    private record Space(long bytes, long inodes) {
        Space minus(Space other) {
            return new Space(bytes - other.bytes, inodes - other.inodes);
        }
    }

    HostDisk(RemoteHost host) throws IOException {
        this.host = host;
        String directory = host.directory().toString();
        helper =
                RemoteHost.talkTo(
                        host.spawnHelper(
                                0, RemoteHost.NO_NAMESPACES, host.helper(), "files", directory));
        freeAtStart = measure("free");
        usedAtStart = measure("usage");
    }

    /// Sends the helper the request `free` or `usage`.
    private Space measure(String request) throws IOException {
        String[] numbers = helper.ask(request).split(" ", 2);
        return new Space(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    /// Counts the nodes' use from now on, so that Ordeal's own uploads are not taken for theirs. Returns this disk.
    synchronized HostDisk resetBaseline() throws IOException {
        freeAtStart = measure("free");
        usedAtStart = measure("usage");
        return this;
    }

    synchronized boolean hasRoom() {
        return freeAtStart.bytes >= MODEST_USE.bytes && freeAtStart.inodes >= MODEST_USE.inodes;
    }

    synchronized String describeRoom() {
        String freeSpace =
                "%s MiB are free in %s"
                        .formatted(freeAtStart.bytes >> 20, host.directory().getParent());
        return hasRoom()
                ? freeSpace
                : "%s, with %s inodes: free some, or name another directory, as in --hosts %s:/srv/tests"
                        .formatted(freeSpace, freeAtStart.inodes, host.name());
    }

    /// Returns the failure if the disk is full, unless the nodes have taken more of its room than all other programs.
    synchronized Optional<Full> findFilledByOthers() throws IOException {
        long askedNanos = System.nanoTime();
        Space free = measure("free");
        boolean lacksBytes = free.bytes < RESERVE.bytes;
        if (!lacksBytes && free.inodes >= RESERVE.inodes) {
            lastHadRoomNanos = askedNanos;
            isFilledByNodes = false;
            return Optional.empty();
        }
        if (!isFilledByNodes) {
            Space ofNodes = measure("usage").minus(usedAtStart);
            Space ofOthers = freeAtStart.minus(free).minus(ofNodes);
            isFilledByNodes =
                    lacksBytes
                            ? ofNodes.bytes >= Math.max(ofOthers.bytes, MODEST_USE.bytes)
                            : ofNodes.inodes >= Math.max(ofOthers.inodes, MODEST_USE.inodes);
        }
        if (isFilledByNodes) {
            return Optional.empty();
        }
        String sentence =
                "the disk of %s on the host %s %s"
                        .formatted(
                                host.directory().getParent(),
                                host.name(),
                                lacksBytes ? "is full" : "has no inodes left");
        return Optional.of(new Full(lastHadRoomNanos, sentence));
    }
}
