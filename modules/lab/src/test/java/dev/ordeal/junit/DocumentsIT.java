package dev.ordeal.junit;

import static dev.ordeal.junit.ShownOutput.assertShows;
import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ordeal.virtual.kernel.Requirements;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/// Does what the pages say. Every block is a file that is written, commands that are run ([PageShell]), or text that the commands
/// before must have printed ([ShownOutput]). The project of your-tests.md is built by `.ci/outside` as well.
@Timeout(300)
final class DocumentsIT {
    private static final Path DOCS = Path.of(System.getProperty("ordeal.home"), "docs");

    @TempDir private Path folder;

    private PageShell shell;

    @BeforeEach
    void ordealIsOnThePath() throws IOException {
        shell = PageShell.withOrdeal(folder);
    }

    /// Surefire's own is a jar that names the others.
    private static String classPath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }

    private static void needsPython() {
        assumePrograms("python3");
    }

    private static void needsVirtualTime() {
        Requirements.whyNot().ifPresent(Assumptions::abort);
    }

    private void carryOut(String page) throws IOException, InterruptedException {
        shell.carryOut(Block.of(page));
    }

    private String failure(Events events) {
        return Stream.concat(events.failed().stream(), events.aborted().stream())
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result ->
                        result.getStatus()
                                + ": "
                                + result.getThrowable().orElseThrow().getMessage())
                .findFirst()
                .orElse("every test passed")
                .replace(folder.resolve("left").toString(), "target/ordeal");
    }

    /// What the page shows under a test is what its failure says, whatever the numbers are.
    private void hasFailedAsShown(Events events, String page, String file) throws IOException {
        List<Block> blocks = Block.of(page);
        int shown =
                blocks.indexOf(
                                blocks.stream()
                                        .filter(block -> block.file().endsWith(file))
                                        .findFirst()
                                        .orElseThrow())
                        + 1;
        assertThat(blocks.get(shown).language()).isEqualTo("text");
        assertShows(failure(events), blocks.get(shown).text().replaceAll("\\d+", "…"));
    }

    /// It is not in the tier of each landing: on a machine that is busy with other tests, its store shows its bug without any fault.
    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void theTutorialLeadsToAViolationInAFewCommands() throws Exception {
        needsPython();
        long commands =
                Block.of("README.md").stream()
                        .filter(block -> block.language().equals("sh"))
                        .flatMap(block -> block.text().lines())
                        .count();
        assertThat(commands).isLessThanOrEqualTo(12);
        carryOut("README.md");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void nodesThatRanAlreadyRunAfterwards() throws Exception {
        needsPython();
        carryOut("reference/attach.md");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void aSystemInJavaIsRun() throws Exception {
        carryOut("reference/adding-a-system.md");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void yourOwnCheckFindsWhatWasSoldTwice() throws Exception {
        needsPython();
        carryOut("reference/your-checks.md");
    }

    @Test
    @Tag("nightly")
    @Timeout(600)
    void yourCodeIsSimulated() throws Exception {
        needsPython();
        needsVirtualTime();
        shell.carryOut(section(Files.readString(DOCS.resolve("your-tests.md")), "Simulation"));
        carryOut("reference/simulation.md");
    }

    /// The blocks of one section of the page about the examples, in a copy of their folder.
    private List<Block> example(String section) throws IOException, InterruptedException {
        Path examples = DOCS.resolveSibling("examples");
        try (Stream<Path> files = Files.walk(examples)) {
            for (Path each : files.toList()) {
                Path copy =
                        folder.resolve("examples").resolve(examples.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(each, copy);
                }
            }
        }
        shell.run("cd examples");
        return section(Files.readString(examples.resolve("README.md")), section);
    }

    private static List<Block> section(String page, String heading) {
        List<String> sections =
                Arrays.stream(page.split("(?m)^## "))
                        .filter(section -> section.startsWith(heading))
                        .toList();
        assertThat(sections).hasSize(1);
        return Block.in(sections.getFirst());
    }

    @Test
    @Tag("nightly")
    @Timeout(600)
    void theStoreInGoForgetsWhenThePowerFails() throws Exception {
        assumePrograms("go");
        needsVirtualTime();
        shell.carryOut(example("A store in Go"));
    }

    @Test
    @Tag("nightly")
    @Timeout(600)
    void theStoreInJavaLosesAnUpdate() throws Exception {
        shell.carryOut(example("A store in Java"));
    }

    @Test
    @Tag("docker")
    @Tag("nightly")
    @Timeout(900)
    void wordPressGivesTwoPostsOneAddress() throws Exception {
        needsVirtualTime();
        List<Block> blocks = example("WordPress");
        String base = System.getenv().getOrDefault("ORDEAL_BASE_IMAGE", "debian:bookworm-slim");
        Files.writeString(shell.directory().resolve("wordpress/.env"), "BASE_IMAGE=" + base);
        shell.carryOut(blocks);
    }

    @Test
    @Tag("nightly")
    void theShopSellsAndChargesTwice() throws Exception {
        assumePrograms("node");
        assumePrograms("redis-server");
        needsVirtualTime();
        shell.carryOut(example("A shop"));
    }

    @Test
    @Tag("nightly")
    void theWalletLosesAnUpdate() throws Exception {
        assumePrograms("pg_lsclusters");
        assumePrograms("pytest-3");
        needsVirtualTime();
        shell.carryOut(example("A wallet"));
    }

    @Test
    @Tag("nightly")
    void fossilLosesATicket() throws Exception {
        assumePrograms("fossil");
        needsVirtualTime();
        shell.carryOut(example("Fossil"));
    }

    @Test
    @Tag("nightly")
    void radicaleIsLinearizable() throws Exception {
        assumePrograms("radicale");
        needsVirtualTime();
        shell.carryOut(example("Radicale"));
    }

    @Test
    void theProjectWithJUnitFailsAsItsPageShows() throws Exception {
        List<Block> blocks = example("A project with JUnit");
        try (Stream<Path> files = Files.walk(shell.directory().resolve("junit"))) {
            List<Path> sources = files.filter(each -> each.toString().endsWith(".java")).toList();
            Events events = inOwnJvm(() -> test(sources, "TicketsTest"));
            assertShows(failure(events), blocks.getLast().text());
        }
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void theRecordedHistoryIsJudged() throws Exception {
        shell.carryOut(example("A recorded history"));
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void historiesAreJudgedAsThePageSays() throws Exception {
        carryOut("reference/histories.md");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void theScriptForContinuousIntegrationEndsAsItSays() throws Exception {
        needsPython();
        carryOut("nightly.md");
        shell.run("ordeal init --example store && cd store");
        assertShows(shell.run("ORDEAL_TIME=8s sh ../ordeal-ci.sh 1 # exit code 1"), "VIOLATED: ");
    }

    @Test
    @Tag("landing")
    void actionsOfOthersArePinnedByTheirHashes() throws IOException {
        List<String> files =
                new ArrayList<>(List.of(Files.readString(DOCS.resolve("your-application.md"))));
        try (Stream<Path> ours = Files.list(DOCS.resolveSibling(".github/workflows"))) {
            for (Path workflow : ours.toList()) {
                files.add(Files.readString(workflow));
            }
        }
        assertThat(files)
                .hasSizeGreaterThan(2)
                .allSatisfy(text ->
                        assertThat(text.lines().filter(line -> line.contains("uses:")))
                                .isNotEmpty()
                                .filteredOn(line -> !line.matches(".*uses: (OWNER/ordeal@.*|\\./)"))
                                .allMatch(line -> line.matches(".*@[0-9a-f]{40} # v[0-9.]+")));
    }

    /// [#wordPressGivesTwoPostsOneAddress] runs that example.
    @Test
    @Tag("landing")
    void theComposeGuideShowsTheExampleOfWordPress() throws IOException {
        String guide = Files.readString(DOCS.resolve("your-application.md"));
        List<Block> shown = section(guide, "A real bug of WordPress");
        List<Block> example =
                section(Files.readString(DOCS.resolveSibling("examples/README.md")), "WordPress");

        assertThat(Files.readAllLines(DOCS.resolveSibling("examples/wordpress/ordeal.yaml")))
                .containsAll(shown.getFirst().text().lines().toList());
        assertThat(guide)
                .contains(
                        example.getFirst()
                                .text()
                                .replaceAll("^cd .*\n| +#.*", "")
                                .replace("ordeal.yaml", "examples/wordpress/ordeal.yaml"));
        assertShows(shown.getLast().text(), example.getLast().text());
    }

    @Test
    @Tag("landing")
    void theReadmeIsShortAndQuotesTheGuides() throws IOException {
        String readme = Files.readString(DOCS.resolveSibling("README.md"));
        List<Block> shown = section(readme, "Your own Raft");

        assertThat(readme.lines()).hasSizeLessThanOrEqualTo(150);
        assertShows(Files.readString(DOCS.resolve("your-raft.md")), shown.getFirst().text());
        assertThat(DOCS.resolve("jepsen-in-java.md")).content().contains(shown.getLast().text());
    }

    /// `.ci/outside` builds and runs the example.
    @Test
    @Tag("landing")
    void theJepsenGuideShowsTheCodeOfItsExample() throws IOException {
        Path sources = DOCS.resolveSibling("examples/jepsen/src/test/java/com/example");
        StringBuilder example = new StringBuilder();
        for (String name : List.of("EtcdTest.java", "RegisterTest.java", "PostgresTest.java")) {
            example.append(Files.readString(sources.resolve(name)).replaceAll("(?m)^    ", ""));
        }
        assertThat(Block.of("jepsen-in-java.md"))
                .filteredOn(block -> block.language().equals("java"))
                .hasSizeGreaterThan(8)
                .allSatisfy(block -> assertThat(example).contains(block.text()));
        assertThat(Files.readAllLines(sources.resolve("EtcdTest.java")))
                .hasSizeLessThanOrEqualTo(80);
    }

    /// The guide's commands take too long to run here. `TicketsIT` runs the example.
    @Test
    @Tag("landing")
    void theComposeGuideBuildsTheDescriptionOfTheTicketsExample() throws IOException {
        String example = Files.readString(DOCS.resolveSibling("examples/tickets/ordeal.yaml"));
        String guide = Files.readString(DOCS.resolve("your-application.md"));
        List<String> lines =
                Block.in(guide.substring(0, guide.indexOf("## A real bug of WordPress"))).stream()
                        .filter(block -> block.language().equals("yaml") && block.file().isEmpty())
                        .flatMap(block -> block.text().lines())
                        .filter(line -> !line.matches("serial:.*| +(orders|the count is right):.*"))
                        .toList();
        // `init` writes the key compose.
        assertThat(lines)
                .containsExactlyInAnyOrderElementsOf(
                        example.replaceAll("(?m)^(#|compose:).*\n| +#.*", "").lines().toList());
    }

    private Events test(String page, String name) throws Exception {
        return test(page, name, text -> text);
    }

    /// Compiles the Java of a page and runs one of its tests.
    ///
    /// @param change made in each file first
    private Events test(String page, String name, UnaryOperator<String> change) throws Exception {
        List<Path> sources = new ArrayList<>();
        for (Block block : Block.of(page)) {
            if (block.file().endsWith(".java")) {
                Path file = folder.resolve(block.file());
                Files.createDirectories(file.getParent());
                sources.add(Files.writeString(file, change.apply(block.text())));
            }
        }
        return test(sources, name);
    }

    private Events test(List<Path> sources, String name) throws Exception {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            boolean compiled =
                    compiler.getTask(
                                    errors,
                                    files,
                                    null,
                                    List.of("-cp", classPath(), "-d", classes.toString()),
                                    null,
                                    files.getJavaFileObjectsFromPaths(sources))
                            .call();
            assertThat(compiled).as("%s", errors).isTrue();
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(loader);
            return EngineTestKit.engine("junit-jupiter")
                    .configurationParameter("ordeal.folder", folder.resolve("left").toString())
                    .selectors(selectClass(loader.loadClass("com.example." + name)))
                    .execute()
                    .testEvents();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void theLostUpdateOfTheUserIsFound() throws Exception {
        hasFailedAsShown(
                test("your-tests.md", "HitCounterTest"), "your-tests.md", "HitCounterTest.java");
    }

    /// Repeatable tests run in another JVM, which gets the class path that the build names.
    private Events inOwnJvm(Callable<Events> test) throws Exception {
        String before = classPath();
        System.setProperty("surefire.test.class.path", folder.resolve("classes") + ":" + before);
        try {
            return test.call();
        } finally {
            System.setProperty("surefire.test.class.path", before);
        }
    }

    @Test
    void aRaceIsNamedWithBothLines() throws Exception {
        Events events = inOwnJvm(() -> test("your-tests.md", "VisitsTest"));
        hasFailedAsShown(events, "your-tests.md", "VisitsTest.java");
    }

    @Test
    void nodesOfATestLoseWhatTheyDidNotSync() throws Exception {
        Events events = inOwnJvm(() -> test("reference/java-tests.md", "MemoTest"));
        hasFailedAsShown(events, "reference/java-tests.md", "MemoTest.java");
    }

    @Test
    void anyHistoryIsJudged() throws Exception {
        test("reference/java-tests.md", "AnyHistoryTest")
                .assertStatistics(stats -> stats.succeeded(1).failed(0));
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void aSystemOfTheUsersIsJudgedInATest() throws Exception {
        Events events = test("reference/adding-a-system.md", "StoreTest");
        hasFailedAsShown(events, "reference/adding-a-system.md", "StoreTest.java");
        assertShows(failure(events), "What happened\n…kill all…\nreport:    …report.html");
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Test
    void aDescribedSystemIsJudgedInATest() throws Exception {
        needsPython();
        shell.run("ordeal init --example store");
        System.setProperty("store", shell.directory().resolve("store/ordeal.yaml").toString());
        try {
            hasFailedAsShown(
                    test("your-tests.md", "StoreOrdealTest"),
                    "your-tests.md",
                    "StoreOrdealTest.java");
        } finally {
            System.clearProperty("store");
        }
    }

    /// The compose file of our own service.
    @Test
    @Tag("docker")
    void theServicesOfAComposeFileAreNodes() throws Exception {
        String described =
                Block.of("reference/attach.md").stream()
                        .filter(block -> block.file().equals("composed/ordeal.yaml"))
                        .findFirst()
                        .orElseThrow()
                        .text();
        Files.writeString(
                folder.resolve("ordeal.yaml"),
                described.replace(
                        "../docker-compose.yml",
                        DOCS.resolveSibling("docker-compose.yml").toString()));
        String printed =
                shell.run(
                        "ordeal run register --system ordeal.yaml --time 8s --rate 50 --seed 1 --faults partition:one,kill:one --verbose");
        assertShows(
                printed,
                """
                partition: …effective
                kill: …effective
                VALID: every check holds: linearizable register, nodes, progress
                """);
    }

    /// Two containers of the test, whose links are cut, and which are stopped.
    @Test
    @Tag("docker")
    @Tag("nightly")
    void oldReadsOfAReplicaInAContainerAreFound() throws Exception {
        hasFailedAsShown(redisTest(text -> text), "reference/java-tests.md", "RedisTest.java");
    }

    @Test
    @Tag("docker")
    @Tag("nightly")
    void whatAContainerHasOnItsDiskSurvivesAKill() throws Exception {
        Events events =
                redisTest(text ->
                        text.replace(
                                        "redis(\"\")",
                                        "redis(\" --appendonly yes --appendfsync always\")")
                                .replace("ask(replica, \"GET", "ask(primary, \"GET")
                                .replace("\"partition,pause:one\"", "\"kill:all\""));
        assertThat(events.failed().list()).isEmpty();
        events.assertStatistics(stats -> stats.succeeded(1).failed(0).aborted(0));
        assertThat(
                        folder.resolve(
                                "left/com.example.RedisTest.everybodySeesTheNewestValue/seed-1/history.jsonl"))
                .content()
                .contains("kill all", "refuses connections", "runs and answers");
    }

    private Events redisTest(UnaryOperator<String> change) throws Exception {
        System.setProperty(
                "redis.image",
                shell.run("'" + DOCS.resolveSibling(".ci/redis-image") + "'")
                        .lines()
                        .reduce("", (earlier, later) -> later));
        try {
            return test("reference/java-tests.md", "RedisTest", change);
        } finally {
            System.clearProperty("redis.image");
        }
    }
}
