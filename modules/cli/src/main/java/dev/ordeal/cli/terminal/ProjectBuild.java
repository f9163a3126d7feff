package dev.ordeal.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.OrdealBuild;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.session.RestoredProperties;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestProperties;
import dev.ordeal.workloads.workload.TestSelector;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The Maven or Gradle build of the working directory. It compiles the user's tests, and starts them so that they only
/// [list themselves][ListedTest]. The class path and the properties are thus exactly those with which the build runs them.
enum ProjectBuild {
    MAVEN("mvn", "mvnw", List.of("pom.xml")) {
        @Override
        List<String> listArguments(List<TestSelector> tests, Path scratch) {
            return List.of(
                    "--batch-mode",
                    "test",
                    "-Dtest="
                            + tests.stream()
                                    .map(TestSelector::toString)
                                    .collect(Collectors.joining(",")),
                    // Most modules of a project have none of these tests.
                    "-Dsurefire.failIfNoSpecifiedTests=false");
        }
    },

    GRADLE(
            "gradle",
            "gradlew",
            List.of("settings.gradle", "settings.gradle.kts", "build.gradle", "build.gradle.kts")) {
        @Override
        List<String> listArguments(List<TestSelector> tests, Path scratch) throws IOException {
            String patterns =
                    tests.stream()
                            .map(test -> "'" + test.toString().replace('#', '.') + "'")
                            .collect(Collectors.joining(", "));
            Path script =
                    Files.writeString(scratch.resolve("list.gradle"), formatInitScript(patterns));
            return List.of(
                    "--console=plain", "--init-script", script.toString(), "listOrdealTests");
        }
    };

    /// So many lines of a failed build's log are quoted.
    private static final int QUOTED_LINES = 4;

    private final String program;
    private final String wrapper;

    @SuppressWarnings("ImmutableEnumChecker") // List.of(…) is immutable.
    private final List<String> buildFiles;

    ProjectBuild(String program, String wrapper, List<String> buildFiles) {
        this.program = program;
        this.wrapper = wrapper;
        this.buildFiles = buildFiles;
    }

    /// Returns the arguments with which this tool starts the selected tests.
    ///
    /// @param scratch a directory for temporary files
    abstract List<String> listArguments(List<TestSelector> tests, Path scratch) throws IOException;

    /// Returns a Gradle script with a task that starts the matching tests in every test task of every project, even if they have passed before.
    private static String formatInitScript(String patterns) {
        return """
        allprojects { project ->
            project.tasks.withType(Test).configureEach { task ->
                task.filter.setIncludePatterns(%s)
                task.filter.failOnNoMatchingTests = false
                task.outputs.upToDateWhen { false }
                task.outputs.cacheIf { false }
            }
            project.tasks.register('listOrdealTests') { it.dependsOn project.tasks.withType(Test) }
        }
        """
                .formatted(patterns);
    }

    static Optional<ProjectBuild> find() {
        return Stream.of(values())
                .filter(build -> build.buildFiles.stream().map(Path::of).anyMatch(Files::exists))
                .findFirst();
    }

    /// Runs the build, and returns those of the selected tests that it has.
    ///
    /// @param stored the properties that the tests get in addition to those of the build
    /// @throws WrongArgument if the build fails, or has another version of Ordeal
    List<ListedTest> list(List<TestSelector> tests, TestProperties stored) throws IOException {
        // Only the user can read this directory, whose files have the values of secrets.
        Path scratch = Files.createTempDirectory("ordeal-tests-");
        try {
            Path entries = Files.createDirectory(scratch.resolve("entries"));
            run(prepareCommand(listArguments(tests, scratch), stored, entries));
            List<ListedTest> listed = new ArrayList<>();
            for (Path file : Folders.list(entries)) {
                listed.add(read(file));
            }
            return listed;
        } finally {
            Folders.delete(scratch);
        }
    }

    private ProcessBuilder prepareCommand(
            List<String> arguments, TestProperties stored, Path entries) {
        List<String> command = new ArrayList<>();
        command.add(Files.isExecutable(Path.of(wrapper)) ? "./" + wrapper : program);
        command.addAll(arguments);
        // Stored properties may be somebody else's, so only the typed ones reach the build tool.
        RestoredProperties.overrides()
                .forEach((name, value) -> command.add("-D" + name + "=" + value));
        ProcessBuilder build = new ProcessBuilder(command);
        build.environment().put(TestProperties.variableOf(ListedTest.PROPERTY), entries.toString());
        build.environment()
                .merge(
                        TestProperties.VARIABLE,
                        stored.with(RestoredProperties.overrides()).formatAsQuery(),
                        (inherited, added) -> inherited + "&" + added);
        return build;
    }

    /// Runs the build to its end. Its log stays only if it fails.
    private void run(ProcessBuilder build) throws IOException {
        Path log = Files.createTempFile("ordeal-build-", ".log");
        Process process = build.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        process.getOutputStream().close();
        if (process.onExit().join().exitValue() != 0) {
            throw new WrongArgument(
                    "%s could not build the tests: %s (see %s)", program, quoteErrors(log), log);
        }
        Files.delete(log);
    }

    /// Returns the first lines of a log that tell of an error, or else its first lines.
    private static String quoteErrors(Path log) throws IOException {
        List<String> lines =
                new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .toList();
        List<String> errors =
                lines.stream()
                        .dropWhile(line ->
                                !line.matches("(\\[ERROR]|\\* What went wrong|.*: error: ).*"))
                        .toList();
        return Secrets.KNOWN.masked(
                (errors.isEmpty() ? lines : errors)
                        .stream().limit(QUOTED_LINES).collect(Collectors.joining(" ")));
    }

    private static ListedTest read(Path file) throws IOException {
        JsonNode entry = StoredJson.JSON.readTree(file.toFile());
        String version = entry.path("built").path("version").asText();
        WrongArgument.when(
                !version.equals(OrdealBuild.CURRENT.version()),
                "the build has ordeal-junit %s, but this command is Ordeal %s: use the same version for both",
                version,
                OrdealBuild.CURRENT.version());
        return StoredJson.JSON.treeToValue(entry, ListedTest.class);
    }
}
