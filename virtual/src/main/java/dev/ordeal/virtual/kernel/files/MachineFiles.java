package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.world.Host;

/// What the files of a machine look like to all its programs, also to those that follow each other.
final class MachineFiles {
    final FileView view = new FileView();

    final Fifos pipes = new Fifos();

    static MachineFiles of(Host host) {
        return host.attachments.get(MachineFiles.class, MachineFiles::new);
    }
}
