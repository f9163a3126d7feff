package dev.ordeal.workloads.cli.night;

import dev.ordeal.workloads.cli.run.Plans;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Try;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Program;
import java.nio.file.Path;
import java.util.List;

/// Runs campaigns of `plans`, each plan on its own cluster. All of them run, also after the budget.
record StoredPlans(NightTriage triage) {
    void search(Turn turn) throws InterruptedException {
        List<Path> files = turn.campaign().plans();
        while (turn.hasRunsLeft() && turn.finishedRuns() < files.size()) {
            Path file = files.get((int) turn.finishedRuns());
            Scenario plan = Plans.read(file).planting(turn.campaign().bug());
            Try done = Try.of(plan, Executor.of(plan));
            turn.count(
                    done.result() == ExitCode.UNDECIDED && done.doubt().isEmpty()
                            ? ExitCode.VALID
                            : done.result());
            triage.report(
                    turn,
                    plan,
                    done.outcome().judgement(),
                    List.of(),
                    Program.command("replay", file));
            turn.finishRun();
        }
    }
}
