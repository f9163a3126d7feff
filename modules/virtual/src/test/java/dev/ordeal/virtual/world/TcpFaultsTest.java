package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TcpFaultsTest extends TwoMachines {
    private static final String TEXT = "0123456789";

    private final InetSocketAddress address = new InetSocketAddress(two.host.address, 7000);
    private final TcpFaults faults = world.net.faults;
    private final Listener listener = world.net.listen(two, address, 0);
    private final Endpoint client = connect();
    private final Endpoint server = Objects.requireNonNull(listener.accept());

    TcpFaultsTest() throws IOException {
        super(1);
    }

    private Endpoint connect() throws IOException {
        Endpoint end = world.net.begin(one, null, address);
        pass(10 * MILLI);
        return end;
    }

    private void pass(long nanos) {
        at(world.nanos() + nanos, () -> {});
        run(world.nanos() + nanos);
    }

    private static int write(Endpoint end, String text) throws IOException {
        return end.write(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    private void losePower() {
        faults.setUnpowered(List.of(two.host));
        world.crash(two);
    }

    @Test
    void splitAndJoinedWritesKeepEveryByteInOrder() throws IOException {
        faults.add(TcpFaults.Kind.SPLIT, List.of(two.host), 100);
        server.waiters.add(() ->
                at(
                        world.nanos(),
                        () -> {
                            ByteBuffer buffer = ByteBuffer.allocate(100);
                            see(new String(buffer.array(), 0, server.read(buffer), UTF_8));
                        }));
        for (int i = 0; i < 50; i++) {
            write(client, TEXT);
            write(client, TEXT);
            pass(SECOND);
        }
        assertThat(String.join("", seen)).isEqualTo(TEXT.repeat(100));
        assertThat(seen).anyMatch(read -> read.length() == 1).anyMatch(read -> read.contains("90"));
    }

    @Test
    void smallBuffersMakeWritesShortUntilTheyAreLifted() throws IOException {
        TcpFaults.Rule rule = faults.add(TcpFaults.Kind.SMALL_BUFFERS, List.of(two.host), 100);
        assertThat(client.hasPlentyOfRoom()).isTrue();
        assertThat(write(client, TEXT.repeat(1_000))).isEqualTo(4_608);
        assertThat(client.canWrite()).isFalse();
        client.waiters.add(() -> see(client.canWrite()));
        faults.remove(rule);
        assertThat(seen).containsExactly("true");
        assertThat(rule.hits()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConnectionEndsWithinAWriteAndOnlyAServerMayGetAFin(boolean clientWrites)
            throws IOException {
        faults.add(TcpFaults.Kind.BREAK, List.of(two.host), 100);
        Set<Boolean> gotFin = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            Endpoint sender = clientWrites ? connect() : connect().peer();
            while (!sender.isBroken()) {
                write(sender, TEXT);
                write(sender, TEXT);
                pass(SECOND);
            }
            Endpoint receiver = sender.peer();
            assertThat(receiver.available() % TEXT.length()).isPositive();
            assertThat(TEXT.repeat(1_000)).startsWith(new String(receiver.peek(10_000), UTF_8));
            assertThat(receiver.isBroken()).isNotEqualTo(receiver.hasEnded());
            gotFin.add(receiver.hasEnded());
        }
        assertThat(gotFin).isEqualTo(clientWrites ? Set.of(true, false) : Set.of(false));
    }

    @Test
    void onlyTheSenderLearnsThatAnIdleConnectionWasForgotten() throws IOException {
        Endpoint busy = connect();
        pass(SECOND);
        write(busy, TEXT);
        assertThat(faults.forgetIdle(List.of(one.host), SECOND)).isOne();
        write(server, TEXT);
        pass(3_600 * SECOND);
        assertThat(server.error()).isEqualTo(ErrorCode.ECONNRESET);
        assertThat(client.canRead()).isFalse();
        assertThat(busy.peer().available()).isEqualTo(TEXT.length());
    }

    @Test
    void aHandshakePassesACutInOneDirectionOnlyOnRequest() throws IOException {
        world.net.cutOne(two, one, true);
        assertThat(connect().isAnswered()).isFalse();

        world.net.connectThroughOneWayCuts(true);
        Endpoint deaf = connect();
        Endpoint accepted = Objects.requireNonNull(listener.accept());
        write(deaf, TEXT);
        write(accepted, TEXT);
        pass(10 * MILLI);
        assertThat(accepted.canRead()).isTrue();
        assertThat(deaf.canRead()).isFalse();

        world.net.cutOne(one, two, true);
        assertThat(connect().isAnswered()).isFalse();
    }

    @Test
    void aMachineWithoutPowerIsSilentAndResetsOnlySendersAfterItsBoot() throws IOException {
        world.net.letCutsReset();
        Endpoint sending = connect();
        write(sending, TEXT);
        losePower();
        world.net.cutOne(two, one, false);
        Endpoint connecting = connect();
        pass(10 * SECOND);
        assertThat(sending.canRead()).isFalse();
        assertThat(connecting.isAnswered()).isFalse();

        faults.setUnpowered(List.of());
        pass(3_600 * SECOND);
        assertThat(sending.error()).isEqualTo(ErrorCode.ECONNRESET);
        assertThat(connecting.error()).isEqualTo(ErrorCode.ECONNREFUSED);
        assertThat(client.canRead()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, 924", "30, 30"})
    void retransmissionsTimeOut(int userTimeout, int seconds) throws IOException {
        client.setTimeouts(userTimeout * SECOND, 0);
        losePower();
        write(client, TEXT);
        assertBreaksAfter(seconds, ErrorCode.ETIMEDOUT);
    }

    @ParameterizedTest
    @CsvSource({"5, 60, ECONNRESET", "65, 70, ECONNRESET", "500, 90, ETIMEDOUT"})
    void keepAliveFindsAMachineThatLostItsPower(int bootSeconds, int seconds, ErrorCode error) {
        client.setTimeouts(0, 90 * SECOND);
        client.setKeepAlive(60 * SECOND, 10 * SECOND);
        losePower();
        at(bootSeconds * SECOND, () -> faults.setUnpowered(List.of()));
        assertBreaksAfter(seconds, error);
    }

    private void assertBreaksAfter(int seconds, ErrorCode error) {
        pass((seconds - 1) * SECOND);
        assertThat(client.isBroken()).isFalse();
        pass(2 * SECOND);
        assertThat(client.error()).isEqualTo(error);
    }
}
