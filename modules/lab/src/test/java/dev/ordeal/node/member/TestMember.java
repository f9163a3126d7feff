package dev.ordeal.node.member;

import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.SimulatedDirectory;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs n1, the leader, with its clients. The test plays the rest of the cluster and sets the clock.
final class TestMember {
    static final NodeId N1 = new NodeId("n1");
    static final NodeId N2 = new NodeId("n2");

    /// The clients' responses, in order.
    final List<String> answers = new ArrayList<>();

    /// The time on the member's clock, in nanoseconds.
    long nanos;

    private final List<Input> inbox = new ArrayList<>();
    private final Member member;
    private final Callable<TestMember> restart;

    /// A member that grants every vote and responds to nothing else.
    private static final class Voter implements Peer {
        @Override
        public void send(Message message, Consumer<Message> onAnswer) {
            switch (message) {
                case Message.RequestPreVote request ->
                        onAnswer.accept(new Message.PreVote(request.term(), request.term(), true));
                case Message.RequestVote request ->
                        onAnswer.accept(new Message.Vote(request.term(), true));
                case Message other -> {}
            }
        }

        @Override
        public void forward(Request request, long timeoutNanos, Consumer<Response> onResponse) {
            onResponse.accept(new Response.Broken("UNAVAILABLE", "gone", false));
        }
    }

    TestMember(Hooks planted, NodeId... members) throws Exception {
        this(planted, SessionLimits.DEFAULT.timeout(), members);
    }

    TestMember(Hooks planted, Duration sessionTimeout, NodeId... members) throws Exception {
        this(planted, sessionTimeout, new SimulatedDirectory(N1.name()), 0, members);
    }

    private TestMember(
            Hooks planted,
            Duration sessionTimeout,
            SimulatedDirectory directory,
            long startNanos,
            NodeId... members)
            throws Exception {
        this.nanos = startNanos;
        this.restart = () -> new TestMember(planted, sessionTimeout, directory, nanos, members);
        member =
                new Member(
                        N1,
                        new Membership(List.of(members)),
                        Settings.defaults(),
                        new SessionLimits(sessionTimeout, SessionLimits.DEFAULT.most()),
                        planted,
                        Disk.open(directory, planted.recoveryRules(), note -> {}),
                        new Random(1),
                        new Member.Environment(
                                Map.of(N2, new Voter()),
                                new Streams(
                                        new ByteArrayOutputStream(),
                                        new ByteArrayOutputStream(),
                                        N1,
                                        1,
                                        () -> nanos),
                                new Metrics(),
                                task -> CompletableFuture.failedFuture(new AssertionError(task)),
                                () -> nanos,
                                () -> nanos,
                                LogCodec::decode,
                                sentence -> {}),
                        inbox::add);
        while (member.status().role() != Role.LEADER) {
            member.tick();
            member.settle();
            takeIn();
        }
    }

    /// Starts the member again, with what is on its disk, until it leads.
    TestMember restarted() throws Exception {
        return restart.call();
    }

    /// Lets time pass until the only member leads, while the inputs wait.
    void lead() throws Exception {
        while (member.status().role() != Role.LEADER) {
            member.tick();
            member.settle();
        }
    }

    /// Sends a client's request; the response will be added to [#answers].
    void ask(String client, Request request) {
        inbox.add(
                member.admit(request, true, 1, answer -> answers.add(client + " " + answer))
                        .orElseThrow());
    }

    /// Sends the member a message of a later term, so that it steps down.
    void depose() throws Exception {
        long later = member.status().term() + 1;
        inbox.add(new Input.Answered(N2, new Message.Vote(later, false)));
        takeIn();
    }

    /// Lets the member process all waiting inputs as one batch.
    void takeIn() throws Exception {
        List<Input> batch = List.copyOf(inbox);
        inbox.clear();
        member.take(batch);
        member.settle();
    }

    /// The text in [#answers] for a successful response with this value and log index.
    static String done(@Nullable String value, long index) {
        return new Response.Done(value, null, index).toString();
    }
}
