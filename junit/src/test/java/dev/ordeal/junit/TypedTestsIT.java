package dev.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.model.Model;
import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultDefinition.At;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.results.record.Folders;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.workloads.workload.JavaTest;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests whose system, client, model, checks and faults are objects, against a server that keeps sums in memory.
@Timeout(600)
final class TypedTestsIT {
    private static final String SERVER =
            """
            use IO::Socket::INET;
            $listener = IO::Socket::INET->new(LocalAddr => shift, Listen => 99, ReuseAddr => 1);
            while ($client = $listener->accept) {
                ($key, $amount) = split ' ', <$client>;
                %sums = () if $key eq 'forget';
                print $client $sums{$key} += $amount, "\\n" if $key;
                close $client;
            }
            """;

    private static final TestServer SUMS =
            TestServer.of(
                            "sums",
                            node ->
                                    Launch.of(
                                            "perl",
                                            "" + Ordeal.projectFile("sums.pl"),
                                            "" + node.listen("client")))
                    .image(
                            System.getenv()
                                    .getOrDefault("ORDEAL_BASE_IMAGE", "debian:bookworm-slim"));

    private record Addition(int amount) {}

    private record Sum(long total) {}

    private static final TestClient<Address> ADDING_CLIENT =
            TestClient.of(node -> node.address("client"))
                    .operation(
                            "sum-up",
                            (server, op) ->
                                    add(
                                            server,
                                            op.requiredKey(),
                                            Objects.requireNonNull(op.argument(Addition.class))
                                                    .amount))
                    .noEffect(ConnectException.class);

    private static final TestClient<Address> CLIENT =
            ADDING_CLIENT.operation("read", (server, op) -> add(server, op.requiredKey(), 0));

    private static final Model<Sum> MODEL =
            Model.of(
                    "sums",
                    new Sum(0),
                    (state, call) -> {
                        Addition addition = call.argument(Addition.class);
                        Sum next =
                                addition == null ? state : new Sum(state.total + addition.amount);
                        return Optional.of(next).filter(call::couldAnswer);
                    });

    private static Sum add(Address server, String key, int amount) throws IOException {
        try (Socket socket = new Socket(server.host(), server.port())) {
            socket.getOutputStream().write((key + " " + amount + "\n").getBytes(UTF_8));
            return new Sum(
                    Long.parseLong(
                            new BufferedReader(
                                            new InputStreamReader(socket.getInputStream(), UTF_8))
                                    .readLine()));
        }
    }

    private static SystemOrdeal describe(SystemOrdeal test) {
        return test.client(CLIENT)
                .operations(draw ->
                        draw.random().nextBoolean()
                                ? draw.operation("read")
                                : draw.operation(
                                        "sum-up", new Addition(1 + draw.random().nextInt(9))))
                .linearizable(MODEL)
                .nodes(1)
                .clients(2)
                .keys(2)
                .rate(20)
                .pace(Duration.ofMillis(200), Duration.ofMillis(300))
                .time(Duration.ofSeconds(3));
    }

    private static final FaultStep FORGET =
            CLIENT.step("forget", server -> add(server, "forget", 0));

    static final class Users {
        @OrdealTest(seeds = 1)
        void correct(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .fault("visit", CLIENT.step("visit", server -> add(server, "other", 1)))
                    .check(
                            "has reads",
                            history ->
                                    assertThat(history.operations())
                                            .anyMatch(each -> each.f().equals("read")))
                    .run();
        }

        @OrdealTest(seeds = 1)
        void withoutRead(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .operations(draw -> draw.operation("sum-up", new Addition(1)))
                    .client(ADDING_CLIENT)
                    .run();
        }

        @OrdealTest(seeds = 1)
        void withGet(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .operations(draw ->
                            draw.random().nextBoolean()
                                    ? draw.operation("get", new Addition(0))
                                    : draw.operation("sum-up", new Addition(1)))
                    .client(
                            ADDING_CLIENT.operation(
                                    "get", (server, op) -> add(server, op.requiredKey(), 0)))
                    .run();
        }

        @OrdealTest(seeds = 1)
        void probed(Ordeal ordeal) {
            FaultStep probe =
                    FaultStep.run(
                            "look",
                            scope -> {
                                throw new IOException("nothing has changed");
                            });
            describe(ordeal.system(SUMS))
                    .fault(
                            FaultDefinition.of("visit", At.ONE, CLIENT.step("ask", server -> {}))
                                    .probedBy(probe))
                    .cluster("simulation")
                    .run();
        }

        @OrdealTest(seeds = 1)
        void described(Ordeal ordeal) {
            describe(ordeal.system(Ordeal.projectFile("ordeal.yaml"))).run();
        }

        @OrdealTest(seeds = 1)
        void ownProcess(Ordeal ordeal) throws Exception {
            Address address = new Address("127.0.0.1", FreePorts.take(1).getFirst());
            Callable<Process> start =
                    new ProcessBuilder("perl", "" + Ordeal.projectFile("sums.pl"), "" + address)
                            ::start;
            ChaosNode node = ChaosNode.of(start.call(), start, address);
            try {
                describe(ordeal.system(node)).faults("kill:one").run();
            } finally {
                node.kill();
            }
        }

        @OrdealTest(seeds = 2)
        void attached(Ordeal ordeal) {
            describe(ordeal.system(Ordeal.projectFile("attached.yaml")))
                    .time(Duration.ofSeconds(2))
                    .run();
        }

        @OrdealTest(seeds = 2)
        void attachedWithOneSum(Ordeal ordeal) {
            TestClient<Address> ignoringKeys =
                    CLIENT.operation("read", (server, op) -> add(server, "all", 0))
                            .operation("sum-up", (server, op) -> add(server, "all", 1));
            describe(ordeal.system(Ordeal.projectFile("attached.yaml")))
                    .client(ignoringKeys)
                    .operations(draw ->
                            draw.random().nextBoolean()
                                    ? draw.operation("read")
                                    : draw.operation("sum-up", new Addition(1)))
                    .keys(1)
                    .time(Duration.ofSeconds(2))
                    .run();
        }

        @OrdealTest(seeds = 1)
        void asserting(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .check("is short", history -> assertThat(history.size()).isLessThan(3))
                    .run();
        }

        @OrdealTest(seeds = 1)
        void assertingInOperation(Ordeal ordeal) {
            describe(ordeal.system(SUMS)).client(readingAtMost(20)).run();
        }

        @OrdealTest(seeds = 1)
        void assertingAtStart(Ordeal ordeal) {
            describe(ordeal.system(SUMS)).client(readingAtMost(-1)).run();
        }

        private static TestClient<Address> readingAtMost(long limit) {
            return CLIENT.operation(
                    "read",
                    (server, op) -> {
                        Sum sum = add(server, op.requiredKey(), 0);
                        assertThat(sum.total()).isLessThanOrEqualTo(limit);
                        return sum;
                    });
        }

        @OrdealTest(seeds = 1)
        void forgetful(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .fault(
                            "forget",
                            Boolean.getBoolean("sums.fixed")
                                    ? CLIENT.step("ask", server -> {})
                                    : FORGET)
                    .cluster("simulation")
                    .shrink(Duration.ofMinutes(2))
                    .retest(Duration.ZERO)
                    .run();
        }

        @OrdealTest(seeds = 1)
        void optional(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .fault(
                            "forget",
                            Boolean.getBoolean("sums.forgets")
                                    ? FORGET
                                    : CLIENT.step("forget", server -> {}))
                    .cluster("simulation")
                    .run();
        }

        @OrdealTest(seeds = 1)
        void searched(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .faults("kill")
                    .shrink(Duration.ZERO)
                    .explore(Duration.ofMinutes(5));
        }

        @OrdealTest(seeds = 1)
        void returnsNoValue(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .client(CLIENT.operation("read", (server, op) -> new byte[1]))
                    .run();
        }
    }

    static final class Outer {
        private boolean forgets;

        @BeforeEach
        void choose() {
            forgets = true;
        }

        @Nested
        final class Inner {
            @OrdealTest(seeds = 1)
            void twice(Ordeal ordeal) {
                describe(ordeal.system(SUMS)).cluster("simulation").run();
                SystemOrdeal second = describe(ordeal.system(SUMS)).cluster("simulation");
                (forgets ? second.fault("forget", FORGET) : second).run();
            }
        }
    }

    static final class Extended {
        private boolean forgets;

        @RegisterExtension final BeforeEachCallback choose = context -> forgets = true;

        @OrdealTest(seeds = 1)
        void holds(Ordeal ordeal) {
            describe(ordeal.system(SUMS))
                    .fault("forget", forgets ? FORGET : CLIENT.step("forget", server -> {}))
                    .cluster("simulation")
                    .run();
        }
    }

    @ParameterizedClass
    @ValueSource(booleans = true)
    static final class Parameterized {
        @Parameter boolean forgets;

        @OrdealTest(seeds = 1)
        void holds(Ordeal ordeal) {
            SystemOrdeal test = describe(ordeal.system(SUMS)).cluster("simulation");
            (forgets ? test.fault("forget", FORGET) : test).run();
        }
    }

    @TempDir private Path folder;

    @BeforeEach
    void createProject() throws IOException {
        Files.writeString(folder.resolve("sums.pl"), SERVER);
        System.setProperty(JavaTest.PROJECT, folder.toString());
    }

    @AfterEach
    void leaveProject() {
        System.clearProperty(JavaTest.PROJECT);
    }

    private String run(String method, Map<String, String> properties) {
        return UserTests.run(Users.class, method, folder.resolve("left"), properties);
    }

    private static void needsSimulation() {
        Requirements.whyNot().ifPresent(Assumptions::abort);
    }

    private static String findPlan(String failure) {
        Matcher plan =
                Pattern.compile("to replay: mvn test \\S+ -Dordeal.plan=(\\S+)").matcher(failure);
        assertThat(plan.find()).as(failure).isTrue();
        return plan.group(1);
    }

    @Test
    void aCorrectServerIsValidAsAProcess() throws IOException {
        PrintStream usual = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, UTF_8));
        try {
            assertThat(run("correct", Map.of())).isEqualTo(UserTests.PASSED);
        } finally {
            System.setOut(usual);
        }
        assertThat(log.toString(UTF_8))
                .contains("Users.correct, seed 1: VALID: ")
                .containsPattern("report: /.*/report.html");
        Path record =
                folder.resolve("left/dev.ordeal.junit.TypedTestsIT.Users.correct/seed-1/latest");
        assertThat(record.resolve("plan.json"))
                .content()
                .contains("test:" + Users.class.getName() + "#correct", "visit one");
        assertThat(record.resolve("verdict.json"))
                .content()
                .contains("linearizable sums", "has reads");
    }

    @Test
    void aTestNeedsNoRead() {
        assertThat(run("withoutRead", Map.of())).isEqualTo(UserTests.PASSED);
    }

    @Test
    void aReadMayBeCalledGetAndTakeAnArgument() {
        assertThat(run("withGet", Map.of())).isEqualTo(UserTests.PASSED);
    }

    @Test
    void theSameTestIsValidInSimulation() {
        needsSimulation();
        assertThat(run("correct", Map.of("ordeal.cluster", "simulation")))
                .isEqualTo(UserTests.PASSED);
        assertThat(
                        folder.resolve(
                                "left/dev.ordeal.junit.TypedTestsIT.Users.correct/seed-1/latest/plan.json"))
                .content()
                .contains("\"virtual\"");
    }

    @Test
    @Tag("docker")
    void theSameTestIsValidOnTestcontainers() {
        assertThat(run("correct", Map.of("ordeal.cluster", "testcontainers")))
                .isEqualTo(UserTests.PASSED);
        assertThat(
                        folder.resolve(
                                "left/dev.ordeal.junit.TypedTestsIT.Users.correct/seed-1/latest/plan.json"))
                .content()
                .contains("\"docker\"");
    }

    @Test
    void aProcessOfTheTestLosesItsSumsWhenItIsKilled() {
        assertThat(run("ownProcess", Map.of())).contains("VIOLATED", "is not linearizable");
    }

    @Test
    void aSecondSeedOnAttachedNodesGetsFreshKeysOrIsRefused() throws IOException {
        Address address = new Address("127.0.0.1", FreePorts.take(1).getFirst());
        Files.writeString(
                folder.resolve("attached.yaml"),
                "name: sums\nports: {client: 8000}\nattach: {nodes: {n1: {client: '%s'}}}\n"
                        .formatted(address));
        Process server =
                new ProcessBuilder("perl", "" + folder.resolve("sums.pl"), "" + address).start();
        try {
            assertThat(run("attached", Map.of())).isEqualTo(UserTests.PASSED);
            assertThat(run("attachedWithOneSum", Map.of()))
                    .contains("k1 does not have the initial state of the test's model")
                    .doesNotContain("VIOLATED");
        } finally {
            server.destroy();
        }
    }

    @Test
    void aDescriptionNeedsNoClientOfItsOwn() throws IOException {
        needsSimulation();
        Files.writeString(
                folder.resolve("ordeal.yaml"),
                "name: sums\nstart: [perl, \"{here}/sums.pl\", \"{listen:client}\"]\nports: {client: 8000}\n");
        assertThat(run("described", Map.of("ordeal.cluster", "simulation")))
                .isEqualTo(UserTests.PASSED);
    }

    @Test
    void aStrikeWhoseProbeFailsDoesNotCount() {
        needsSimulation();
        assertThat(run("probed", Map.of())).contains("UNDECIDED", "nothing has changed");
    }

    @Test
    void aFailedAssertionIsAViolation() {
        assertThat(run("asserting", Map.of()))
                .contains("seed 1: VIOLATED: is short: Expecting actual");
    }

    @Test
    void aFailedAssertionInsideAnOperationIsAViolation() {
        for (String method : List.of("assertingInOperation", "assertingAtStart")) {
            assertThat(run(method, Map.of("ordeal.keep", "true")))
                    .contains("VIOLATED: failed assertion of read in TypedTestsIT$Users: Expecting")
                    .contains("report: ", "kept in: ");
        }
    }

    @Test
    void aViolationIsShrunkReplayedKeptAndRetested() throws IOException {
        needsSimulation();
        String found = run("forgetful", Map.of());
        assertThat(found)
                .contains("VIOLATED", "is not linearizable")
                .containsPattern("shrunk from .* to 1 fault and \\d operations?\n");

        String replayed =
                run("forgetful", Map.of("ordeal.plan", findPlan(found), "ordeal.keep", "true"));
        assertThat(replayed)
                .contains(
                        "replay: VIOLATED",
                        "the replay is the same as the recorded run",
                        "kept in:");
        try (Stream<Path> kept =
                Files.list(
                        folder.resolve(
                                "src/test/resources/ordeal/dev.ordeal.junit.TypedTestsIT.Users.forgetful"))) {
            assertThat(kept)
                    .singleElement()
                    .satisfies(file ->
                            assertThat(file).content().contains("\"expects\"", "#forgetful"));
        }
        assertKeptFileTellsAnotherTest(
                Folders.list(
                                folder.resolve(
                                        "src/test/resources/ordeal/dev.ordeal.junit.TypedTestsIT.Users.forgetful"))
                        .getFirst());

        System.setProperty("sums.fixed", "true");
        try {
            assertThat(run("forgetful", Map.of("ordeal.plan", findPlan(found))))
                    .doesNotContain("VIOLATED");
        } finally {
            System.clearProperty("sums.fixed");
        }
        assertThat(run("correct", Map.of("ordeal.plan", findPlan(found))))
                .contains("the plan belongs to another test");

        // Last, because it empties the directory of the first run.
        assertThat(run("forgetful", Map.of())).contains("VIOLATED: still there, in the replay");
    }

    /// Compares the file with a call of its test without JUnit, as the command line does.
    private void assertKeptFileTellsAnotherTest(Path kept) throws IOException {
        JavaTest test = JavaTest.named(RegressionFile.readSystem(kept)).orElseThrow();
        assertThat(RegressionFile.findDifferences(kept, test)).isEmpty();

        Path other =
                Files.writeString(
                        folder.resolve("other.json"),
                        Files.readString(kept)
                                .replaceFirst("(\"the client\" ?: ?\")\\w+", "$1xyz"));
        assertThat(RegressionFile.findDifferences(other, test)).containsExactly("the client");
    }

    @Test
    void aSearchFindsTheLossOfAKill() {
        needsSimulation();
        assertThat(run("searched", Map.of()))
                .contains("VIOLATED", "is not linearizable", "to replay:");
    }

    @Test
    void aSimulationFindsEachRunOfANestedTestAfterItsSetUp() {
        needsSimulation();
        String failure =
                UserTests.run(Outer.Inner.class, "twice", folder.resolve("left"), Map.of());
        assertThat(failure).contains("VIOLATED");
        assertThat(
                        folder.resolve(
                                "left/dev.ordeal.junit.TypedTestsIT.Outer.Inner.twice/seed-1/latest/plan.json"))
                .content()
                .contains("Inner#twice/2");
    }

    @Test
    void aSimulationRefusesATestThatAnExtensionHasChanged() {
        needsSimulation();
        assertThat(UserTests.run(Extended.class, "holds", folder.resolve("left"), Map.of()))
                .contains("is another test in simulation", "TypedTestsIT$Extended.forgets");
    }

    @Test
    void aSimulationRefusesAParameterizedClass() {
        assertThat(UserTests.run(Parameterized.class, "holds", folder.resolve("left"), Map.of()))
                .contains("only JUnit can give Parameterized its parameters");
    }

    @Test
    void aRecordHasThePropertiesOfItsBuildAndDoesNotPassWithoutThem() throws IOException {
        needsSimulation();
        Map<String, String> options =
                Map.of("sums.forgets", "true", "sums.password", "tr0ub4dor-3x");
        String found;
        options.forEach(System::setProperty);
        try {
            BuildProperties.remember();
            found = run("optional", Map.of("ordeal.keep", "true"));
        } finally {
            options.keySet().forEach(System::clearProperty);
            BuildProperties.remember();
        }
        assertThat(found)
                .contains("VIOLATED")
                .containsPattern(
                        "to repeat: .* -Dsums.forgets=true.* -Dsums.password=\"\\$SUMS_PASSWORD\"")
                .containsPattern("to replay: .* -Dsums.forgets=true");
        Path plan = Path.of(findPlan(found));
        Path kept =
                Folders.list(
                                folder.resolve(
                                        "src/test/resources/ordeal/dev.ordeal.junit.TypedTestsIT.Users.optional"))
                        .getFirst();
        for (Path file : List.of(plan.resolveSibling("origin.json"), kept)) {
            assertThat(file)
                    .content()
                    .contains("sums.forgets", "sums.password", "fingerprints")
                    .doesNotContain("tr0ub4dor");
        }

        assertThat(run("optional", Map.of("ordeal.plan", plan.toString())))
                .contains(
                        "UNDECIDED", "ran with the system properties sums.forgets, sums.password");
    }

    @Test
    void aResultThatIsNoValueEndsTheRun() {
        assertThat(run("returnsNoValue", Map.of()))
                .contains("the result of read cannot be recorded", "byte[]");
    }
}
