package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.VerboseOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class SpareClientsTest {
    private static Scenario planned(String options) {
        CommandLine run =
                VerboseOption.showingLists(Main.commandLine())
                        .parseArgs(
                                ("run register --seed 1 --time 5s --faults kill " + options)
                                        .split(" "))
                        .subcommand()
                        .commandSpec()
                        .commandLine();
        RunCommand command = run.getCommand();
        return command.scenario(command.spec());
    }

    @ParameterizedTest
    @CsvSource({
        "--nodes 5, 100, 15",
        "--nodes 1, 20, 15",
        "--rate 10, 15, 15",
        "--rate 10 --timeout 4s, 40, 15",
        "--clients 15, 15, 15",
        "--clients 60, 60, 60",
        "--cluster sim, 15, 15",
        "--cluster virtual, 15, 15"
    })
    void onlyRealNodesWithoutASetNumberGetSpareClients(String options, int all, int regular) {
        Scenario scenario = planned(options);

        assertThat(scenario.spec().clients()).isEqualTo(all);
        assertThat(SpareClients.removedFrom(scenario).clients()).isEqualTo(regular);
    }

    @Test
    void theStoredPlanHasTheChosenRateAndClients() {
        Scenario full = planned("--load plain");

        Scenario stored = PlanJson.read(PlanJson.write(Thinning.toRate(full, 50)));

        assertThat(stored.spec().rate()).isEqualTo(50);
        assertThat(stored.spec().clients()).isEqualTo(100);
        assertThat(SpareClients.removedFrom(stored).clients()).isEqualTo(15);
        assertThat(stored.plan().arrivals())
                .hasSize(Math.round(full.plan().arrivals().size() / 3f))
                .isSubsetOf(full.plan().arrivals());
        assertThat(stored.strikes()).isEqualTo(full.strikes());
    }
}
