package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.world.MessageRule.Effect;
import dev.ordeal.virtual.world.MessageRule.Route;
import dev.ordeal.virtual.world.MessageRule.Share;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MessageFaultsTest {
    private static final long MILLI = TwoMachines.MILLI;
    private static final long SECOND = TwoMachines.SECOND;
    private static final Set<Route> FORTH = Set.of(new Route("one", "two"));

    /// `one` has two connections and a UDP socket to `two`, which notes what arrives, and when.
    private static final class Peers extends TwoMachines {
        final InetSocketAddress address = new InetSocketAddress(two.host.address, 7000);
        final Listener listener = world.net.listen(two, address, 0);
        final Endpoint first = connect();
        final Endpoint second = connect();
        final Datagrams socket = world.net.datagrams(one);
        final List<Long> times = new ArrayList<>();

        Peers() throws IOException {
            super(1);
            Datagrams receiver = world.net.datagrams(two);
            receiver.bind(address, false);
            socket.bind(null, false);
            receiver.waiters.add(() ->
                    at(
                            world.nanos(),
                            () ->
                                    arrives(
                                            new String(
                                                    Objects.requireNonNull(receiver.receive())
                                                            .bytes(),
                                                    UTF_8))));
        }

        private Endpoint connect() throws IOException {
            Endpoint client = world.net.begin(one, null, address);
            pass(10 * MILLI);
            Endpoint server = Objects.requireNonNull(listener.accept());
            server.waiters.add(() -> at(world.nanos(), () -> read(server)));
            return client;
        }

        private void read(Endpoint server) throws IOException {
            ByteBuffer buffer = ByteBuffer.allocate(10_000);
            int size = server.read(buffer);
            if (size < 0) {
                arrives("end");
            } else {
                new String(buffer.array(), 0, size, UTF_8).lines().forEach(this::arrives);
            }
        }

        private void arrives(String message) {
            see(message);
            times.add(world.nanos());
        }

        void pass(long nanos) {
            at(world.nanos() + nanos, () -> {});
            run(world.nanos() + nanos);
        }

        void write(Endpoint connection, String line) throws IOException {
            connection.write(ByteBuffer.wrap((line + "\n").getBytes(UTF_8)));
        }

        void send(String text) throws IOException {
            socket.send(text.getBytes(UTF_8), address);
        }

        /// Hits every vote, with a delay of a second.
        MessageRule atVotes(Effect effect) {
            MessageRule rule =
                    new MessageRule.Drawn(effect, FORTH, new Share("vote", 100, SECOND, SECOND), 1);
            world.net.messageFaults.add(rule);
            return rule;
        }

        /// Two hundred numbered messages, in pairs at one instant, on both connections and as datagrams.
        void sendMany(MessageRule rule) throws IOException {
            world.net.messageFaults.add(rule);
            for (int number = 0; number < 200; number += 4) {
                write(first, "append " + number);
                write(second, "append " + (number + 1));
                pass(20 * MILLI);
                write(first, "vote " + (number + 2));
                send("append " + (number + 3));
                pass(20 * MILLI);
            }
            pass(5 * SECOND);
        }
    }

    private final Peers net = new Peers();

    MessageFaultsTest() throws IOException {}

    private static MessageRule.Drawn aFifth() {
        return new MessageRule.Drawn(Effect.DELAY, FORTH, new Share("", 20, 10 * MILLI, SECOND), 7);
    }

    @Test
    void aLateWriteHoldsUpItsOwnConnectionAndNoOther() throws IOException {
        MessageRule rule = net.atVotes(Effect.DELAY);
        long sentNanos = net.world.nanos();
        net.write(net.first, "vote 1");
        net.write(net.first, "append 2");
        net.write(net.second, "append 3");
        net.pass(2 * SECOND);

        assertThat(net.seen).containsExactly("append 3", "vote 1", "append 2");
        assertThat(net.times.get(1) - sentNanos).isEqualTo(SECOND);
        assertThat(rule.hits()).isOne();
    }

    @Test
    void eachConnectionKeepsItsOrderAndLosesNothing() throws IOException {
        net.sendMany(aFifth());

        List<Integer> numbers =
                net.seen.stream().map(line -> Integer.parseInt(line.split(" ", 2)[1])).toList();
        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 200).boxed().toList())
                .isNotEqualTo(numbers.stream().sorted().toList());
        assertThat(numbers.stream().filter(number -> number % 2 == 0)).isSorted();
        assertThat(numbers.stream().filter(number -> number % 4 == 1)).isSorted();
    }

    @Test
    void aLateMessageArrivesAfterACutAndAfterItsSenderHasDied() throws IOException {
        net.atVotes(Effect.DELAY);
        net.write(net.first, "vote 1");
        net.send("vote 2");
        net.pass(100 * MILLI);
        net.world.net.cutOne(net.one, net.two, true);
        net.world.crash(net.one);
        net.pass(2 * SECOND);

        assertThat(net.seen).containsExactly("vote 1", "vote 2");
    }

    @Test
    void theEndOfAConnectionDoesNotOvertakeALateWrite() throws IOException {
        net.atVotes(Effect.DELAY);
        net.write(net.first, "vote 1");
        net.first.close(false);
        net.pass(2 * SECOND);

        assertThat(net.seen).containsExactly("vote 1", "end");
    }

    @Test
    void lateMessagesArriveWhenTheirRuleIsRemoved() throws IOException {
        MessageRule rule = net.atVotes(Effect.DELAY);
        net.write(net.first, "vote 1");
        net.send("vote 2");
        net.pass(100 * MILLI);
        assertThat(net.seen).isEmpty();

        net.world.net.messageFaults.remove(rule);
        net.pass(10 * MILLI);
        assertThat(net.seen).containsExactly("vote 1", "vote 2");
        net.pass(2 * SECOND);
        assertThat(net.seen).hasSize(2);
    }

    @Test
    void onlyDatagramsAreLost() throws IOException {
        net.atVotes(Effect.LOSE);
        net.send("vote 1");
        net.write(net.first, "vote 2");
        net.send("append 3");
        net.pass(2 * SECOND);

        assertThat(net.seen).containsExactly("append 3", "vote 2");
    }

    @Test
    void onlyDatagramsAreRepeated() throws IOException {
        MessageRule rule = net.atVotes(Effect.REPEAT);
        net.send("vote 1");
        net.pass(100 * MILLI);
        net.write(net.first, "vote 2");
        net.pass(2 * SECOND);

        assertThat(net.seen).containsExactly("vote 1", "vote 2", "vote 1");
        assertThat(rule.hits()).isOne();
    }

    @Test
    void aHeldDatagramIsOvertakenByTheNext() throws IOException {
        Delay hold = net.socket.holdNext();
        net.send("vote 1");
        net.send("vote 2");
        net.pass(SECOND);
        hold.end();
        net.pass(SECOND);

        assertThat(net.seen).containsExactly("vote 2", "vote 1");
    }

    @Test
    void theListOfItsHitsGivesTheSameRunAsAShare() throws IOException {
        MessageRule.Drawn share = aFifth();
        net.sendMany(share);
        Peers again = new Peers();
        again.sendMany(new MessageRule.Listed(share.picks()));

        assertThat(share.hits()).isBetween(25, 55);
        assertThat(again.seen).isEqualTo(net.seen);
        assertThat(again.times).isEqualTo(net.times);
    }

    @Test
    void aRuleThatHitsNothingLeavesTheRunAsItWas() throws IOException {
        net.sendMany(
                new MessageRule.Drawn(
                        Effect.DELAY, FORTH, new Share("snapshot", 100, SECOND, SECOND), 1));
        Peers without = new Peers();
        without.sendMany(new MessageRule.Listed(List.of()));

        assertThat(net.times).isEqualTo(without.times);
        assertThat(net.world.trace()).isEqualTo(without.world.trace());
    }

    @Test
    void aDatagramIsASendToANodeAndAnAnswerToAClient() throws IOException {
        byte[] vote = "vote 1".getBytes(UTF_8);
        assertThat(net.socket.eventOfSending(net.address, vote, vote.length))
                .extracting(Event::machine, Event::kind, Event::peer)
                .containsExactly("one", "answer vote <8", "two");

        net.two.isWatched = true;
        net.world.net.datagrams(net.two).bind(null, false);
        net.world.crash(net.two);
        assertThat(net.socket.eventOfSending(net.address, vote, vote.length))
                .extracting(Event::kind)
                .isEqualTo("send vote <8");
        assertThat(
                        net.socket.eventOfSending(
                                new InetSocketAddress(net.one.host.address, 7000),
                                vote,
                                vote.length))
                .isNull();
    }
}
