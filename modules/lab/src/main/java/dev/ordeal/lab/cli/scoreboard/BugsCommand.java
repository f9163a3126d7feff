package dev.ordeal.lab.cli.scoreboard;

import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `./ordeal bugs`: lists the planted bugs.
@Command(
        name = "bugs",
        description =
                "Lists the bugs that ordeal run --bug ID plants in every node of our own service.",
        mixinStandardHelpOptions = true)
public final class BugsCommand implements Runnable {
    @Spec private CommandSpec command;

    @Override
    public void run() {
        PrintWriter out = command.commandLine().getOut();
        int width = SimulatedSystems.bugs().stream().mapToInt(String::length).max().orElse(0);
        print(Bugs.ALL, width);
        out.printf("%nNo wrong answers, but needless elections, messages or waiting:%n");
        print(Bugs.RESTLESS, width);
        out.printf("%nCorrect but slow variants, which must pass every check:%n");
        print(Bugs.SLOW, width);
    }

    private void print(List<Bug> bugs, int width) {
        for (Bug bug : bugs) {
            command.commandLine()
                    .getOut()
                    .printf("%-" + width + "s  %s (%s)%n", bug.id(), bug.wrong(), bug.hadBy());
        }
    }
}
