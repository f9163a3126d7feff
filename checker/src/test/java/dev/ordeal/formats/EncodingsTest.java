package dev.ordeal.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The same operations in every format and encoding that people save them in.
class EncodingsTest {
    private static final String JSONL =
            """
            {"process":0,"type":"invoke","f":"write","value":"ok"}
            {"process":0,"type":"ok","f":"write","value":"né"}
            """;

    @TempDir private Path directory;

    private History read(String text, Charset encoding) throws IOException {
        Path file = directory.resolve("history");
        Files.write(file, text.getBytes(encoding));
        return Histories.read(file);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                JSONL,
                "[{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":1},\n{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":\"né\"}]",
                "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value \"né\"}\n",
                "0\t:invoke\t:write\t1\n0\t:ok\t:write\t\"né\"\n",
                "INFO jepsen.util - 0 :invoke :write 1\nINFO jepsen.util - 0 :ok :write \"né\"\n",
                "{\"client\":0,\"op\":\"write\",\"value\":1,\"start\":1,\"end\":2},\n{\"client\":0,\"op\":\"write\",\"value\":\"né\",\"start\":3,\"end\":4}\n",
                "{\"action\":\"call\",\"proc\":0,\"data\":{\"Op\":\"put\",\"Val\":1}}\n{\"action\":\"return\",\"proc\":0,\"data\":{\"Val\":\"né\"}}\n",
            })
    void bytesOfACodePageAreRefusedWithTheirLine(String text) {
        assertThatThrownBy(() -> read(text, Charset.forName("windows-1252")))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageStartingWith("line 2: is not in UTF-8 (byte 0xE9): convert the file");
    }

    @Test
    void unicodeIsReadWithAndWithoutAByteOrderMark() throws IOException {
        for (Charset encoding :
                new Charset[] {
                    StandardCharsets.UTF_8,
                    StandardCharsets.UTF_16,
                    StandardCharsets.UTF_16LE,
                    StandardCharsets.UTF_16BE
                }) {
            for (String mark : new String[] {"", "\uFEFF"}) {
                assertThat(read(mark + JSONL, encoding).operation(0).result())
                        .as(mark + encoding)
                        .isEqualTo(new Result.Value("né"));
            }
        }
    }

    @Test
    void theLastCharacterMayBeCutOff() throws IOException {
        byte[] whole = JSONL.getBytes(StandardCharsets.UTF_8);
        Path file = directory.resolve("torn");
        Files.write(file, Arrays.copyOf(whole, JSONL.indexOf('é') + 1));
        assertThat(Histories.read(file).notes())
                .containsExactly(
                        "the last line (2) is cut off and was left out: the run was probably killed");
    }
}
