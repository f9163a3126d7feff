package dev.ordeal.lab;

import dev.ordeal.workloads.cli.bench.BenchCommand;
import dev.ordeal.workloads.cli.board.BoardCommand;
import dev.ordeal.workloads.cli.board.BugsCommand;
import dev.ordeal.workloads.cli.board.ScoreboardCommand;
import dev.ordeal.workloads.cli.service.ClientCommand;
import dev.ordeal.workloads.cli.service.NodeCommand;
import dev.ordeal.workloads.cli.service.ShellCommand;
import dev.ordeal.workloads.cli.swarm.SimCommand;
import dev.ordeal.workloads.cli.terminal.CommandSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The commands for our own service, for planted and real bugs, and for benchmarks.
public final class LaboratoryCommands implements CommandSource {
    @Override
    public Map<String, Supplier<Object>> commands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("sim", SimCommand::new);
        commands.put("node", NodeCommand::new);
        commands.put("client", ClientCommand::new);
        commands.put("shell", ShellCommand::new);
        commands.put("bugs", BugsCommand::new);
        commands.put("planted-bugs", ScoreboardCommand::new);
        commands.put("real-bugs", BoardCommand::new);
        commands.put("bench", BenchCommand::new);
        return commands;
    }

    @Override
    public boolean isInternal() {
        return true;
    }

    @Override
    public boolean startsAlone(String command) {
        return command.equals("node");
    }

    @Override
    public Map<String, String> campaigns() {
        return Map.of("scoreboard", "planted-bugs", "board", "real-bugs");
    }
}
