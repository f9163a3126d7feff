package dev.ordeal.virtual.kernel.sockets;

import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The names, ports and inodes that the sockets of a machine have taken.
final class MachineSockets {
    /// By their abstract names, or by the inodes of their files.
    final Map<String, UnixSocket> sockets = new HashMap<>();

    final List<TcpSocket> boundSockets = new ArrayList<>();

    /// How many Unix sockets have left their names to the kernel.
    int namesGiven;

    /// Far from those of files.
    private int socketInodes = 1 << 30;

    static MachineSockets of(Host host) {
        return host.attachments.get(MachineSockets.class, MachineSockets::new);
    }

    /// The table for a name of a Unix socket. A file may be in a volume that other machines share.
    static Map<String, UnixSocket> unixSockets(Program program, String name) {
        return name.startsWith("@")
                ? of(program.host).sockets
                : program.fileState.get(MachineSockets.class, MachineSockets::new).sockets;
    }

    int newSocketInode() {
        return socketInodes++;
    }
}
