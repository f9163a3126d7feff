package dev.ordeal.workloads.run.clients;

import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// One client. It has at most one open operation. It stays with its node, unless it [follows the leader][LeaderSeekers].
///
/// After a failed operation or an unknown outcome it gets a new process number and a new connection. After an unknown outcome,
/// the operation of the old process stays open for ever, as in Jepsen. After a failure, the session of the old process could have
/// a gap at its start.
public final class ClientSlot implements AutoCloseable {
    private final int clients;
    private final NodeId home;
    private final BiFunction<NodeId, Long, Connection> connect;
    private NodeId node;
    private long process;

    /// The highest process number that it has used or given away.
    private long lastProcess;

    private @Nullable Connection connection;
    private boolean busy;
    private boolean paused;

    /// @param connect opens a connection to a node for a process
    ClientSlot(long slot, int clients, NodeId node, BiFunction<NodeId, Long, Connection> connect) {
        this.home = node;
        this.process = slot;
        this.lastProcess = slot;
        this.clients = clients;
        this.node = node;
        this.connect = connect;
    }

    public NodeId node() {
        return node;
    }

    /// The node with which it began.
    NodeId home() {
        return home;
    }

    /// Call it between operations. A process of the history never changes its node.
    public void moveTo(NodeId other) {
        if (connection != null) {
            process = takeProcess();
            close();
        }
        node = other;
    }

    /// Returns a process number that no client has had or will get.
    long takeProcess() {
        lastProcess += clients;
        return lastProcess;
    }

    public long process() {
        return process;
    }

    public boolean free() {
        return !busy && !paused;
    }

    void pause() {
        paused = true;
    }

    /// Whether its last operation has failed, and it pauses because of that.
    boolean backsOff() {
        return paused && connection == null;
    }

    void resume() {
        paused = false;
    }

    boolean hasConnection() {
        return connection != null;
    }

    /// Whether it has a connection whose client has been opened.
    boolean isOpen() {
        return connection != null && connection.isOpen();
    }

    Connection begin() {
        busy = true;
        Connection open = connection;
        if (open == null) {
            open = connect.apply(node, process);
            connection = open;
        }
        return open;
    }

    /// Call it before [#end].
    Responses responses(Completion outcome) {
        return connection == null ? Responses.NONE : connection.responses(outcome);
    }

    /// Call it before [#end].
    boolean hasUnreadableAnswer() {
        return connection != null && connection.hasUnreadableAnswer();
    }

    void end(Completion completion) {
        busy = false;
        if (!Retries.isCertain(completion)) {
            process = takeProcess();
            close();
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
