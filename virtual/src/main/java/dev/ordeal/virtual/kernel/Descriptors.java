package dev.ordeal.virtual.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The descriptors of a process whose calls are answered here. The kernel has the others, those of files among them.
final class Descriptors {
    private final Map<Integer, Description> open = new TreeMap<>();
    private final TreeSet<Integer> closedByExec = new TreeSet<>();

    /// What is known of the kernel's own descriptors, until they are closed.
    private final Map<Integer, @Nullable OpenFile> files = new TreeMap<>();

    /// How many of those that are answered here were closed.
    long closings;

    @Nullable Description get(long descriptor) {
        return open.get((int) descriptor);
    }

    /// Whether it was looked up what is behind one of the kernel's descriptors.
    boolean knowsFile(int descriptor) {
        return files.containsKey(descriptor);
    }

    /// The file behind one of the kernel's descriptors; null if it is on no disk of the machine.
    @Nullable OpenFile file(int descriptor) {
        return files.get(descriptor);
    }

    void file(int descriptor, @Nullable OpenFile file) {
        files.put(descriptor, file);
    }

    void put(int descriptor, Description description, boolean closesOnExec) {
        close(descriptor);
        open.put(descriptor, description);
        closesOnExec(descriptor, closesOnExec);
    }

    void closesOnExec(int descriptor, boolean on) {
        if (on) {
            closedByExec.add(descriptor);
        } else {
            closedByExec.remove(descriptor);
        }
    }

    void close(int descriptor) {
        files.remove(descriptor);
        closedByExec.remove(descriptor);
        Description closed = open.remove(descriptor);
        if (closed != null) {
            closings++;
            closed.release();
        }
    }

    /// Those in a range, both ends included.
    List<Integer> between(long first, long last) {
        return open.keySet().stream().filter(each -> each >= first && each <= last).toList();
    }

    void closeFiles(long first, long last) {
        files.keySet().removeIf(each -> each >= first && each <= last);
    }

    /// What a forked process has.
    Descriptors copy() {
        Descriptors copy = new Descriptors();
        open.forEach((descriptor, description) -> {
            description.share();
            copy.open.put(descriptor, description);
        });
        copy.closedByExec.addAll(closedByExec);
        copy.files.putAll(files);
        return copy;
    }

    void exec() {
        for (int each : new ArrayList<>(closedByExec)) {
            close(each);
        }
        files.clear();
    }

    void closeAll() {
        for (int each : new ArrayList<>(open.keySet())) {
            close(each);
        }
        files.clear();
    }

    List<Description> all() {
        return List.copyOf(open.values());
    }
}
