package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.StoredTests;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

public final class Plans {
    private Plans() {}

    public static void write(Scenario scenario, Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            PlanJson.write(scenario, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path file(Path path) {
        return Files.isDirectory(path) ? RunDirectory.open(path).plan() : path;
    }

    /// Reads a plan with the plugins and the description of its run.
    static Scenario given(Path path, PluginsOption plugins) {
        loadPlugins(path, plugins);
        return WrongArgument.ifRefused(
                () -> readKept(file(path), stored -> ownSystem(path, stored)).plan());
    }

    /// The same, but with the description of the current directory if that has one at the path which the plan names.
    static Scenario givenHere(Path path, PluginsOption plugins) {
        loadPlugins(path, plugins);
        return WrongArgument.ifRefused(() -> read(file(path)));
    }

    /// The description with which the run of a plan was made; empty if it is gone, or if the run is somebody else's.
    static Optional<Path> ownDescription(Path path) {
        Path plan = file(path);
        return RunOrigin.in(directoryOf(plan))
                .filter(origin -> plan.endsWith("plan.json") && origin.belongsToUser())
                .map(origin -> Path.of(origin.description()))
                .filter(Files::isRegularFile);
    }

    /// A plan has the path that the user typed, which in the current directory may be another project's.
    static String ownSystem(Path path, String stored) {
        Path here = Path.of(stored).toAbsolutePath().normalize();
        return ownDescription(path)
                .filter(own -> !own.equals(here))
                .map(Path::toString)
                .orElse(stored);
    }

    /// Loads the plugins of a run, and prepares its Java test if it has one.
    static void loadPlugins(Path path, PluginsOption plugins) {
        try {
            plugins.loadThoseOf(directoryOf(file(path)));
            StoredTests.prepare(file(path));
        } catch (RecordException e) {
            throw new WrongArgument(e);
        }
    }

    static Path directoryOf(Path plan) {
        return Objects.requireNonNull(plan.toAbsolutePath().getParent());
    }

    /// The run that a plan is of, by a path that stays when `latest` moves on; empty if there is only the plan.
    static Optional<RunDirectory> runOf(Path path) {
        try {
            Path plan = file(path).toRealPath();
            return Optional.of(new RunDirectory(directoryOf(plan)))
                    .filter(run -> run.plan().equals(plan) && Files.exists(run.history()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The finding of a regression file, a plan or a run.
    ///
    /// @param system as for [RegressionFile#read(Path, UnaryOperator)]
    public static Regression finding(Path path, UnaryOperator<String> system) {
        return WrongArgument.ifRefused(() -> {
            Regression stored = readKept(file(path), named -> system.apply(ownSystem(path, named)));
            return runOf(path).map(run -> Regression.ofRun(stored.plan(), run)).orElse(stored);
        });
    }

    private static Regression readKept(Path file, UnaryOperator<String> system) {
        return StoredTests.requireKeptTest(file, RegressionFile.read(file, system));
    }

    /// A file is itself a plan.
    public static List<Path> in(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of(folder);
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".json")).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Scenario read(Path file) {
        return RegressionFile.read(file).plan();
    }
}
