package dev.ordeal.cli.terminal;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.session.PluginLoader;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.TestOrigin;
import dev.ordeal.workloads.workload.TestProperties;
import dev.ordeal.workloads.workload.Workload;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The option `--plugins`. It takes effect while picocli parses the command line; nothing reads it later. Before the name of a command, it
/// also brings commands.
public final class PluginsOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--plugins",
            paramLabel = "PATH",
            description =
                    "Load your own systems, workloads, faults, checks, models, formats or report sections from a jar, a directory of jars or a directory of classes. Separate several paths by colons.")
    void load(@Nullable String paths) throws IOException {
        if (paths == null) {
            return;
        }
        List<Path> places = new ArrayList<>();
        for (String place : paths.split(File.pathSeparator, -1)) {
            Path path = Path.of(place);
            require(
                    Files.exists(path),
                    "there is no " + path + " for --plugins: name a jar, or a directory of jars");
            places.add(path);
            places.addAll(jarsIn(path));
        }
        PluginLoader.install(places);
        requireDifferent("workloads", Choices.names(Workload.all(), Workload::name));
        requireDifferent("faults", Choices.names(Faults.all(), Fault::text));
        requireDifferent("systems", Systems.names());
        SystemOptions.refresh(command.commandLine().getCommandSpec());
    }

    /// Loads the plugins that a run had, unless the user has named some. Of those that are gone, or somebody else's, it only tells.
    /// The Java test of the user's own run also gets its properties.
    public void loadThoseOf(Path run) {
        RunOrigin origin = RunOrigin.in(run).orElse(null);
        if (origin != null && origin.test() != null && origin.belongsToUser()) {
            restore(origin.test());
        }
        if (origin == null || origin.plugins().isEmpty() || !RunOrigin.loadedPlugins().isEmpty()) {
            return;
        }
        String paths = String.join(File.pathSeparator, origin.plugins());
        if (!origin.belongsToUser()
                || !origin.plugins().stream().map(Path::of).allMatch(Files::exists)) {
            command.commandLine()
                    .getErr()
                    .println(
                            Printable.line(
                                    "the run used the plugins "
                                            + paths
                                            + ", which are missing or belong to another user or machine: name them with --plugins"));
            return;
        }
        try {
            load(paths);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restore(TestOrigin test) {
        test.restore();
        for (String secret : test.properties().findUnset()) {
            command.commandLine()
                    .getErr()
                    .printf(
                            "the record lacks the secret property %s: if the test needs it, set the variable %s%n",
                            secret, TestProperties.variableOf(secret));
        }
    }

    private static List<Path> jarsIn(Path path) throws IOException {
        List<Path> files = Files.isDirectory(path) ? Folders.list(path) : List.of();
        return files.stream().filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }

    private void requireDifferent(String what, List<String> names) {
        Set<String> known = new HashSet<>();
        names.forEach(it ->
                require(known.add(it), "two " + what + " are named " + it + ": rename yours"));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ParameterException(command.commandLine(), otherwise);
        }
    }
}
