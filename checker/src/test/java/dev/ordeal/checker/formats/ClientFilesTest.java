package dev.ordeal.checker.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.ClientFiles;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One history in a file for each client.
final class ClientFilesTest {
    private static final String WHOLE =
            "{\"client\":%s,\"op\":\"put\",\"key\":\"%s\",\"value\":1,\"start\":%s,\"end\":%s}%n";

    @TempDir private Path folder;

    private void write(String name, @Nullable Object client, String key, long start)
            throws IOException {
        String first = WHOLE.formatted(client, key, start, start + 2_000);
        String second = WHOLE.formatted(client, key, start + 9_000, start + 9_500);
        Files.writeString(folder.resolve(name), first + second);
    }

    @Test
    void clientsThatUsedTheSameKeysAtTheSameTimeMadeOneHistory() throws IOException {
        write("a.jsonl", 1, "x", 1_000);
        write("b.jsonl", 2, "x", 5_000);
        Files.writeString(folder.resolve("notes.txt"), "two clients");
        assertThat(ClientFiles.in(folder)).hasSize(2);
        History history = Histories.read(folder);
        assertThat(history.operations())
                .extracting(Operation::process)
                .containsExactly("1", "2", "1", "2");
        assertThat(history.notes())
                .contains("2 files, each with clients of its own, were checked as one history");
    }

    @Test
    void theirEventsAreSorted() throws IOException {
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

    @Test
    void otherFilesAreHistoriesOfTheirOwn() throws IOException {
        write("a.jsonl", 1, "x", 1_000);
        write("b.jsonl", 2, "y", 1_000);
        assertThat(ClientFiles.in(folder)).as("other keys").isEmpty();
        write("b.jsonl", 2, "x", 100_000);
        assertThat(ClientFiles.in(folder)).as("another time").isEmpty();
        write("b.jsonl", 1, "x", 1_000);
        assertThat(ClientFiles.in(folder)).as("the same client").isEmpty();
    }

    @Test
    void whereClientsHaveNoNamesTheClockTells() throws IOException {
        write("a.jsonl", null, "x", 1_000);
        write("b.jsonl", null, "x", 1_000);
        assertThat(ClientFiles.in(folder)).isEmpty();
        write("a.jsonl", null, "x", 1_700_000_000_000L);
        write("b.jsonl", null, "x", 1_700_000_001_000L);
        assertThat(ClientFiles.in(folder)).hasSize(2);
    }

    @Test
    void filesThatAreNamedAfterTheirClientsAreOneHistory() throws IOException {
        Files.createDirectory(folder.resolve("client-1"));
        write("client-1/history.jsonl", 0, "x", 1_000);
        write("reader.jsonl", 0, "x", 100_000);
        assertThat(Histories.read(folder).operations())
                .extracting(Operation::process)
                .containsExactly("0 of file 1", "0 of file 1", "0 of file 2", "0 of file 2");
    }

    @Test
    void clientsOfSeveralRunsAreNotOneHistory() throws IOException {
        write("run-1-client-1.jsonl", 1, "x", 1_000);
        write("run-1-client-2.jsonl", 2, "x", 100_000);
        assertThat(ClientFiles.in(folder)).hasSize(2);
        write("run-2-client-1.jsonl", 1, "x", 200_000);
        assertThat(ClientFiles.in(folder)).isEmpty();
    }

    @Test
    void seedsThatRanAtTheSameTimeAreNotOneHistory() throws IOException {
        write("seed-1.jsonl", 0, "x", 1_700_000_000_000L);
        write("seed-2.jsonl", 0, "x", 1_700_000_001_000L);
        assertThat(ClientFiles.in(folder)).isEmpty();
    }

    @Test
    void filesThatOnlyLookLikeOneHistoryAreNotJoinedButNoticed() throws IOException {
        List<Path> files = List.of(folder.resolve("a.jsonl"), folder.resolve("b.jsonl"));
        write("a.jsonl", 1, "x", 1_000);
        write("b.jsonl", 2, "x", 100_000);
        assertThat(ClientFiles.mayBelongTogether(files)).isTrue();
        write("b.jsonl", 1, "x", 100_000);
        assertThat(ClientFiles.mayBelongTogether(files)).isFalse();
    }

    @Test
    void namesAloneDoNotMakeOneHistory() throws IOException {
        write("worker-1.jsonl", 1, "x", 1_000);
        write("worker-2.jsonl", 1, "x", 100_000);
        assertThat(ClientFiles.in(folder)).isEmpty();
        write("worker-2.jsonl", 2, "x", 100_000);
        assertThat(ClientFiles.doubt(folder)).contains("their times do not overlap");
        write("worker-2.jsonl", 1, "x", 5_000);
        assertThat(ClientFiles.doubt(folder)).contains("they name the same client");
        write("worker-2.jsonl", 2, "x", 5_000);
        assertThat(ClientFiles.doubt(folder)).isEmpty();
    }
}
