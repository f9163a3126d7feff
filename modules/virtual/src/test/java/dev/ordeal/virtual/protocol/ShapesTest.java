package dev.ordeal.virtual.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShapesTest {
    @Test
    void namesOfFilesLoseTheirNumbers() {
        assertThat(
                        Stream.of(
                                        "/d/0000000000000a-00ff.wal",
                                        "log.1000000a1",
                                        "log.fa",
                                        "7.snap.db",
                                        "seg12.tmp",
                                        "/d/db",
                                        "a b")
                                .map(Shapes::ofPath))
                .containsExactly("#-#.wal", "log.#", "log.#", "#.snap.db", "seg#.tmp", "db", "a_b");
    }

    @Test
    void linesLoseTimesNodesAndNumbers() {
        assertThat(
                        Shapes.ofLine(
                                "2027-01-15 08:00:01.5 I | raft: 8e9e05c5 became leader at term 12"))
                .isEqualTo(
                        Shapes.ofLine(
                                "2027-01-15 09:10:11.7 I | raft: deadbeef became leader at term 3"))
                .isEqualTo("raft became leader at term");
    }

    @Test
    void messagesAreKnownByTheirTagsOrFirstWords() {
        assertThat(Shapes.ofMessage(new byte[] {2, 0, 0, 0, 1, 77, -3, 0, 9}, 52))
                .isEqualTo("20001..0 <64");
        assertThat(
                        Shapes.ofMessage(
                                "GET /keys/k17 HTTP/1.1\r\n".getBytes(StandardCharsets.UTF_8), 100))
                .isEqualTo("GET keys HTTP <128");
    }

    @Test
    void randomMessagesFallIntoEightClasses() {
        Random random = new Random(1);
        Set<String> classes = new HashSet<>();
        for (int size = 8; size < 5_000; size++) {
            byte[] head = new byte[Math.min(size, Shapes.HEAD_BYTES)];
            random.nextBytes(head);
            classes.add(Shapes.classOfMessage(head, size));
        }
        assertThat(classes)
                .containsOnly("<32", "<64", "<128", "<256", "<512", "<1024", "<2048", "bulk");
    }

    @ParameterizedTest
    @CsvSource({
        "PUB orders.xkqzw 5, PUB",
        "set xkqzw 0 0 5, set",
        "xkqzw, <32",
        "{xkqzw: true}, <32"
    })
    void theClassOfATextIsItsCommand(String line, String expected) {
        byte[] bytes = (line + "\r\n").getBytes(StandardCharsets.UTF_8);
        assertThat(Shapes.classOfMessage(bytes, bytes.length)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "/data/state.XpkdpH, state.?",
        "/data/state.a3Bx9Z, state.?",
        "/cache/0a1b.awgSHi, #.?",
        "/data/tmpqwertzui.json, ?.json",
        "/data/tmpk_3x_a0b, ?",
        "/data/currentEpoch.tmp,",
        "/data/MANIFEST-000012,",
        "/data/Journal7,",
        "/XpkdpH/pg_control,",
        "/data/appendonly.aof.1.incr.aof,"
    })
    void onlyTheRandomPartOfAFileNameIsMasked(String path, String shape) {
        assertThat(Shapes.ofTemporaryFile(path).orElse(null)).isEqualTo(shape);
    }
}
