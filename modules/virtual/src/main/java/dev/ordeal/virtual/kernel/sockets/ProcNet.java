package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET6;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_DGRAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_CLOSE;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_ESTABLISHED;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_LISTEN;

import dev.ordeal.virtual.kernel.abi.Structs.SockaddrIn;
import dev.ordeal.virtual.kernel.abi.Structs.SockaddrIn6;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.MachineState;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The sockets of a machine as `/proc/net/tcp` and its relatives list them. Start scripts wait until `ss`, `netstat` or `lsof` finds a
/// port there. The real kernel knows none of them.
public final class ProcNet {
    private static final Pattern TABLE =
            Pattern.compile("/proc/(?:self/|thread-self/|\\d+/)?net/(tcp|udp)(6?)");

    private ProcNet() {}

    /// What a process reads at a path; null if that is no such table.
    public static @Nullable String text(LinuxProcess reader, String path) {
        Matcher table = TABLE.matcher(path);
        if (!table.matches()) {
            return null;
        }
        int type = table.group(1).equals("tcp") ? SOCK_STREAM : SOCK_DGRAM;
        int family = table.group(2).isEmpty() ? AF_INET : AF_INET6;
        int user = reader.users().seen((int) Linux.call(SystemCall.GETUID, 0, 0, 0));
        StringBuilder text = new StringBuilder(head(family));
        int rows = 0;
        for (Socket each : openSockets(reader.program.machine)) {
            if (each.type() == type && each.family() == family && isListed(each)) {
                text.append(row(rows++, each, user));
            }
        }
        return text.toString();
    }

    private static List<Socket> openSockets(MachineState machine) {
        return machine.openDescriptions()
                .filter(Socket.class::isInstance)
                .map(Socket.class::cast)
                .toList();
    }

    private static String head(int family) {
        boolean isLong = family == AF_INET6;
        return "  sl  local_address %s   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n"
                .formatted(isLong ? "remote_address" : "rem_address");
    }

    private static boolean isListed(Socket socket) {
        return socket.type() == SOCK_DGRAM ? socket.hasPort() : state(socket) != TCP_CLOSE;
    }

    private static int state(Socket socket) {
        if (socket.isListening()) {
            return TCP_LISTEN;
        }
        return socket.remoteName() == null ? TCP_CLOSE : TCP_ESTABLISHED;
    }

    private static String row(int number, Socket socket, int user) {
        byte[] remote = socket.remoteName();
        return String.format(
                Locale.ROOT,
                "%4d: %s %s %02X 00000000:%08X 00:00000000 00000000 %5d        0 %d 1 0000000000000000 100 0 0 10 0\n",
                number,
                address(socket.localName()),
                address(remote == null ? Sockaddr.of(socket.family(), null) : remote),
                state(socket),
                socket.available(),
                user,
                socket.inode());
    }

    /// The address stands as numbers of four bytes each, as the processor reads them.
    private static String address(byte[] name) {
        ByteBuffer words = ByteBuffer.wrap(name).order(ByteOrder.LITTLE_ENDIAN);
        boolean isLong = name[0] == AF_INET6;
        StringBuilder text = new StringBuilder();
        int from = isLong ? SockaddrIn6.SIN6_ADDR : SockaddrIn.SIN_ADDR;
        int to = isLong ? SockaddrIn6.SIN6_SCOPE_ID : SockaddrIn.SIN_ZERO;
        for (int at = from; at < to; at += Integer.BYTES) {
            text.append(String.format(Locale.ROOT, "%08X", words.getInt(at)));
        }
        return text + String.format(Locale.ROOT, ":%04X", Sockaddr.internet(name).getPort());
    }
}
