package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.virtual.NodeVisit;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.execute.VisitedRun;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// What `replay --exec` does. The standard output has only the bytes of the command, so that it can go into a file.
///
/// @param recorded null if there is only a plan
record ReplayExec(
        Scenario scenario,
        @Nullable RunDirectory recorded,
        NodeVisit visit,
        PrintStream out,
        PrintWriter err) {
    /// As `timeout` and shells have them.
    private static final int TIMED_OUT = 124;

    private static final int NOT_FOUND = 127;

    /// Returns the exit code of the command.
    int carryOut() throws IOException, InterruptedException {
        ClusterKind kind = scenario.spec().cluster();
        WrongArgument.when(
                kind != ClusterKind.VIRTUAL && kind != ClusterKind.JVMS,
                "--exec is for runs of --cluster virtual");
        List<String> nodes = scenario.spec().services().nodes().stream().map(NodeId::name).toList();
        WrongArgument.when(
                !nodes.contains(visit.node()),
                "--exec: there is no node \"%s\"; choose from %s",
                visit.node(),
                String.join(", ", nodes));
        try (VisitedRun run = new VisitedRun(scenario, err::println)) {
            NodeVisit.Answer answer =
                    run.goTo(visit)
                            .orElseThrow(() ->
                                    new WrongArgument("--at: the run ends before %s", time()));
            err.println(
                    "at %s, %s %s%s"
                            .formatted(time(), visit.node(), state(answer), comparison(run)));
            Shell.Exit exit = answer.exit();
            return exit == null ? onRealMachine(answer.pids()) : print(run.output(), exit);
        }
    }

    private String time() {
        return String.format(Locale.ROOT, "%.3f s", visit.atNanos() / 1e9);
    }

    private String state(NodeVisit.Answer answer) {
        Life life = answer.life();
        if (life == null) {
            throw new WrongArgument(
                    "--at: at %s, %s has not been started yet", time(), visit.node());
        }
        return switch (life) {
            case RUNNING -> "runs";
            case PAUSED -> "is paused, and answers nobody";
            case DEAD -> "is down, and only its files are there";
        };
    }

    private String comparison(VisitedRun run) {
        return recorded == null
                ? ""
                : "; "
                        + run.differenceFrom(recorded)
                                .map(where -> where + " (a replay without --exec says why)")
                                .orElse("up to here the replay is the same as the recorded run");
    }

    private int print(Path output, Shell.Exit exit) throws IOException {
        Files.copy(output, out);
        out.flush();
        exit.errors().lines().forEach(err::println);
        if (exit.code() == Shell.Exit.TIMED_OUT) {
            err.println(
                    "the command did not end within "
                            + NodeVisit.LIMIT.toSeconds()
                            + " s of virtual time");
            return TIMED_OUT;
        }
        return exit.code();
    }

    private int onRealMachine(List<Integer> pids) throws InterruptedException {
        WrongArgument.when(
                pids.isEmpty(), "%s has no process for {pid} at that time", visit.node());
        if (pids.size() > 1) {
            err.println("{pid} is the largest of its processes " + pids);
        }
        List<String> command =
                visit.command().stream()
                        .map(word -> word.replace(NodeVisit.PID, pids.getFirst().toString()))
                        .toList();
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException e) {
            err.println(
                    command.getFirst()
                            + " cannot be started: a command with {pid} runs on this machine, so install it here");
            return NOT_FOUND;
        }
    }
}
