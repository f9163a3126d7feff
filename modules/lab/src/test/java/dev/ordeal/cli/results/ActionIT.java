package dev.ordeal.cli.results;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.cli.Main;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the steps of the GitHub action on a store that leaks secrets, and looks at all that the action would cache and upload.
final class ActionIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Path STORE =
            HOME.resolve("modules/lab/src/test/resources/dev/ordeal/cli/results/leaky");
    private static final Map<String, String> TOKEN =
            Map.of("API_TOKEN", "From-The-Environment-7x-WxyZabCde");

    /// The last word of each secret. The name of an event has the words of a secret without the signs between them.
    private static final String[] SECRETS = {"WxyZabCde", "JklMnoPqr", "QrsTuvWxy"};

    @TempDir static Path runner;

    private static Path project() {
        return runner.resolve("project");
    }

    private static Path published() {
        return runner.resolve("ordeal-published");
    }

    @BeforeAll
    static void runANight() throws Exception {
        Folders.copyAll(STORE, project());
        Path launcher = Files.createDirectory(runner.resolve("bin")).resolve("ordeal");
        Files.writeString(
                launcher,
                "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -Dlogback.configurationFile=logback-ordeal.xml -cp '%s' %s \"$@\"\n"
                        .formatted(
                                System.getProperty("java.home"),
                                NewJvm.ORDEAL_JAR,
                                Main.class.getName()));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));

        assertThat(runStep(project(), "nightly", TOKEN)).endsWith("exit code 1");
        // Without the variable, as in another step of a job.
        assertThat(runStep(project(), "publish", Map.of()))
                .doesNotContain("left out")
                .endsWith("exit code 0");
    }

    private static String runStep(Path directory, String name, Map<String, String> variables)
            throws Exception {
        ProcessBuilder step = new ProcessBuilder(HOME.resolve("dist/action").toString(), name);
        step.environment().put("ORDEAL_VERBOSE", "1");
        step.environment().putAll(variables);
        step.environment().put("RUNNER_TEMP", runner.toString());
        step.environment().put("INPUT_SUITE", "suite.yaml");
        step.environment().put("INPUT_NIGHTLY_OPTIONS", "--date 2027-01-09");
        step.environment().merge("PATH", runner + "/bin", (path, bin) -> bin + ":" + path);
        return NewJvm.outputOf(
                step.directory(directory.toFile()).redirectErrorStream(true).start());
    }

    /// Reads all files below a folder, by their paths in it.
    private static Map<String, String> readAll(Path folder) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (InputStream raw = Files.newInputStream(file);
                        InputStream in =
                                file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
                    contents.put(
                            folder.relativize(file).toString(),
                            new String(in.readAllBytes(), UTF_8));
                }
            }
        }
        return contents;
    }

    @Test
    void theActionCachesAndUploadsOnlyThePublishedCopy() throws IOException {
        assertThat(
                        Pattern.compile("(?m)^ +path: (.*)")
                                .matcher(Files.readString(HOME.resolve("action.yml")))
                                .results()
                                .map(path -> path.group(1)))
                .hasSize(3)
                .containsOnly("${{ steps.install.outputs.published }}");
    }

    @Test
    void noPublishedFileHasASecret() throws IOException {
        Map<String, String> published = readAll(published());

        assertThat(String.join("", readAll(project().resolve("results/corpus")).values()))
                .contains(SECRETS);
        assertThat(published)
                .allSatisfy(
                        (name, content) -> assertThat(content).as(name).doesNotContain(SECRETS));
        assertThat(published.keySet())
                .contains("index.html", "signatures.json")
                .anyMatch(name -> name.matches("corpus/.*"))
                .anyMatch(name -> name.matches("plans/.*"))
                .anyMatch(name -> name.matches("runs/.*/report.html"))
                .anyMatch(name -> name.matches("searches/.*/index.html"))
                .anyMatch(name -> name.matches("nights/.*/junit.xml"))
                .noneMatch(name -> name.matches(".*(secrets|nodes/|history|\\.log).*"));
    }

    @Test
    void aPlanWithAMaskedTriggerStillShowsItsBug() throws Exception {
        String plan =
                readAll(published()).entrySet().stream()
                        .filter(file -> file.getKey().endsWith("/plan.json"))
                        .filter(file -> file.getValue().contains("log storing with ***"))
                        .findFirst()
                        .orElseThrow()
                        .getKey();

        assertThat(
                        NewJvm.ordeal(
                                project(),
                                TOKEN,
                                List.of(
                                        "replay",
                                        published().resolve(plan).toString(),
                                        "--results",
                                        "../replayed")))
                .contains("the journal is locked for ***")
                .endsWith("exit code 1");
    }

    @Test
    void theNextNightKnowsTheBugsAndTheCorpus() throws Exception {
        List<String> ids =
                Signatures.read(project().resolve("results")).all().stream()
                        .map(bug -> bug.signature().id())
                        .toList();
        Path checkout = runner.resolve("another checkout");
        Path results = checkout.resolve("results");
        Folders.copyAll(STORE, checkout);

        assertThat(runStep(checkout, "nightly", TOKEN))
                .contains("starting from the best plans of the last search")
                .doesNotContain(SECRETS);

        assertThat(Night.all(results)).hasSize(2);
        assertThat(Night.all(results).getLast().signatures())
                .isNotEmpty()
                .allMatch(bug -> bug.state() == Night.State.KNOWN)
                .extracting(Night.Seen::id)
                .containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void otherUsersAndGitGetNothingOfTheResults() throws Exception {
        Path results = project().resolve("results");
        try (Stream<Path> folders =
                Files.find(results, 2, (path, attributes) -> attributes.isDirectory())) {
            assertThat(
                            folders.filter(folder ->
                                    !List.of("runs", "searches", "nights")
                                            .contains(folder.getFileName().toString())))
                    .hasSizeGreaterThan(8)
                    .allSatisfy(folder ->
                            assertThat(
                                            PosixFilePermissions.toString(
                                                    Files.getPosixFilePermissions(folder)))
                                    .isEqualTo("rwx------"));
        }
        ProcessBuilder git =
                new ProcessBuilder("sh", "-c", "git init -q && git add -A && git ls-files");
        assertThat(NewJvm.outputOf(git.directory(project().toFile()).start()))
                .contains("store.py")
                .doesNotContain("results");
    }
}
