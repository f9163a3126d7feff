package dev.ordeal.virtual.kernel.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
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
