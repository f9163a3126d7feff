package dev.ordeal.virtual.world;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// A port that accepts connections, and those that wait to be accepted.
public final class Listener {
    final Node node;
    final Binding binding;
    public final InetSocketAddress local;
    public final Waiters waiters = new Waiters();
    private final ArrayDeque<Endpoint> backlog = new ArrayDeque<>();
    private final int most;

    private boolean closed;

    Listener(Node node, Binding binding, int most) {
        this.node = node;
        this.binding = binding;
        local = binding.at();
        this.most = most <= 0 ? 50 : most;
    }

    /// A full backlog does not answer, so that the client tries again.
    boolean isFull() {
        return backlog.size() > most;
    }

    void add(Endpoint connection) {
        backlog.add(connection);
        waiters.wake();
    }

    /// Whether [#accept] need not be waited for.
    public boolean canAccept() {
        return !backlog.isEmpty() || closed;
    }

    /// How many connections wait to be accepted.
    public int waiting() {
        return backlog.size();
    }

    /// How many may wait.
    public int most() {
        return most;
    }

    /// The next connection; null if there is none.
    public @Nullable Endpoint accept() {
        return backlog.poll();
    }

    void close() {
        closed = true;
        for (Endpoint each; (each = backlog.poll()) != null; ) {
            each.close(true);
        }
        waiters.wake();
    }
}
