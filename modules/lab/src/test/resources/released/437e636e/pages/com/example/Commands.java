package com.example;

import dev.ordeal.workloads.cli.terminal.CommandSource;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Commands of another jar.
public final class Commands implements CommandSource {
    @Override
    public Map<String, Supplier<Object>> commands() {
        return Map.of("greet", Greet::new);
    }

    /// Greets.
    @Command(name = "greet", description = "Greets.")
    public static final class Greet implements Runnable {
        @Spec CommandSpec command;

        @Override
        public void run() {
            command.commandLine().getOut().println("hello from another jar");
        }
    }
}
