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

    static MachineState of(Host host) {
        return ALL.computeIfAbsent(host, each -> new MachineState());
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
