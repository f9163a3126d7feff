package dev.ordeal.benchmarks.cli;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node of the Raft server in C that has caught up is made the leader by a transfer, unless the description turns that off.
final class LeaderTransferIT {
    private static final String RUN =
            "run register --cluster virtual --faults partition --time 3s --rate 20 --seed 1 --system ";

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                                               | true
                    {membership: false}                              | false
                    {"membership:transfer": false}                   | false
                    {membership: false, "membership:transfer": true} | true
                    """)
    void theProbeFollowsTolerates(String tolerates, boolean transfers) throws Exception {
        Path description =
                BenchmarkProgram.named("members").describe(BenchmarkProgram.NONE, folder);
        Files.writeString(description, "tolerates: " + tolerates, APPEND);

        assertThat(NewJvm.ordeal(folder, List.of((RUN + description).split(" "))))
                .contains("✓ a node that was away misses writes or deletes")
                .endsWith("exit code 0");
        assertThat(
                        Histories.read(folder.resolve("results/latest/history.jsonl"))
                                .nemesis(FaultInjected.class)
                                .anyMatch(
                                        injected -> injected.fault().variant().equals("transfer")))
                .isEqualTo(transfers);
    }
}
