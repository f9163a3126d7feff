package dev.ordeal.virtual.kernel.fd;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The descriptors of a process whose calls are answered here. The kernel has the others, those of files among them.
public final class FdTable {
    private final Map<Integer, FileDescription> open = new TreeMap<>();
    private final TreeSet<Integer> closedByExec = new TreeSet<>();

    /// What is known of the kernel's own descriptors, until they are closed.
    private final Map<Integer, @Nullable OpenFile> files = new TreeMap<>();

    /// How many of those that are answered here were closed.
    public long closings;

    public @Nullable FileDescription get(long fd) {
        return open.get((int) fd);
    }

    /// Whether it was looked up what is behind one of the kernel's descriptors.
    public boolean knowsFile(int fd) {
        return files.containsKey(fd);
    }

    /// The file behind one of the kernel's descriptors; null if it is on no disk of the machine.
    public @Nullable OpenFile file(int fd) {
        return files.get(fd);
    }

    public void file(int fd, @Nullable OpenFile file) {
        files.put(fd, file);
    }

    public void put(int fd, FileDescription description, boolean cloexec) {
        close(fd);
        open.put(fd, description);
        setCloexec(fd, cloexec);
    }

    public void setCloexec(int fd, boolean on) {
        if (on) {
            closedByExec.add(fd);
        } else {
            closedByExec.remove(fd);
        }
    }

    public void close(int fd) {
        files.remove(fd);
        closedByExec.remove(fd);
        FileDescription closed = open.remove(fd);
        if (closed != null) {
            closings++;
            closed.release();
        }
    }

    /// Those in a range, both ends included.
    public List<Integer> between(long first, long last) {
        return open.keySet().stream().filter(each -> each >= first && each <= last).toList();
    }

    public void closeFiles(long first, long last) {
        files.keySet().removeIf(each -> each >= first && each <= last);
    }

    /// What a forked process has.
    public FdTable copy() {
        FdTable copy = new FdTable();
        open.forEach((fd, description) -> {
            description.share();
            copy.open.put(fd, description);
        });
        copy.closedByExec.addAll(closedByExec);
        copy.files.putAll(files);
        return copy;
    }

    public void exec() {
        for (int each : new ArrayList<>(closedByExec)) {
            close(each);
        }
        files.clear();
    }

    public void closeAll() {
        for (int each : new ArrayList<>(open.keySet())) {
            close(each);
        }
        files.clear();
    }

    public List<FileDescription> all() {
        return List.copyOf(open.values());
    }
}
