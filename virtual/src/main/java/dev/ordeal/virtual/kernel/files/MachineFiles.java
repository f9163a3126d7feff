package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.world.Host;
import java.util.Map;
import java.util.WeakHashMap;

/// What the files of a machine look like to all its programs, also to those that follow each other.
final class MachineFiles {
    private static final Map<Host, MachineFiles> ALL = new WeakHashMap<>();

    final FileView view = new FileView();

    final Fifos pipes = new Fifos();

    static MachineFiles of(Host host) {
        return ALL.computeIfAbsent(host, each -> new MachineFiles());
    }
}
