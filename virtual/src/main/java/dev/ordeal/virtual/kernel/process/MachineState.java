package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.Inotify;
import dev.ordeal.virtual.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The programs that run on a machine, and their inotify instances.
public final class MachineState {
    /// Those that wait for events of its files.
    private final List<Inotify> inotifies = new ArrayList<>(0);

    private final List<Program> programs = new ArrayList<>(1);

    static MachineState of(Host host) {
        return host.attachments.get(MachineState.class, MachineState::new);
    }

    void add(Program program) {
        programs.add(program);
    }

    void remove(Program program) {
        programs.remove(program);
    }

    /// What its processes have file descriptors of.
    public Stream<FileDescription> openDescriptions() {
        return programs.stream()
                .flatMap(program -> program.processes().alive().stream())
                .flatMap(process -> process.fds.all().stream())
                .distinct();
    }

    public void add(Inotify reader) {
        inotifies.add(reader);
    }

    /// The kernel has carried out a call, and may have changed a file.
    void pollInotify() {
        if (!inotifies.isEmpty()) {
            inotifies.removeIf(FileDescription::isClosed);
            List.copyOf(inotifies).forEach(Inotify::poll);
        }
    }
}
