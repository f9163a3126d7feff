package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class NetworkTest extends TwoMachines {
    private static final int PORT = 7000;

    @SuppressWarnings("NullAway.Init") // connect() sets them
    private Endpoint client;

    @SuppressWarnings("NullAway.Init")
    private Endpoint server;

    NetworkTest() {
        super(1);
    }

    private InetSocketAddress address(Node node) {
        return new InetSocketAddress(node.host.address, PORT);
    }

    /// Connects `one` to `two`.
    private void connect() throws IOException {
        Listener listener = world.net.listen(two, new InetSocketAddress(Host.ANY, PORT), 0);
        client = world.net.begin(one, null, address(two));
        run(SECOND);
        client.check();
        server = Objects.requireNonNull(listener.accept());
    }

    private static void write(Endpoint end, String text) throws SocketException {
        end.write(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    /// What has arrived, or why nothing will.
    private static String read(Endpoint end) {
        ByteBuffer buffer = ByteBuffer.allocate(100);
        try {
            int count = end.read(buffer);
            return count < 0 ? "the end" : new String(buffer.array(), 0, count, UTF_8);
        } catch (SocketException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void machinesHaveNamesAndAddresses() throws IOException {
        assertThat(world.net.resolve("TWO.")).hasToString("TWO./10.0.0.2");
        assertThat(world.net.resolve("localhost").isLoopbackAddress()).isTrue();
        assertThat(world.net.name(one.host.address)).isEqualTo("one");
        assertThatThrownBy(() -> world.net.resolve("three"))
                .isInstanceOf(UnknownHostException.class);
    }

    @Test
    void aPortIsTakenUntilItsListenerCloses() throws IOException {
        Listener listener = world.net.listen(one, address(one), 0);
        assertThatThrownBy(() -> world.net.listen(one, address(one), 0))
                .isInstanceOf(BindException.class);
        world.net.unlisten(listener);
        assertThat(world.net.listen(one, address(one), 0).local.getPort()).isEqualTo(PORT);
    }

    @Test
    void bytesArriveInTheirOrder() throws IOException {
        connect();
        for (int i = 0; i < 10; i++) {
            write(client, Integer.toString(i));
        }
        client.shutOutput();
        assertThat(read(server)).isEmpty();
        run(2 * SECOND);
        assertThat(read(server)).isEqualTo("0123456789");
        assertThat(read(server)).isEqualTo("the end");
        write(server, "answer");
        run(3 * SECOND);
        assertThat(read(client)).isEqualTo("answer");
    }

    @Test
    void aSlowLinkTakesLonger() throws IOException {
        connect();
        server.waiters.add(() -> see(world.nanos() / (100 * MILLI)));
        world.net.delay(one, two, Duration.ofMillis(300));
        write(client, "late");
        run(2 * SECOND);
        assertThat(seen).containsExactly("3");
    }

    @Test
    void aWriterHasRoomAgainWhenItsBytesWereRead() throws IOException {
        connect();
        ByteBuffer much = ByteBuffer.allocate(Endpoint.WINDOW + 10);
        assertThat(client.write(much)).isEqualTo(Endpoint.WINDOW);
        assertThat(client.canWrite()).isFalse();
        run(2 * SECOND);
        assertThat(server.read(ByteBuffer.allocate(1000))).isEqualTo(1000);
        assertThat(client.canWrite()).isTrue();
    }

    @Test
    void aCutLinkHoldsWhatIsSentAndDeliversItWhenItHeals() throws IOException {
        connect();
        world.net.cutOne(one, two, true);
        write(client, "held");
        write(server, "the other way");
        run(60 * SECOND);
        assertThat(read(server)).isEmpty();
        assertThat(read(client)).isEqualTo("the other way");
        world.net.cutOne(one, two, false);
        run(61 * SECOND);
        assertThat(read(server)).isEqualTo("held");
    }

    @Test
    void aConnectionThatWaitsForTooLongBreaks() throws IOException {
        connect();
        world.net.cutOne(one, two, true);
        write(client, "lost");
        run(1_000 * SECOND);
        assertThat(read(client)).isEqualTo("Connection timed out");
    }

    @Test
    void aKilledProcessClosesItsConnections() throws IOException {
        connect();
        write(server, "last words");
        run(2 * SECOND);
        world.crash(two);
        run(3 * SECOND);
        assertThat(read(client)).isEqualTo("last words");
        assertThat(read(client)).isEqualTo("the end");
        assertThat(client.isBroken()).isFalse();
    }

    @Test
    void itsMachineResetsThemWhenMoreArrives() throws IOException {
        connect();
        world.crash(two);
        run(2 * SECOND);
        write(client, "more");
        run(3 * SECOND);
        assertThat(read(client)).isEqualTo("Connection reset");
        assertThatThrownBy(() -> write(client, "still more")).hasMessage("Broken pipe");
    }

    @Test
    void aKilledProcessResetsThoseThatItHasNotRead() throws IOException {
        connect();
        write(client, "unread");
        run(2 * SECOND);
        world.crash(two);
        run(3 * SECOND);
        assertThat(read(client)).isEqualTo("Connection reset");
    }

    private static InetSocketAddress at(String address) throws IOException {
        return new InetSocketAddress(InetAddress.getByName(address), 80);
    }

    private Listener listen(String address) throws IOException {
        return world.net.listen(two, at(address), 0);
    }

    private boolean reaches(String address, Listener listener) throws IOException {
        var _ = world.net.begin(two, null, at(address));
        run(world.nanos() + SECOND);
        return listener.accept() != null;
    }

    @Test
    void eachLoopbackAddressHasPortsOfItsOwn() throws IOException {
        Listener first = listen("127.0.0.1");
        Listener second = listen("127.0.0.2");
        Listener third = listen("::1");
        assertThat(reaches("127.0.0.1", first)).isTrue();
        assertThat(reaches("127.0.0.2", second)).isTrue();
        assertThat(reaches("::1", third)).isTrue();
        assertThatThrownBy(() -> listen("0.0.0.0")).hasMessage("Address already in use");
    }

    @Test
    void allAddressesOfIpv6AreThoseOfIpv4Too() throws IOException {
        Listener all = listen("::");
        assertThat(reaches("::1", all)).isTrue();
        assertThat(reaches("127.0.0.1", all)).isTrue();
        assertThat(reaches("10.0.0.2", all)).isTrue();
        assertThatThrownBy(() -> listen("127.0.0.1")).hasMessage("Address already in use");
        world.net.unlisten(all);
        Listener old = listen("0.0.0.0");
        assertThat(reaches("::1", old)).isFalse();
    }

    @Test
    void aListenerForIpv6AloneLeavesIpv4ToOthers() throws IOException, CodedException {
        Listener alone = world.net.listen(two, new Binding(at("::"), false, true), 0);
        Listener beside = listen("0.0.0.0");
        assertThat(reaches("fd10::2", alone)).isTrue();
        assertThat(reaches("::1", alone)).isTrue();
        assertThat(reaches("10.0.0.2", beside)).isTrue();
        assertThatThrownBy(() -> listen("fd10::2")).hasMessage("Address already in use");
        assertThatThrownBy(() -> listen("fd10::1")).hasMessage("Cannot assign requested address");
    }

    @Test
    void aCutLinkStopsIpv6Too() throws IOException {
        Listener listener = listen("fd10::2");
        world.net.cutOne(one, two, true);
        client = world.net.begin(one, null, at("fd10::2"));
        run(2 * SECOND);
        assertThat(client.isAnswered()).isFalse();
        world.net.cutOne(one, two, false);
        run(4 * SECOND);
        server = Objects.requireNonNull(listener.accept());
        assertThat(server.remote.getAddress()).isEqualTo(InetAddress.getByName("fd10::1"));
    }

    @Test
    void probesEndASilentConnectionOnlyIfTheCutLasts() throws IOException {
        connect();
        client.setTimeouts(0, 10 * SECOND);
        world.net.cutOne(two, one, true);
        run(9 * SECOND);
        world.net.cutOne(two, one, false);
        world.net.cutOne(two, one, true);
        run(18 * SECOND);
        assertThat(client.isBroken()).isFalse();
        run(20 * SECOND);
        assertThat(read(client)).isEqualTo("Connection timed out");
        assertThat(server.isBroken()).isFalse();
    }

    @Test
    void aConnectionCanGiveUpSoonerOnWhatItHasSent() throws IOException {
        connect();
        client.setTimeouts(5 * SECOND, 0);
        world.net.cutOne(one, two, true);
        at(20 * SECOND, () -> write(client, "held"));
        run(24 * SECOND);
        assertThat(client.isBroken()).isFalse();
        run(26 * SECOND);
        assertThat(read(client)).isEqualTo("Connection timed out");
    }

    @Test
    void ipv6LeadsOnlyToTheMachines() {
        assertThatThrownBy(() -> world.net.begin(one, null, at("2001:db8::1")))
                .hasMessage("Network is unreachable");
    }

    @Test
    void listenersShareAPortIfAllSaySo() throws IOException, CodedException {
        Binding shared = new Binding(address(two), true, false);
        Listener first = world.net.listen(two, shared, 0);
        Listener second = world.net.listen(two, shared, 0);
        assertThatThrownBy(() -> world.net.listen(two, address(two), 0))
                .hasMessage("Address already in use");
        for (int i = 0; i < 4; i++) {
            var _ = world.net.begin(one, null, address(two));
        }
        run(SECOND);
        for (Listener each : List.of(first, second)) {
            assertThat(each.accept()).isNotNull();
            assertThat(each.accept()).isNotNull();
            assertThat(each.accept()).isNull();
        }
    }

    @Test
    void closingWithUnreadBytesResets() throws IOException {
        connect();
        write(client, "unread");
        run(2 * SECOND);
        server.close(false);
        run(3 * SECOND);
        assertThat(read(client)).isEqualTo("Connection reset");
    }

    @Test
    void aRequestArrivesAndAResetIsTheAnswer() throws IOException {
        connect();
        server.waiters.add(() -> {
            if (server.available() > 0) {
                see(read(server));
                at(world.nanos() + MILLI, () -> write(server, "answer"));
            }
        });
        world.net.reset(two, 1);
        write(client, "request");
        run(2 * SECOND);
        assertThat(seen).first().isEqualTo("request");
        assertThat(read(client)).isEqualTo("Connection reset");
        assertThat(read(server)).isEqualTo("Connection reset");
        assertThat(world.net.resets(two)).isEqualTo(1);
    }

    @Test
    void connectionsToOtherMachinesLastAndAllDoAfterwards() throws IOException {
        world.net.reset(one, 1);
        connect();
        write(client, "request");
        run(2 * SECOND);
        write(server, "answer");
        run(3 * SECOND);
        assertThat(read(client)).isEqualTo("answer");
        world.net.reset(two, 1);
        world.net.reset(two, 0);
        write(client, "another");
        run(4 * SECOND);
        assertThat(read(server)).isEqualTo("requestanother");
    }

    @Test
    void connectionsAreRefusedWhereNobodyListens() throws IOException {
        Endpoint refused = world.net.begin(one, null, address(two));
        assertThat(refused.isAnswered()).isFalse();
        run(SECOND);
        assertThatThrownBy(refused::check).hasMessage("Connection refused");
    }

    @Test
    void aRequestToConnectIsSentAgain() throws IOException {
        world.net.listen(two, address(two), 0);
        world.net.cutOne(one, two, true);
        Endpoint late = world.net.begin(one, null, address(two));
        late.waiters.add(() -> see(world.nanos() / SECOND));
        at(4 * SECOND, () -> world.net.cutOne(one, two, false));
        run(100 * SECOND);
        // The request was sent again after 1, 3 and 7 seconds.
        assertThat(seen).containsExactly("7");
        late.check();
    }

    @Test
    void whoNeverAnswersTimesOut() throws IOException {
        world.net.cutOne(one, two, true);
        Endpoint never = world.net.begin(one, null, address(two));
        never.waiters.add(() -> see(world.nanos() / SECOND));
        run(200 * SECOND);
        assertThat(seen).containsExactly("127");
        assertThatThrownBy(never::check).hasMessage("Connection timed out");
    }

    @Test
    void packetsAreLostOnACutLink() throws IOException {
        Datagrams from = world.net.datagrams(one);
        Datagrams to = world.net.datagrams(two);
        to.bind(address(two), false);
        from.bind(null, false);
        from.send("first".getBytes(UTF_8), address(two));
        run(SECOND);
        world.net.cutOne(one, two, true);
        from.send("lost".getBytes(UTF_8), address(two));
        run(2 * SECOND);
        world.net.cutOne(one, two, false);
        run(3 * SECOND);
        assertThat(to.receive())
                .extracting(packet -> new String(packet.bytes(), UTF_8))
                .isEqualTo("first");
        assertThat(to.receive()).isNull();
    }
}
