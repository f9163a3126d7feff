package dev.ordeal.cli.terminal;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.session.PluginLoader;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.RestoredProperties;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The options `--plugins` and `-D`, which say what code of the user a command runs. They take effect while picocli parses the command
/// line. Before the name of a command, `--plugins` also brings commands.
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

    @Option(
            names = "-D",
            paramLabel = "NAME=VALUE",
            mapFallbackValue = "true",
            description = "Set a system property for a Java test and its build. Repeatable.")
    void setProperties(@Nullable Map<String, String> properties) {
        if (properties != null && !properties.isEmpty()) {
            RestoredProperties.override(properties);
        }
    }

    /// Formats a command line that runs the same code of the user as this process: it adds the plugins and the typed properties, unless
    /// the arguments have them. A command that names a recorded run needs neither, since the record has them.
    public static String formatCommand(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        if (!arguments.contains("--plugins")) {
            formatPlugins().ifPresent(paths -> words.addAll(List.of("--plugins", paths)));
        }
        if (!arguments.contains("-D")) {
            ProjectTests.listAddedProperties()
                    .forEach((name, value) -> words.add("-D" + name + "=" + value));
        }
        return Secrets.KNOWN.masked(Program.command(words));
    }

    public static String formatCommand(String command, Path file) {
        return formatCommand(List.of(command, file.toString()));
    }

    /// Formats the value of `--plugins` that loads the plugins of this process; empty if it has none.
    public static Optional<String> formatPlugins() {
        List<Path> plugins = new ArrayList<>(RunOrigin.loadedPlugins());
        plugins.removeAll(ProjectTests.loadedClassPath());
        if (plugins.isEmpty()) {
            return Optional.empty();
        }
        Path here = Path.of("").toAbsolutePath();
        return Optional.of(
                plugins.stream()
                        // A directory stands for its jars.
                        .filter(path ->
                                Files.isDirectory(path) || !plugins.contains(path.getParent()))
                        .map(path ->
                                path.startsWith(here) && !path.equals(here)
                                        ? here.relativize(path)
                                        : path)
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    /// Loads the plugins that a run had, unless the user has named some. If they are gone, or somebody else's, a Java test comes from
    /// the build of the working directory; of other plugins it only tells. The test of the user's own run also gets its properties.
    public void loadThoseOf(Path run) {
        RunOrigin origin = RunOrigin.in(run).orElse(null);
        if (origin == null) {
            return;
        }
        TestOrigin test = origin.test();
        boolean isLoadable =
                origin.belongsToUser()
                        && origin.plugins().stream().map(Path::of).allMatch(Files::exists);
        if (test != null
                && !isLoadable
                && ProjectTests.needsBuild(test.system())
                && ProjectBuild.find().isPresent()) {
            ProjectTests.load(
                    test.system(),
                    origin.belongsToUser() ? test.properties() : TestProperties.NONE);
            return;
        }
        if (test != null && origin.belongsToUser()) {
            restore(test);
        }
        if (origin.plugins().isEmpty() || !RunOrigin.loadedPlugins().isEmpty()) {
            return;
        }
        String paths = String.join(File.pathSeparator, origin.plugins());
        if (!isLoadable) {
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
        List<Path> files = Folders.listIfDirectory(path);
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
