package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.CallEffect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConversationTest {
    private static final String MULTI = "*1\r\n$5\r\nMULTI\r\n";
    private static final String INCR = "*2\r\n$4\r\nINCR\r\n$6\r\nseat:7\r\n";

    @TempDir Path folder;
    private final TwoMachines machines = new TwoMachines(1) {};
    private final Endpoint client;
    private final Endpoint server;

    ConversationTest() throws IOException {
        machines.world.net.traffic.record();
        InetSocketAddress address = new InetSocketAddress(machines.two.host.address, 7000);
        Listener listener = machines.world.net.listen(machines.two, address, 0);
        client = machines.world.net.begin(machines.one, null, address);
        machines.run(TwoMachines.SECOND);
        server = Objects.requireNonNull(listener.accept());
    }

    private static String name(Endpoint end, String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        return end.nameWrite(bytes, () -> bytes);
    }

    private static String write(Endpoint end, String text) throws IOException {
        String name = name(end, text);
        end.write(ISO_8859_1.encode(text));
        return name;
    }

    private List<String> recorded() throws IOException {
        Path file = folder.resolve("requests.jsonl");
        machines.world.net.traffic.writeRequests(file);
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    @Test
    void theLastWriteOfARequestAndTheFirstOfItsResponseAreNamed() throws IOException {
        assertThat(write(client, "POST /orders/17 HTTP/1.0\r\nContent-Length: 2\r\n\r\n"))
                .isEmpty();
        assertThat(write(client, "{}")).isEqualTo("call POST /orders/#");
        assertThat(write(server, "HTTP/1.0 200 OK\r\n\r\n")).isEqualTo("reply POST /orders/#");
        assertThat(write(server, "done")).isEmpty();
        server.shutOutput();
        assertThat(recorded())
                .singleElement()
                .asString()
                .contains("\"200 OK done\"")
                .doesNotContain("received");
    }

    @Test
    void aNamedRequestIsRecordedOnceAndOnlyWhenItIsWritten() throws IOException {
        assertThat(name(client, MULTI + INCR)).isEqualTo("call INCR seat:#");
        assertThat(name(client, MULTI + INCR)).isEqualTo("call INCR seat:#");
        assertThat(recorded()).isEmpty();
        client.write(ISO_8859_1.encode(MULTI));
        assertThat(write(client, INCR)).isEqualTo("call INCR seat:#");
        assertThat(recorded()).hasSize(2);
    }

    private @Nullable Access accessOf(String text) throws IOException {
        var _ = name(client, text);
        Access access = client.accessOfWrite(text.getBytes(ISO_8859_1), text.length());
        client.write(ISO_8859_1.encode(text));
        return access;
    }

    @Test
    void aPipelineHasTheNameOfItsFirstCommandAndTheAccessOfAll() throws IOException {
        assertThat(name(client, "GET n\r\n" + INCR)).isEqualTo("call GET n");
        assertThat(accessOf("GET n\r\n" + INCR))
                .isEqualTo(
                        new Access(
                                CallEffect.WRITE,
                                List.of("n", "seat:#"),
                                List.of("seat:#"),
                                0,
                                true));
        assertThat(recorded().getLast()).contains("\"writes\":[\"seat:#\"],\"transaction\":0");
    }

    @Test
    void anEncryptedCallMayWriteButItsHandshakeDoesNot() throws IOException {
        assertThat(accessOf("\26\3\1\0\6\1hello")).isEqualTo(Access.NONE);
        assertThat(accessOf("\27\3\3\0\6secret")).isEqualTo(Access.UNKNOWN);
    }

    @Test
    void aResponseThatDoesNotDecodeIsNotCalledMissing() throws IOException {
        write(client, INCR);
        write(server, "what?\n");
        assertThat(write(client, INCR)).isEmpty();
        assertThat(recorded()).singleElement().asString().contains("(not decoded)");
    }

    /// A frame on this channel; the numbers are the bytes of its payload.
    private static String amqp(int type, int channel, int... payload) {
        return new String(new int[] {type, 0, channel, 0, 0, 0, payload.length}, 0, 7)
                + new String(payload, 0, payload.length)
                + (char) 0xce;
    }

    /// An empty message to the queue with this letter as its name.
    private static String publish(int channel, char queue) {
        return amqp(1, channel, 0, 60, 0, 40, 0, 0, 0, 1, queue, 0) + amqp(2, channel, new int[14]);
    }

    @Test
    void aBrokerMayAnswerOutOfOrderNotAtAllOrUnasked() throws IOException {
        write(client, "AMQP\0\0\t\1" + amqp(1, 1, 0, 85, 0, 10, 0) + amqp(1, 2, 0, 85, 0, 10, 0));
        assertThat(write(client, publish(3, 'c'))).isEqualTo("call basic.publish c");
        write(client, publish(1, 'a') + publish(2, 'b'));
        write(server, amqp(1, 2, 0, 60, 0, 80, 0, 0, 0, 0, 0, 0, 0, 1, 0));
        write(server, amqp(1, 3, 0, 20, 0, 40, 1, 148, 2, 'n', 'o'));

        assertThat(recorded())
                .satisfiesExactly(
                        line -> assertThat(line).contains("connect").doesNotContain("response"),
                        line ->
                                assertThat(line)
                                        .contains(
                                                "publish c",
                                                "\"oneWay\":true",
                                                "\"effect\":\"publish\""),
                        line -> assertThat(line).contains("publish a").doesNotContain("response"),
                        line -> assertThat(line).contains("publish b", "\"response\":\"ack\""),
                        line -> assertThat(line).contains("channel.close", "404 no", "failed"));
    }

    @Test
    void aLinkWithTlsIsRecordedWithItsProtocol() throws IOException {
        write(client, new String(new int[] {0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f}, 0, 8));
        write(server, "S");
        assertThat(recorded())
                .singleElement()
                .asString()
                .contains("\"encrypted\":\"postgresql\"", "\"toPort\":7000");
    }

    @Test
    void onlyTlsApplicationDataToAnOutsideServiceIsAnEncryptedCall() {
        String handshake = "\u0016\u0003\u0001";
        String applicationData = "\u0017\u0003\u0003";
        assertThat(name(client, applicationData)).isEqualTo(Event.ENCRYPTED_CALL);
        assertThat(name(client, handshake)).isEmpty();
        assertThat(name(server, applicationData)).isEmpty();

        machines.two.isWatched = true;
        assertThat(name(client, applicationData)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "send INCR seat <32, true",
        "call INCR seat:#, true",
        "call INCR *, true",
        "send to :7000 <32, true",
        "send from :7000 <32, false",
        "reply *, false"
    })
    void aBreakpointMatchesAnyOfTheKinds(String kind, boolean stops) {
        Event event =
                new Event(
                        0,
                        "one",
                        "send INCR seat <32",
                        "",
                        "call INCR seat:#",
                        "send to :7000 <32",
                        "two",
                        true,
                        null);
        assertThat(new Breakpoint(kind, any -> true, 1, 0, false, call -> {}).count(event))
                .isEqualTo(stops);
    }
}
