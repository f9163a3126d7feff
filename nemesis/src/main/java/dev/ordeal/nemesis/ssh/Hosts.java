package dev.ordeal.nemesis.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Workers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The connections of one run to its hosts. Thread-safe.
final class Hosts implements AutoCloseable {
    private static final List<String> NEEDED_PROGRAMS =
            List.of("tar", "gzip", "find", "stat", "od");

    private static final String LOCALHOST = "127.0.0.1 localhost\n::1 localhost ip6-localhost\n";

    private final Consumer<String> notes;
    private final SshConnection.LossListener listener;
    private final Map<SshTarget, SshConnection> connections = new LinkedHashMap<>();
    private boolean isClosed;

    /// @param notes receives a warning about a host that may not be clean
    Hosts(SshConnection.LossListener listener, Consumer<String> notes) {
        this.listener = listener;
        this.notes = notes;
    }

    /// Logs in to a host, and checks that it has the few programs that Ordeal runs there.
    RemoteHost connect(SshTarget target) {
        RemoteHost host = new RemoteHost(target, open(target));
        String missing =
                host.attempt(
                        "run a shell",
                        () ->
                                host.runScript(
                                        "for it; do command -v \"$it\" > /dev/null || echo \"$it\"; done",
                                        NEEDED_PROGRAMS.toArray(String[]::new)));
        if (!missing.isEmpty()) {
            throw new ClusterException(
                    "the host %s lacks %s: install that"
                            .formatted(host.name(), missing.replace("\n", ", ")));
        }
        host.attempt("run its login shell", host::addLoginVariables);
        return host;
    }

    private synchronized SshConnection open(SshTarget target) {
        if (isClosed) {
            throw new CancellationException("the cluster is being closed");
        }
        SshConnection connection = new SshConnection(target, listener);
        connections.put(target, connection);
        return connection;
    }

    /// Writes the file that the machines of a host see as `/etc/hosts`: these lines, and localhost. The host's own names are left out.
    static void writeHostsFile(RemoteHost host, String lines) {
        host.attempt(
                "write a file",
                () ->
                        host.runScript(
                                stream -> stream.write((lines + LOCALHOST).getBytes(UTF_8)),
                                "cat > hosts"));
    }

    /// Applies a function to all items at the same time, and returns the results in their order. Each round trip may be long.
    static <T, R> List<R> mapInParallel(List<T> items, Function<T, R> function) {
        try {
            List<Integer> indexes = IntStream.range(0, items.size()).boxed().toList();
            return List.copyOf(
                    Workers.ofEach(indexes, index -> function.apply(items.get(index))).values());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the cluster is being closed");
        }
    }

    static <T> void runInParallel(List<T> items, Consumer<T> work) {
        var _ =
                mapInParallel(
                        items,
                        item -> {
                            work.accept(item);
                            return item;
                        });
    }

    /// Ends all connections, and waits until the hosts have removed the run's processes and files.
    @Override
    public synchronized void close() {
        isClosed = true;
        connections.entrySet().stream()
                .map(host ->
                        CompletableFuture.runAsync(
                                () -> close(host.getKey(), host.getValue()),
                                Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        connections.clear();
    }

    private void close(SshTarget target, SshConnection connection) {
        connection
                .close()
                .ifPresent(why ->
                        notes.accept(
                                "warning: the host %s may not have removed the run's files: %s"
                                        .formatted(target.destination(), why)));
    }
}
