package dev.ordeal.node.server;

import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.client.Standing;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.Input;
import dev.ordeal.node.member.Member;
import dev.ordeal.node.member.Metrics;
import dev.ordeal.node.member.NodeStatus;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.member.Streams;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.rpc.Inbox;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs a [Member] on one thread. The thread takes all waiting inputs from a queue as one batch, passes them to the member, and
/// gives it ticks. While the disk syncs, the next batch collects in the queue.
///
/// If the disk fails, [#run] throws at once, so that nothing is acknowledged afterwards.
final class Node implements Inbox, Runnable {
    /// The maximum number of waiting inputs; further ones are rejected.
    private static final int MAX_QUEUED = 16_384;

    private static final long FLUSH_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeId self;
    private final Member member;
    private final Streams streams;
    private final Consumer<String> log;
    private final Pings pings = new Pings();
    private final long tickNanos;
    private final ExecutorService snapshots = Executors.newSingleThreadExecutor();

    private final BlockingQueue<Input> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private volatile boolean stopping;
    private volatile boolean ended;
    private volatile NodeStatus status;

    Node(
            NodeId self,
            Membership members,
            Settings settings,
            SessionLimits sessions,
            Hooks hooks,
            Disk disk,
            RandomGenerator random,
            Links links,
            Streams streams,
            Metrics metrics,
            Consumer<String> log)
            throws IOException {
        this.self = self;
        this.streams = streams;
        this.log = log;
        this.tickNanos = settings.tickNanos();
        this.member =
                new Member(
                        self,
                        members,
                        settings,
                        sessions,
                        hooks,
                        disk,
                        random,
                        new Member.Environment(
                                links,
                                streams,
                                metrics,
                                snapshots::submit,
                                System::nanoTime,
                                WallClock::nanos,
                                LogCodec::decode,
                                log),
                        queue::offer);
        streams.flush();
        this.status = member.status();
    }

    // --- Other threads

    @Override
    public void message(NodeId from, Message message, Consumer<Message> answer) {
        // If the queue is full, the message is dropped, like a loss in the network.
        queue.offer(new Input.Received(from, message, answer));
    }

    @Override
    public void request(
            Request request, boolean mayForward, long timeoutNanos, Consumer<Response> answer) {
        member.admit(request, mayForward, timeoutNanos, answer)
                .filter(asked -> stopping || !queue.offer(asked))
                .ifPresent(turnedAway ->
                        turnedAway
                                .call()
                                .refuse(
                                        self
                                                + (stopping
                                                        ? " is stopping"
                                                        : " is overloaded: try again later"),
                                        null));
    }

    @Override
    public void administer(AdminRequest request, Consumer<Response> answer) {
        if (stopping || !queue.offer(new Input.Administered(request, answer))) {
            answer.accept(new Response.Refused(self + " is overloaded: try again later", null));
        }
    }

    @Override
    public void pinged(NodeId from, String token) {
        pings.seen(token);
    }

    @Override
    public Standing standing() {
        NodeStatus now = status;
        return new Standing(
                now.node(),
                Streams.name(now.role()),
                now.term(),
                now.leader(),
                now.commitIndex(),
                now.appliedIndex(),
                now.members());
    }

    Pings pings() {
        return pings;
    }

    /// The status after the last batch. Any thread may call this.
    NodeStatus status() {
        return status;
    }

    /// Asks the thread to end after its current batch.
    ///
    /// @return whether the thread was still running
    boolean stop() {
        boolean running = !ended;
        stopping = true;
        queue.offer(new Input.WakeUp());
        return running;
    }

    // --- The thread

    /// Runs until [#stop()].
    ///
    /// @throws UncheckedIOException if the disk failed
    @Override
    public void run() {
        try (snapshots) {
            List<Input> batch = new ArrayList<>();
            long nextTick = System.nanoTime() + tickNanos;
            long flushed = System.nanoTime();
            while (!stopping) {
                long wait = nextTick - System.nanoTime();
                @Nullable Input first =
                        wait > 0 ? queue.poll(wait, TimeUnit.NANOSECONDS) : queue.poll();
                if (first != null) {
                    batch.add(first);
                    queue.drainTo(batch);
                    member.take(batch);
                    batch.clear();
                }
                long now = System.nanoTime();
                if (now >= nextTick) {
                    member.tick();
                    // After a pause of the process: one tick, not all that were missed, because the
                    // node could not hear from a leader meanwhile.
                    nextTick = Math.max(nextTick, now - tickNanos) + tickNanos;
                }
                member.settle();
                updateStatus();
                if (now - flushed >= FLUSH_NANOS) {
                    streams.flush();
                    flushed = now;
                }
            }
            streams.stopped(member.confirmed());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended = true;
        }
    }

    /// Publishes the status, and logs a change of role, term or leader.
    private void updateStatus() {
        NodeStatus before = status;
        NodeStatus after = member.status();
        status = after;
        if (after.role() != before.role()
                || after.term() != before.term()
                || !Objects.equals(after.leader(), before.leader())) {
            boolean follows = after.leader() != null && !after.leader().equals(after.node());
            log.accept(
                    "is "
                            + Streams.name(after.role())
                            + (follows ? " of " + after.leader() : "")
                            + " in term "
                            + after.term());
        }
    }
}
