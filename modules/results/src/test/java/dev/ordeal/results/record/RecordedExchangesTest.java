package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordedExchangesTest {
    @TempDir private Path directory;

    private List<RecordedExchange> read(String lines) throws IOException {
        RunDirectory run = new RunDirectory(directory);
        Files.createDirectories(run.nodes());
        Files.writeString(run.requests(), lines);
        return RecordedExchanges.read(run).all();
    }

    @Test
    void aWriteInsideASelectHasItsTableAndItsTransaction() throws IOException {
        RecordedExchange call =
                read("""
                {"sent":1,"name":"SELECT u","effect":"write","writes":["likes"],"transaction":7}
                """)
                        .getFirst();

        assertThat(call.isWrite()).isTrue();
        assertThat(call.target()).isEqualTo("likes");
        assertThat(call.access().transaction()).isEqualTo(7);
    }

    @Test
    void aRecordOfVersion3GetsTheTransactionsOfEachConnection() throws IOException {
        assertThat(
                        read(
                                """
                                {"sent":1,"fromPort":1,"effect":"begin"}
                                {"sent":2,"fromPort":2,"effect":"write"}
                                {"sent":3,"fromPort":1,"effect":"write"}
                                {"sent":4,"fromPort":1,"effect":"commit"}
                                {"sent":5,"fromPort":1,"effect":"write"}
                                """))
                .map(call -> call.access().transaction())
                .containsExactly(1, 0, 1, 1, 0);
    }
}
