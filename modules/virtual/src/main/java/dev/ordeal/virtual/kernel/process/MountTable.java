package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The file systems that a program sees, the same on each host. Each has a device of its own, because programs compare `st_dev`: to find
/// mount points, or, as MariaDB does, to tell a disk from `/dev/shm`.
public final class MountTable {
    /// A mounted file system.
    ///
    /// @param minor the number of its device, whose major number is 0
    public record Entry(int id, int minor, String target, String type, boolean isWritable) {
        public long device() {
            return (minor & 0xff) | (minor & ~0xffL) << 12;
        }

        public boolean isTmpfs() {
            return type.equals("tmpfs");
        }

        private String source() {
            return type.equals("ext4") ? "/dev/disk" + minor : type;
        }

        private String access() {
            return isWritable ? "rw" : "ro";
        }

        private String escapedTarget() {
            return target.replace("\\", "\\134")
                    .replace(" ", "\\040")
                    .replace("\t", "\\011")
                    .replace("\n", "\\012");
        }
    }

    /// For pipes, sockets and files in memory, which are mounted nowhere.
    private static final Entry ANONYMOUS = new Entry(0, 5, "", "tmpfs", true);

    /// A later one hides an earlier one.
    private final List<Entry> entries = new ArrayList<>();

    MountTable(boolean isRootWritable, List<Mount> mounts) {
        add(1, "/", "ext4", isRootWritable);
        add(2, "/proc", "proc", true);
        add(3, "/dev", "tmpfs", false);
        add(4, "/sys", "sysfs", false);
        Map<Path, Integer> minors = new HashMap<>();
        for (Mount each : mounts) {
            minors.putIfAbsent(each.source(), ANONYMOUS.minor + 1 + minors.size());
            String type = each.target().equals("/dev/shm") ? "tmpfs" : "ext4";
            add(minors.get(each.source()), each.target(), type, each.isWritable());
        }
    }

    private void add(int minor, String target, String type, boolean isWritable) {
        entries.add(new Entry(entries.size() + 1, minor, target, type, isWritable));
    }

    /// The file system of a file.
    ///
    /// @param path as the kernel tells it
    public Entry of(String path) {
        return path.startsWith("/") && !path.startsWith("/memfd:")
                ? lastAbove(path, entries)
                : ANONYMOUS;
    }

    private Entry lastAbove(String path, List<Entry> candidates) {
        for (Entry each : candidates.reversed()) {
            if (Paths.isBelow(path, each.target)) {
                return each;
            }
        }
        return entries.getFirst();
    }

    /// The text of `/proc/mounts`.
    public String mounts() {
        return entries.stream()
                .map(each ->
                        "%s %s %s %s,noatime 0 0\n"
                                .formatted(
                                        each.source(),
                                        each.escapedTarget(),
                                        each.type,
                                        each.access()))
                .collect(Collectors.joining());
    }

    /// The text of `/proc/PID/mountinfo`.
    public String mountinfo() {
        return entries.stream().map(this::mountinfo).collect(Collectors.joining());
    }

    private String mountinfo(Entry entry) {
        Entry parent = lastAbove(entry.target, entries.subList(0, entry.id - 1));
        return "%s %s 0:%s / %s %s,noatime - %s %s rw\n"
                .formatted(
                        entry.id,
                        parent.id,
                        entry.minor,
                        entry.escapedTarget(),
                        entry.access(),
                        entry.type,
                        entry.source());
    }
}
