package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that real nodes repeat the plan of a simulated run, as far as they can.
final class ReplayIT {
    @TempDir Path results;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private void ordeal(String... arguments) {
        int code =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(new PrintWriter(out, true))
                        .setErr(new PrintWriter(err, true))
                        .execute(arguments);
        assertThat(code).as(out + "\n" + err).isZero();
    }

    private Scenario latest() throws IOException {
        return PlanJson.read(Files.readString(results.resolve("latest/plan.json")));
    }

    private static List<Integer> ids(List<Strike> strikes) {
        return strikes.stream().map(Strike::id).toList();
    }

    @Test
    void processesRepeatThePlanOfASimulatedRun() throws IOException {
        isFollowedBy("process");
    }

    @Test
    @Tag("docker")
    @Tag("nightly")
    void containersRepeatThePlanOfASimulatedRun() throws IOException {
        isFollowedBy("docker");
    }

    /// The plan has one strike of each kind. So the load lasts until both were effective, however long a node takes to restart.
    /// A replay keeps its rate, so that must be low enough for cold JVMs on a busy machine.
    private void isFollowedBy(String cluster) throws IOException {
        String to = results.toString();
        String[] simulated = {
            "run",
            "register",
            "--cluster",
            "sim",
            "--nodes",
            "3",
            "--time",
            "6s",
            "--rate",
            "30",
            "--seed",
            "4",
            "--faults",
            "kill:one,partition:one,network:reorder",
            "--results",
            to
        };
        ordeal(simulated);
        Scenario plan = latest();
        List<Strike> possible =
                plan.plan().strikes().stream()
                        .filter(strike -> !strike.fault().kind().equals("network"))
                        .toList();
        assertThat(possible).hasSizeBetween(1, plan.plan().strikes().size() - 1);

        Path file = results.resolve("latest").toRealPath().resolve("plan.json");
        ordeal("replay", file.toString(), "--cluster", cluster, "--results", to);

        assertThat(out.toString()).contains("not repeated: fault ", "network reorder: ");
        Scenario followed = latest();
        assertThat(followed.plan().arrivals()).isEqualTo(plan.plan().arrivals());
        assertThat(followed.plan().strikes()).isEqualTo(possible);
        List<FaultRef> made = new ArrayList<>();
        List<FaultRef> madeOrLate = new ArrayList<>();
        for (NemesisEvent event :
                Histories.read(results.resolve("latest/history.jsonl")).nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected injected) {
                made.add(injected.fault());
                madeOrLate.add(injected.fault());
            } else if (event instanceof NemesisEvent.FaultSkipped(var nanos, var fault, var reason)
                    && reason.equals("the load was over")) {
                madeOrLate.add(fault);
            }
        }
        assertThat(made).extracting(FaultRef::kind).contains("kill", "partition");
        // Strikes that overlap may be recorded in another order, and on a busy machine the last
        // ones come too late. The probe that makes a node catch up has strikes of its own.
        assertThat(madeOrLate)
                .extracting(FaultRef::id)
                .filteredOn(ids(plan.plan().strikes())::contains)
                .containsExactlyInAnyOrderElementsOf(ids(possible));
    }
}
