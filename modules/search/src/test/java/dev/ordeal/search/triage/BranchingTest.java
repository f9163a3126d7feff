package dev.ordeal.search.triage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BranchingTest {
    private static final long MILLI = 1_000_000;
    private static final String HISTORY =
            """
            {"time":10000000,"process":0,"type":"invoke","f":"write","key":"x","value":1}
            {"time":20000000,"process":0,"type":"ok","f":"write","key":"x"}
            {"time":90000000,"process":"nemesis","type":"info","f":"kill","value":{"strike":1,"phase":"strike","fault":"kill one","nodes":["n1"]}}
            """;

    @Test
    void splitsAtStrikesAndThenAtOperations(@TempDir Path folder) throws IOException {
        History history =
                Histories.read(Files.writeString(folder.resolve("history.jsonl"), HISTORY));
        assertThat(Branching.split(history, 0, 500 * MILLI)).hasValue(90 * MILLI);
        assertThat(Branching.split(history, 0, 90 * MILLI)).hasValue(89 * MILLI);
        assertThat(Branching.split(history, 0, 89 * MILLI)).hasValue(20 * MILLI);
        assertThat(Branching.split(history, 89 * MILLI, 90 * MILLI)).isEmpty();
    }
}
