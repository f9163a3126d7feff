package dev.ordeal.nemesis.system;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A program of the user that judges a run. It gets the path of the history as its last argument, and answers with its exit code and
/// the last line that it prints.
///
/// @param name as in the verdict
/// @param folder in which it runs
/// @param waits whether what it reports may only be late; null if the description does not say
/// @param stackPorts the published ports of the tested compose project, where the user's own copy may listen; null without such a project
public record CheckProgram(
        String name,
        List<String> command,
        Path folder,
        @Nullable Boolean waits,
        @Nullable List<Integer> stackPorts) {
    public CheckProgram {
        command = List.copyOf(command);
    }

    public CheckProgram withStackPorts(@Nullable List<Integer> ports) {
        return new CheckProgram(name, command, folder, waits, ports);
    }
}
