package dev.ordeal.lab.cli.service;

import dev.ordeal.cli.terminal.EndsProcess;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/// `./ordeal node`: runs one node of our own service. It passes all arguments to the node.
@Command(
        name = "node",
        description = {
            "Runs one node of our own service until it is stopped.",
            "ordeal node --help lists its flags."
        })
public final class NodeCommand implements Runnable, EndsProcess {
    @Unmatched private List<String> arguments = new ArrayList<>();

    @Override
    public void run() {
        dev.ordeal.node.server.Main.main(arguments.toArray(String[]::new));
    }
}
