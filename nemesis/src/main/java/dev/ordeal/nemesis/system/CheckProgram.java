package dev.ordeal.nemesis.system;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A program of the user that judges a run. It gets the path of the history as its last argument, and answers with its exit code and
/// the last line that it prints.
///
/// @param name as in the verdict
/// @param folder in which it runs
/// @param oldForm null if no client program gives the answers
/// @param waits whether what it reports may only be late; null if the description does not say
/// @param stackPorts the published ports of the tested compose project, where the user's own copy may listen; null without such a project
public record CheckProgram(
        String name,
        List<String> command,
        Path folder,
        @Nullable OldForm oldForm,
        @Nullable Boolean waits,
        @Nullable List<Integer> stackPorts) {
    /// Up to release e6e91d45, the history had each object that a client program answered as a text with its JSON. A check that crashes
    /// may have been written for that form.
    ///
    /// @param describedOperations those whose answers do not come from the client program
    /// @param newerKeys the keys of the description that did not exist in that release
    public record OldForm(List<String> describedOperations, List<String> newerKeys) {
        public OldForm {
            describedOperations = List.copyOf(describedOperations);
            newerKeys = List.copyOf(newerKeys);
        }
    }

    public CheckProgram(String name, List<String> command, Path folder) {
        this(name, command, folder, null);
    }

    public CheckProgram(String name, List<String> command, Path folder, @Nullable OldForm oldForm) {
        this(name, command, folder, oldForm, null);
    }

    public CheckProgram(
            String name,
            List<String> command,
            Path folder,
            @Nullable OldForm oldForm,
            @Nullable Boolean waits) {
        this(name, command, folder, oldForm, waits, null);
    }

    public CheckProgram {
        command = List.copyOf(command);
    }

    public CheckProgram withStackPorts(@Nullable List<Integer> ports) {
        return new CheckProgram(name, command, folder, oldForm, waits, ports);
    }
}
