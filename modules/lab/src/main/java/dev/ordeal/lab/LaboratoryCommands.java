package dev.ordeal.lab;

import dev.ordeal.cli.terminal.CommandSource;
import dev.ordeal.lab.cli.bench.BenchCommand;
import dev.ordeal.lab.cli.scoreboard.BugsCommand;
import dev.ordeal.lab.cli.scoreboard.ScoreboardCommand;
import dev.ordeal.lab.cli.service.ClientCommand;
import dev.ordeal.lab.cli.service.NodeCommand;
import dev.ordeal.lab.cli.service.ShellCommand;
import dev.ordeal.lab.cli.swarm.SimCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The commands for our own service, for its planted bugs, and for benchmarks.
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
        return Map.of("scoreboard", "planted-bugs");
    }
}
