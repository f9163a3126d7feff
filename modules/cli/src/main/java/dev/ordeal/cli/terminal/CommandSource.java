package dev.ordeal.cli.terminal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/// Commands from another jar, which names its source in `META-INF/services/dev.ordeal.cli.terminal.CommandSource`.
public interface CommandSource {
    /// Creates the commands, by their names: objects with picocli's annotations. The help lists them in this order.
    Map<String, Supplier<Object>> commands();

    /// By the name of a command of any source: the subcommands that this source adds to it.
    default Map<String, List<Class<?>>> subcommands() {
        return Map.of();
    }

    /// By command: the command behind which the help lists it. Others come last.
    default Map<String, String> listedAfter() {
        return Map.of();
    }

    /// Whether these commands serve the development of Ordeal itself, so that only `ordeal help --all` lists them.
    default boolean isInternal() {
        return false;
    }

    /// Whether this command must start quickly and needs no other, so that no other is loaded for it.
    default boolean startsAlone(String command) {
        return false;
    }

    /// By the key of a campaign in a suite: the command that carries it out, where that has another name.
    default Map<String, String> campaigns() {
        return Map.of();
    }

    static List<CommandSource> sources() {
        return ServiceLoader.load(CommandSource.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /// The commands of these sources. A later source replaces the command of an earlier one.
    static Map<String, Supplier<Object>> commandsOf(List<CommandSource> sources) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        sources.forEach(source -> commands.putAll(source.commands()));
        return commands;
    }
}
