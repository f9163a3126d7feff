package dev.ordeal.cli;

import dev.ordeal.cli.check.UsualCheck;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.descriptions.yaml.YamlSource;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.record.OrdealBuild;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The entry point of the program. It refers to no class of picocli, so that what needs none starts sooner. The rest goes to [Main].
public final class Ordeal {
    private Ordeal() {}

    public static void main(String[] typed) {
        // Since the first release, `run --version` without a value asks for that of Ordeal.
        if (List.of("--version", "-V", "run --version").contains(String.join(" ", typed))) {
            System.out.println(version());
            return;
        }
        SignalMessage signalled = SignalMessage.register();
        // System.exit would search every jar for a logger. All output is flushed here.
        Optional<Integer> exitCode = withoutPicocli(List.of(typed));
        if (exitCode.isPresent()) {
            Runtime.getRuntime().halt(exitCode.get());
        }
        Main.run(typed, signalled);
    }

    static String version() {
        return "ordeal " + OrdealBuild.CURRENT + " on Java " + Runtime.version();
    }

    /// The exit code, if the command line needs no picocli; empty: nothing was done.
    static Optional<Integer> withoutPicocli(List<String> arguments) {
        PrintWriter err = new Output(System.err);
        try {
            PrintWriter out = new Output(System.out);
            Optional<Integer> judged = UsualCheck.answer(arguments, out, err);
            return judged.isPresent() ? judged : wrongDescription(arguments, err);
        } catch (RuntimeException failure) {
            err.println(Failure.inOneLineWithDetails(failure, arguments));
            return Optional.of(ExitCode.FAILED.number());
        }
    }

    /// Prints the mistakes in an `ordeal.yaml`, which its author corrects often. Empty: there is no description, or no mistake in it.
    static Optional<Integer> wrongDescription(List<String> arguments, PrintWriter err) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            return Optional.empty();
        }
        String file = "";
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals("--system") && i + 1 < arguments.size()) {
                file = arguments.get(i + 1);
            } else if (word.startsWith("--system=")) {
                file = word.substring("--system=".length());
            }
        }
        try {
            if (Files.isRegularFile(Path.of(file))) {
                var _ = new YamlSource().named(file);
            }
            return Optional.empty();
        } catch (InvalidSystemException e) {
            return Optional.of(print(e, err));
        }
    }

    static int print(InvalidSystemException invalid, PrintWriter err) {
        invalid.problems().forEach(problem -> err.println("ordeal: " + problem));
        return ExitCode.BAD_ARGUMENTS.number();
    }
}
