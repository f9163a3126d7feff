package dev.ordeal.workloads.session;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.JavaTest;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the description and the plugins of a run were, so that it can be repeated from any directory: `origin.json` in its record. Both
/// are programs, and a record may be somebody else's, so they have a [mark][UserMark].
///
/// @param description empty for a system that has none
/// @param test null unless the system is that of a Java test
public record RunOrigin(
        String description,
        List<String> plugins,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TestOrigin test,
        String mark) {
    /// The name of a class loader with the user's plugins.
    public static final String PLUGINS = "plugins";

    private static final String FILE = "origin.json";

    public RunOrigin {
        plugins = List.copyOf(plugins);
    }

    /// The jars and directories of classes that this thread has as plugins.
    public static List<Path> loadedPlugins() {
        List<Path> plugins = new ArrayList<>();
        for (ClassLoader loader = Thread.currentThread().getContextClassLoader();
                loader instanceof URLClassLoader jars && PLUGINS.equals(jars.getName());
                loader = loader.getParent()) {
            Stream.of(jars.getURLs())
                    .map(url -> Path.of(URI.create(url.toString())).normalize())
                    .forEach(plugins::add);
        }
        return plugins;
    }

    /// Whether the name of a system is the path of a description.
    public static boolean isDescription(String system) {
        return system.matches(".*\\.ya?ml");
    }

    public static Optional<Path> descriptionOf(RunSpec spec) {
        return Optional.of(Path.of(spec.system()).toAbsolutePath().normalize())
                .filter(file -> isDescription(spec.system()) && DescriptionFiles.exists(file));
    }

    /// Writes nothing for a run that has neither.
    public static void write(Path directory, RunSpec spec) {
        writeTo(directory.resolve(FILE), spec);
    }

    /// Writes the origin of a plan that has no record, and shares its directory with other plans.
    public static void writeBeside(Path plan, RunSpec spec) {
        writeTo(fileBeside(plan), spec);
    }

    private static Path fileBeside(Path plan) {
        return plan.resolveSibling("." + plan.getFileName() + ".origin");
    }

    private static void writeTo(Path file, RunSpec spec) {
        String description = descriptionOf(spec).map(Path::toString).orElse("");
        // The command line loads a test as a plugin.
        List<Path> classes =
                loadedPlugins().isEmpty()
                        ? JavaTest.named(spec.system())
                                .map(JavaTest::testClassPath)
                                .orElse(List.of())
                        : loadedPlugins();
        List<String> plugins = classes.stream().map(Path::toString).toList();
        if (!description.isEmpty() || !plugins.isEmpty()) {
            TestOrigin test = TestOrigin.of(spec.system()).orElse(null);
            StoredJson.write(
                    file,
                    new RunOrigin(description, plugins, test, markOf(description, plugins, test)));
        }
    }

    public static Optional<RunOrigin> in(Path directory) {
        return StoredJson.find(directory.resolve(FILE), RunOrigin.class);
    }

    /// Finds the origin of a plan: its own, or that of the record which contains it.
    public static Optional<RunOrigin> ofPlan(Path plan) {
        return StoredJson.find(fileBeside(plan), RunOrigin.class)
                .or(() -> StoredJson.find(plan.resolveSibling(FILE), RunOrigin.class));
    }

    /// Whether this user has made the run, on this machine.
    public boolean belongsToUser() {
        String own = markOf(description, plugins, test);
        return !own.isEmpty() && own.equals(mark);
    }

    private static String markOf(
            String description, List<String> plugins, @Nullable TestOrigin test) {
        String ofTest = test == null ? "" : "\0" + StoredJson.JSON.valueToTree(test);
        return UserMark.ofOrNone(
                "origin\0" + description + "\0" + String.join("\0", plugins) + ofTest);
    }
}
