package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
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

    static List<String> histories() {
        return List.of(
                JSONL,
                "[{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":1},\n{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":\"né\"}]",
                "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value \"né\"}\n",
                "0\t:invoke\t:write\t1\n0\t:ok\t:write\t\"né\"\n",
                "INFO jepsen.util - 0 :invoke :write 1\nINFO jepsen.util - 0 :ok :write \"né\"\n",
                "{\"client\":0,\"op\":\"write\",\"value\":1,\"start\":1,\"end\":2}\n{\"client\":0,\"op\":\"write\",\"value\":\"né\",\"start\":3,\"end\":4}\n",
                "{\"action\":\"call\",\"proc\":0,\"data\":{\"Op\":\"put\",\"Val\":1}}\n{\"action\":\"return\",\"proc\":0,\"data\":{\"Val\":\"né\"}}\n",
                "op,value,start,end\nput,né,1,2\nget,né,3,4\n");
    }

    @ParameterizedTest
    @MethodSource("histories")
    void bytesOfACodePageAreRefusedWithTheirLine(String text) {
        assertThatThrownBy(() -> read(text, Charset.forName("windows-1252")))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageStartingWith("line 2: is not in UTF-8 (byte 0xE9): convert the file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncoding(Charset encoding) throws IOException {
        Result expected = new Result.Value("né");
        assertThat(read("\uFEFF" + JSONL, encoding).operation(0).result()).isEqualTo(expected);

        Path packed = directory.resolve("packed");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(("\uFEFF" + JSONL).getBytes(encoding));
        }
        assertThat(Histories.read(packed).operation(0).result()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAByteOrderMarkIsRefusedInEveryFormat(Charset encoding) {
        String problem = "UTF-16 without a byte order mark: save it as text in UTF-8";
        assertThatThrownBy(() -> read(JSONL, encoding)).hasMessageEndingWith(problem);
        for (HistoryFormat format : Formats.all()) {
            assertThatThrownBy(() -> Histories.read(directory.resolve("history"), format))
                    .hasMessageEndingWith(problem);
        }
    }

    @ParameterizedTest
    @MethodSource("histories")
    void lineEndsDoNotMatter(String text) throws IOException {
        History expected = read(text, StandardCharsets.UTF_8);
        for (String end : List.of("\r\n", "\r")) {
            String saved = text.replace("\n", end);
            History history = read(saved, StandardCharsets.UTF_8);
            assertThat(history.operations()).isEqualTo(expected.operations());
            assertThat(history.notes()).isEqualTo(expected.notes());
            assertThatThrownBy(() -> read(saved, Charset.forName("windows-1252")))
                    .hasMessageStartingWith("line 2: ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void everyLineEndClosesACommentOfEdn(String end) {
        String text = String.join(end, "; a", "{:process 0, :type :invoke, :f :read} ; b", "5", "");
        assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8))
                .hasMessageStartingWith("line 3: expected an operation");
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
