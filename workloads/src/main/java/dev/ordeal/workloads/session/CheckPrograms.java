package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The checks of a run that are programs of the user: `checks.json` in its folder. Whoever gets a record of somebody else must be able
/// to judge it without running what it names, so each has a [mark][UserMark] that only this user's runs have.
public record CheckPrograms(List<Stored> programs) {
    private static final String FILE = "checks.json";

    /// @param mark of the name, the command and the folder
    record Stored(
            String name,
            List<String> command,
            String folder,
            String mark,
            CheckProgram.@Nullable OldForm oldForm) {
        private static Stored of(CheckProgram program) {
            String folder = program.folder().toString();
            String mark = UserMark.of(text(program.name(), program.command(), folder));
            return new Stored(program.name(), program.command(), folder, mark, program.oldForm());
        }

        private static byte[] text(String name, List<String> command, String folder) {
            return StoredJson.JSON
                    .valueToTree(List.of(name, command, folder))
                    .toString()
                    .getBytes(UTF_8);
        }

        private Check check(RunDirectory directory) {
            if (UserMark.of(text(name, command, folder)).equals(mark)) {
                CheckProgram program = new CheckProgram(name, command, Path.of(folder), oldForm);
                return new ProgramCheck(program, directory.history());
            }
            String why =
                    "the check %s is a program of another user or machine, and was not run: to run it, type  %s %s  in %s"
                            .formatted(
                                    name, String.join(" ", command), directory.history(), folder);
            Finding finding = new Finding(name, new Verdict.Undecided(why), Map.of());
            return Check.of(name, (record, bounds) -> finding);
        }
    }

    public static void write(RunDirectory directory, List<CheckProgram> programs) {
        if (!programs.isEmpty()) {
            List<Stored> stored = programs.stream().map(Stored::of).toList();
            StoredJson.write(directory.path().resolve(FILE), new CheckPrograms(stored));
        }
    }

    static List<Check> of(RunDirectory directory) {
        return StoredJson.find(directory.path().resolve(FILE), CheckPrograms.class)
                .map(CheckPrograms::programs)
                .orElse(List.of())
                .stream()
                .map(program -> program.check(directory))
                .toList();
    }
}
