package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrafficTest {
    private static final int PORT = 7000;

    @TempDir Path folder;

    /// `one` is connected to `two`, and a second has passed.
    private static final class Connected extends TwoMachines {
        final InetSocketAddress address = new InetSocketAddress(two.host.address, PORT);
        final Endpoint client;
        final Endpoint server;

        Connected(boolean recorded) throws IOException {
            super(1);
            if (recorded) {
                world.net.traffic.record();
            }
            Listener listener = world.net.listen(two, address, 0);
            client = world.net.begin(one, null, address);
            run(SECOND);
            server = Objects.requireNonNull(listener.accept());
        }

        void writes(long millis, String text) {
            at(millis * MILLI, () -> client.write(ByteBuffer.wrap(text.getBytes(ISO_8859_1))));
        }

        List<String> lines(Path folder) throws IOException {
            run(10 * SECOND);
            Path file = folder.resolve("messages.jsonl");
            world.net.traffic.write(file);
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        }
    }

    @Test
    void aMessageHasItsEndsItsTimesAndAPrintableBeginning() throws IOException {
        Connected net = new Connected(true);
        net.writes(2_000, "\0\u00ff\"a\\b\"\n" + "x".repeat(500));
        assertThat(net.lines(folder))
                .singleElement()
                .asString()
                .matches("\\{\"sent\":2000000000,\"arrived\":200\\d{7},.*")
                .endsWith(
                        "\"from\":\"one\",\"fromPort\":32768,\"to\":\"two\",\"toPort\":7000,\"bytes\":508,\"text\":\"..\\\"a\\\\b\\\" "
                                + "x".repeat(Message.KEPT_BYTES - 8)
                                + "\"}");
    }

    @Test
    void anHttpMessageIsItsFirstLineAndItsBody() throws IOException {
        Connected net = new Connected(true);
        net.writes(2_000, "GET /a HTTP/1.1\r\nHost: two\r\n\r\n");
        net.writes(2_100, "PUT /b HTTP/1.1\r\nHost: two\r\n\r\n");
        net.writes(2_101, "five");
        net.writes(2_200, "PUT /c HTTP/1.1\r\nHost: two\r\n\r\nsix");
        assertThat(net.lines(folder))
                .map(line -> line.substring(line.indexOf("\"bytes\"")))
                .containsExactly(
                        "\"bytes\":30,\"text\":\"GET /a HTTP/1.1\"}",
                        "\"bytes\":34,\"text\":\"PUT /b HTTP/1.1 five\"}",
                        "\"bytes\":33,\"text\":\"PUT /c HTTP/1.1 six\"}");
    }

    @Test
    void aCutHoldsWhatIsWrittenAndStopsPacketsAndAttemptsToConnect() throws IOException {
        Connected net = new Connected(true);
        net.world.net.cutOne(net.one, net.two, true);
        net.writes(2_000, "late");
        net.at(2_100 * TwoMachines.MILLI, () -> net.world.net.begin(net.one, null, net.address));
        net.at(
                2_200 * TwoMachines.MILLI,
                () -> net.world.net.datagrams(net.one).send(new byte[] {'p'}, net.address));
        net.at(3 * TwoMachines.SECOND, () -> net.world.net.cutOne(net.one, net.two, false));
        assertThat(net.lines(folder))
                .satisfiesExactly(
                        held -> assertThat(held).contains("\"arrived\":300", "\"held\"", "late"),
                        attempt ->
                                assertThat(attempt).contains("\"bytes\":0,\"trouble\":\"dropped\""),
                        packet ->
                                assertThat(packet)
                                        .contains("\"dropped\"")
                                        .doesNotContain("arrived"));
    }

    @Test
    void aProcessThatHasEndedReadsNothingAndRefusesConnections() throws IOException {
        Connected net = new Connected(true);
        net.world.crash(net.two);
        net.writes(2_000, "anybody?");
        net.at(3 * TwoMachines.SECOND, () -> net.world.net.begin(net.one, null, net.address));
        assertThat(net.lines(folder))
                .satisfiesExactly(
                        written -> assertThat(written).contains("\"trouble\":\"unread\""),
                        attempt -> assertThat(attempt).contains("\"trouble\":\"refused\""));
    }

    @Test
    void ofALongRunTheFirstAndTheLastMessagesAreKept() throws IOException {
        Connected net = new Connected(true);
        for (int number = 0; number < 2 * Traffic.KEPT + 3; number++) {
            net.writes(2_000, "m" + number);
        }
        List<String> lines = net.lines(folder);
        assertThat(lines.size()).isEqualTo(2 * Traffic.KEPT + 1);
        assertThat(lines.getFirst()).contains("\"m0\"");
        assertThat(lines.get(Traffic.KEPT)).isEqualTo("{\"leftOut\":3}");
        assertThat(lines.getLast()).contains("\"m" + (2 * Traffic.KEPT + 2) + "\"");
    }

    @Test
    void recordingDoesNotChangeWhenBytesArrive() throws IOException {
        Connected recorded = new Connected(true);
        Connected plain = new Connected(false);
        for (Connected net : List.of(recorded, plain)) {
            for (int step = 0; step < 20; step++) {
                long nanos = (2_000 + step) * TwoMachines.MILLI;
                net.writes(2_000 + step, "x");
                net.at(nanos + 300_000, () -> net.see(net.server.available()));
            }
        }
        assertThat(plain.lines(folder)).isEmpty();
        assertThat(recorded.lines(folder)).hasSize(20);
        assertThat(recorded.seen).hasSize(20).isEqualTo(plain.seen);
        assertThat(recorded.world.trace()).isEqualTo(plain.world.trace());
    }
}
