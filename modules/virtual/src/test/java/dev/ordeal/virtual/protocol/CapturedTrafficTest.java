package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Decodes connections of real clients and servers, which `src/test/python/capture.py` recorded. `-Drewrite` writes the expected texts.
/// The files for share groups, Snappy and AMQPLAIN had no server: they were encoded with kafka-clients, snappyjs and amqplib.
@Tag("landing")
final class CapturedTrafficTest {
    private static final Path FOLDER = Path.of("src/test/resources/dev/ordeal/virtual/protocol");

    private record Write(String connection, boolean isFromClient, ByteBuffer bytes) {
        Write(boolean isFromClient, ByteBuffer bytes) {
            this("", isFromClient, bytes);
        }

        Write with(ByteBuffer others) {
            return new Write(connection, isFromClient, others);
        }

        Write part(int from, int to) {
            return with(bytes.slice(from, to - from));
        }

        int length() {
            return bytes.limit();
        }
    }

    static List<String> captures() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".traffic"))
                    .sorted()
                    .toList();
        }
    }

    private static List<Write> writes(String capture) throws IOException {
        return Files.readAllLines(FOLDER.resolve(capture)).stream()
                .map(line ->
                        new Write(
                                line.substring(1, line.indexOf(' ')),
                                line.startsWith(">"),
                                ISO_8859_1.encode(
                                        URLDecoder.decode(
                                                line.substring(line.indexOf(' ') + 1),
                                                ISO_8859_1))))
                .toList();
    }

    /// One connection after the other.
    private static List<String> decode(List<Write> writes) {
        DecoderMemory memory = new DecoderMemory();
        Map<String, ConnectionDecoder> decoders = new HashMap<>();
        Map<String, List<Decoded>> found = new TreeMap<>();
        for (Write write : writes) {
            ConnectionDecoder decoder =
                    decoders.computeIfAbsent(
                            write.connection, first -> new ConnectionDecoder(memory));
            found.computeIfAbsent(write.connection, first -> new ArrayList<>())
                    .addAll(
                            decoder.decode(
                                    write.isFromClient, Input.bytes(write.bytes.duplicate())));
        }
        decoders.forEach((connection, decoder) ->
                Objects.requireNonNull(found.get(connection)).addAll(decoder.serverClosed()));
        return found.values().stream()
                .flatMap(List::stream)
                .map(CapturedTrafficTest::line)
                .toList();
    }

    private static String line(Decoded decoded) {
        return switch (decoded) {
            case Decoded.Request(var name, var text, var purpose, var access, long id) ->
                    purpose + " [" + name + "] " + label(id) + text + describe(access);
            case Decoded.Response(var text, var failed, long id) ->
                    "  " + label(id) + (failed ? "failed: " : "") + text;
            case Decoded.Push(var name, var queue, var content) ->
                    "PUSH [" + name + "]" + line(content);
            case Decoded.Credential(var value) -> "credential " + value;
            case Decoded.Encrypted(var protocol) -> ("encrypted " + protocol).strip();
        };
    }

    private static String describe(Access access) {
        if (access.equals(Access.NONE)) {
            return "";
        }
        return "  => %s %s %s".formatted(access.effect(), access.reads(), access.writes())
                + (access.transaction() == 0 ? "" : " in " + access.transaction())
                + (access.commits() ? " commits" : "");
    }

    private static String label(long id) {
        if (id == Decoded.Request.ONE_WAY) {
            return "(one way) ";
        }
        return id == 0 ? "" : "(" + id + ") ";
    }

    @ParameterizedTest
    @MethodSource("captures")
    void realTrafficIsDecoded(String capture) throws IOException {
        Path expected = FOLDER.resolve(capture.replace(".traffic", ".txt"));
        if (System.getProperty("rewrite") != null) {
            Files.write(expected, decode(writes(capture)));
        }
        assertThat(decode(writes(capture))).isNotEmpty().isEqualTo(Files.readAllLines(expected));
    }

    @ParameterizedTest
    @MethodSource("captures")
    void aCutAtAnyByteChangesNothing(String capture) throws IOException {
        List<Write> writes = writes(capture);
        List<String> expected = decode(writes);
        List<Write> singleBytes = new ArrayList<>();
        for (Write write : writes) {
            IntStream.range(0, write.length())
                    .forEach(at -> singleBytes.add(write.part(at, at + 1)));
        }
        assertThat(decode(singleBytes)).isEqualTo(expected);
        int longest = writes.stream().mapToInt(Write::length).max().orElseThrow();
        for (int offset = 1; offset < longest; offset++) {
            List<Write> halves = new ArrayList<>();
            for (Write write : writes) {
                halves.add(write.part(0, offset % write.length()));
                halves.add(write.part(offset % write.length(), write.length()));
            }
            assertThat(decode(halves)).as("cut at %s", offset).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @MethodSource("captures")
    void damagedTrafficNeverThrowsAndGivesBoundedTexts(String capture) throws IOException {
        Random random = new Random(1);
        List<Write> intact = writes(capture);
        for (int round = 0; round < 300; round++) {
            List<Write> writes = new ArrayList<>(intact);
            int index = random.nextInt(writes.size());
            byte[] bytes = Input.bytes(writes.get(index).bytes.duplicate());
            for (int changes = 1 << random.nextInt(8); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            writes.set(index, writes.get(index).with(ByteBuffer.wrap(bytes)));
            assertThat(decode(writes)).allMatch(line -> line.length() < 2 * Texts.MAX_TEXT);
        }
    }

    @Test
    void randomBytesAreNoProtocol() {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            List<Write> writes = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                byte[] bytes = new byte[random.nextInt(400)];
                random.nextBytes(bytes);
                writes.add(new Write(random.nextBoolean(), ByteBuffer.wrap(bytes)));
            }
            assertThat(decode(writes)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("captures")
    void randomBytesAfterAnyWriteNeverThrow(String capture) throws IOException {
        Random random = new Random(1);
        List<Write> intact = writes(capture);
        for (int count = 1; count <= intact.size(); count++) {
            List<Write> writes = new ArrayList<>(intact.subList(0, count));
            for (boolean isFromClient : List.of(count % 2 == 0, count % 2 != 0)) {
                byte[] bytes = new byte[random.nextInt(400)];
                random.nextBytes(bytes);
                writes.add(
                        new Write(
                                writes.getLast().connection, isFromClient, ByteBuffer.wrap(bytes)));
            }
            assertThat(decode(writes)).allMatch(line -> line.length() < 2 * Texts.MAX_TEXT);
        }
    }

    @Test
    void theFirstRequestOfZooKeeperIsNotKafka() {
        ByteBuffer connect =
                ByteBuffer.allocate(49).putInt(0, 45).putInt(16, 30_000).putInt(28, 16);
        assertThat(decode(List.of(new Write(true, connect)))).isEmpty();
    }

    @Test
    void anInlineCommandIsRespOnlyWithItsCarriageReturn() {
        assertThat(decode(List.of(new Write(true, UTF_8.encode("GET last\r\n")))))
                .containsExactly("WORK [GET last] GET last  => READ [last] []");
        assertThat(decode(List.of(new Write(true, UTF_8.encode("GET last\n"))))).isEmpty();
    }

    @Test
    void decodingContinuesAfterAHugeValue() {
        Write all =
                new Write(
                        true,
                        UTF_8.encode(
                                "*2\r\n$4\r\nECHO\r\n$3000000\r\n"
                                        + "x".repeat(3_000_000)
                                        + "\r\n*1\r\n$4\r\nEXEC\r\n"));
        assertThat(
                        decode(
                                List.of(
                                        all.part(0, 1_500_000),
                                        all.part(1_500_000, 2_000_000),
                                        all.part(2_000_000, all.length()))))
                .hasSize(2)
                .endsWith("WORK [EXEC] EXEC  => COMMIT [] []")
                .isEqualTo(decode(List.of(all)));
    }
}
