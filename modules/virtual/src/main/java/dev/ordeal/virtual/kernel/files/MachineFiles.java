package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.kernel.process.Inodes;
import dev.ordeal.virtual.kernel.process.Program;

/// What the files of a machine look like to all its programs, also to those that follow each other, and to machines that share files with it.
final class MachineFiles {
    final FileView view;
    final Fifos pipes = new Fifos();

    private MachineFiles(Inodes inodes) {
        view = new FileView(inodes);
    }

    static MachineFiles of(Program program) {
        return program.fileState.get(MachineFiles.class, () -> new MachineFiles(program.inodes));
    }
}
