package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.Inotify;
import java.util.ArrayList;
import java.util.List;

/// The inotify instances that may hear of what a program does to files.
public final class Inotifies {
    private final List<Inotify> readers = new ArrayList<>(0);

    public void add(Inotify reader) {
        readers.add(reader);
    }

    /// The kernel has carried out a call, and may have changed a file.
    void poll() {
        if (!readers.isEmpty()) {
            readers.removeIf(FileDescription::isClosed);
            List.copyOf(readers).forEach(Inotify::poll);
        }
    }
}
