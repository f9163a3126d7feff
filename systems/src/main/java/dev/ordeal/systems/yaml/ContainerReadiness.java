package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.systems.compose.ServiceImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A service of a compose file is ready when it listens and its health check passes. The check alone would not do: it is asked much
/// sooner than Docker does, and databases pass it while they still initialize.
final class ContainerReadiness implements Readiness {
    /// A service that has opened none of its likely ports by then is taken to have none.
    private static final long GUESS_NANOS = 10_000_000_000L;

    private static final Duration CHECK_LIMIT = Duration.ofSeconds(30);

    /// Each check starts a program, which takes real time.
    private static final long PAUSE_NANOS = 100_000_000;

    private final ServiceImage image;
    private final @Nullable Readiness listens;
    private final UserCommands commands;
    private final AtomicLong firstAskedNanos = new AtomicLong(-1);
    private volatile boolean hasListened;

    /// @param listens null: nobody has said at which port
    ContainerReadiness(ServiceImage image, @Nullable Readiness listens, UserCommands commands) {
        this.image = image;
        this.listens = listens;
        this.commands = commands;
    }

    @Override
    public boolean holds(Placement node, Duration timeout) throws IOException {
        if (listens == null ? isYetToListen(node, timeout) : !listens.holds(node, timeout)) {
            return false;
        }
        List<String> check = image.healthcheck();
        if (check.isEmpty()) {
            return true;
        }
        Shell.Exit exit = commands.onNode(node.id(), check, CHECK_LIMIT);
        if (exit.code() != 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
            String last = (exit.output() + exit.errors()).strip().replaceFirst("(?s).*\n", "");
            throw new IOException("its healthcheck fails" + (last.isEmpty() ? "" : ": " + last));
        }
        return true;
    }

    private boolean isYetToListen(Placement node, Duration timeout) {
        List<Integer> ports = image.likelyPorts();
        firstAskedNanos.compareAndSet(-1, System.nanoTime());
        if (ports.isEmpty() || ports.stream().anyMatch(port -> accepts(node, port, timeout))) {
            hasListened = true;
            return false;
        }
        return hasListened || System.nanoTime() - firstAskedNanos.get() < GUESS_NANOS;
    }

    private static boolean accepts(Placement node, int port, Duration timeout) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.id().name(), port), (int) timeout.toMillis());
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
