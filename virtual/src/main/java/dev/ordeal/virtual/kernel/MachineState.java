package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/// What all programs of a machine share, also those that follow each other: what its files look like, and the pipes and sockets
/// that have names in its folders.
final class MachineState {
    private static final Map<Host, MachineState> ALL = new WeakHashMap<>();

    final FileView view = new FileView();
    final NamedPipes pipes = new NamedPipes();
    final Map<String, LocalSocket> sockets = new HashMap<>();
    final List<TcpSocket> boundSockets = new ArrayList<>();

    /// How many local sockets have left their names to the kernel.
    int namesGiven;

    /// Those that wait for news of its files.
    private final List<FileNews> news = new ArrayList<>(0);

    private final List<LinuxProgram> programs = new ArrayList<>(1);

    /// Far from those of files.
    private int socketInodes = 1 << 30;

    static MachineState of(Host host) {
        return ALL.computeIfAbsent(host, each -> new MachineState());
    }

    void begins(LinuxProgram program) {
        programs.add(program);
    }

    void ends(LinuxProgram program) {
        programs.remove(program);
    }

    /// Those that its processes have descriptors of.
    List<Socket> openSockets() {
        return programs.stream()
                .flatMap(program -> program.processes().alive().stream())
                .flatMap(process -> process.descriptors.all().stream())
                .filter(Socket.class::isInstance)
                .map(Socket.class::cast)
                .distinct()
                .toList();
    }

    int newSocketInode() {
        return socketInodes++;
    }

    void add(FileNews reader) {
        news.add(reader);
    }

    /// The kernel has carried out a call, and may have changed a file.
    void looksForNews() {
        if (!news.isEmpty()) {
            news.removeIf(Description::isClosed);
            List.copyOf(news).forEach(FileNews::looks);
        }
    }
}
