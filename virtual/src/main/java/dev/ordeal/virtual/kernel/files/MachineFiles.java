package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.process.RootFs;
import org.jspecify.annotations.Nullable;

/// What the files of a machine look like to all its programs, also to those that follow each other, and to machines that share files with it.
final class MachineFiles {
    final FileView view;
    final Fifos pipes = new Fifos();

    private MachineFiles(@Nullable RootFs image) {
        view = new FileView(new Inodes(image == null ? path -> false : image.overlays()::contains));
    }

    static MachineFiles of(Program program) {
        return program.fileState.get(
                MachineFiles.class, () -> new MachineFiles(program.paths.image));
    }
}
