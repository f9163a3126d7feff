package dev.ordeal.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What somebody gets who has the judge alone, as the tests of this module do.
final class NoForeignFormatsTest {
    private static final String ADVICE = "add dev.ordeal:ordeal-formats to the class path";

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{:process 0, :type :invoke, :f :read}\n",
                "[{:process 0, :type :invoke, :f :read}]\n",
                "[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}]\n",
                "{\"history\":[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}]}\n",
                "{\"client\":0,\"op\":\"read\",\"start\":1,\"end\":2}\n",
                "{\"action\":\"call\",\"proc\":0,\"data\":{\"Op\":\"read\"}}\n",
                "INFO jepsen.util - 0 :invoke :read nil\n",
                "client,op,start,end\n0,read,1,2\n"
            })
    void aFileOfAnotherToolNamesTheJarThatReadsIt(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("history"), text);
        assertThatThrownBy(() -> Histories.read(file))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageEndingWith(ADVICE);
    }

    @Test
    void theConstantOfAForeignFormatNamesTheJar() {
        Path file = folder.resolve("history.edn");
        String sentence = "the format jepsen-edn is in another jar: " + ADVICE;
        assertThatThrownBy(() -> Histories.read(file, Formats.JEPSEN_EDN)).hasMessage(sentence);
        assertThatThrownBy(() -> Histories.write(Histories.empty(), file, Formats.JEPSEN_EDN))
                .hasMessage(sentence);
        assertThat(Formats.all()).containsExactly(Formats.JSONL);
    }

    @Test
    void ourOwnFilesOfSeveralClientsAreOneHistory() throws IOException {
        String event = "{\"time\":%s,\"process\":%s,\"type\":\"%s\",\"f\":\"read\"}%n";
        for (int client = 0; client < 2; client++) {
            Files.writeString(
                    folder.resolve("client" + client + ".jsonl"),
                    event.formatted(client, client, "invoke")
                            + event.formatted(client + 5, client, "ok"));
        }
        assertThat(Histories.read(folder).operations())
                .extracting(Operation::returnedNanos)
                .containsExactly(5L, 6L);
    }
}
