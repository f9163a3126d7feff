package dev.ordeal.virtual.kernel.sockets;

import dev.ordeal.virtual.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/// The names, ports and inodes that the sockets of a machine have taken.
final class MachineSockets {
    private static final Map<Host, MachineSockets> ALL = new WeakHashMap<>();

    final Map<String, UnixSocket> sockets = new HashMap<>();

    final List<TcpSocket> boundSockets = new ArrayList<>();

    /// How many Unix sockets have left their names to the kernel.
    int namesGiven;

    /// Far from those of files.
    private int socketInodes = 1 << 30;

    static MachineSockets of(Host host) {
        return ALL.computeIfAbsent(host, each -> new MachineSockets());
    }

    int newSocketInode() {
        return socketInodes++;
    }
}
