package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.nemesis.cluster.KeptData;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

@Isolated
final class KeepOptionTest {
    private static final CommandLine ORDEAL = Main.commandLine();

    private static boolean keepsAllDuring(String command) {
        ParseResult parsed = ORDEAL.parseArgs(command.split(" ")).subcommand();
        return KeepOption.applyDuring(parsed, () -> KeptData.keepsAll() ? 1 : 0) == 1;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run register",
                "replay plan.json",
                "explore",
                "shrink run",
                "retest bug.json",
                "nightly suite.yaml"
            })
    void eachCommandThatRecordsRunsCanKeepAllData(String command) {
        assertThat(keepsAllDuring(command + " --keep")).isTrue();
        assertThat(keepsAllDuring(command)).isFalse();
    }
}
