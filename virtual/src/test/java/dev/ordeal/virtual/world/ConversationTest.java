package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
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
        byte[] bytes = text.getBytes(UTF_8);
        return end.nameWrite(bytes, () -> bytes);
    }

    private static String write(Endpoint end, String text) throws IOException {
        String name = name(end, text);
        end.write(UTF_8.encode(text));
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
        client.write(UTF_8.encode(MULTI));
        assertThat(write(client, INCR)).isEqualTo("call INCR seat:#");
        assertThat(recorded()).hasSize(2);
    }

    @Test
    void aResponseThatDoesNotDecodeIsNotCalledMissing() throws IOException {
        write(client, INCR);
        write(server, "what?\n");
        assertThat(write(client, INCR)).isEmpty();
        assertThat(recorded()).singleElement().asString().contains("(not decoded)");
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
        "reply *, false"
    })
    void aBreakpointMatchesEitherKind(String kind, boolean stops) {
        Event event =
                new Event(0, "one", "send INCR seat <32", "", "call INCR seat:#", "two", true);
        assertThat(new Breakpoint(kind, any -> true, 1, 0, false, call -> {}).count(event))
                .isEqualTo(stops);
    }
}
