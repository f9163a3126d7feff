package dev.ordeal.plugins;

import dev.ordeal.workloads.cli.night.BisectCommand;
import dev.ordeal.workloads.cli.results.ExportCommand;
import dev.ordeal.workloads.cli.terminal.CommandSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The commands that come with the tool, which does not need them.
public final class PluginCommands implements CommandSource {
    @Override
    public Map<String, Supplier<Object>> commands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("export", ExportCommand::new);
        commands.put("bisect", BisectCommand::new);
        return commands;
    }

    @Override
    public Map<String, String> listedAfter() {
        return Map.of("export", "serve", "bisect", "nightly");
    }
}
