package dev.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.workloads.mutants.Flaw;
import dev.ordeal.workloads.mutants.Mutant;
import dev.ordeal.workloads.mutants.MutantProgram;
import dev.ordeal.workloads.mutants.Shortcut;
import dev.ordeal.workloads.workload.JavaTest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs a sample of the generated mutants through a test with its own operations and model, and one through `ordeal.chaos`.
@Timeout(600)
final class MutantApisIT {
    private static final long SEED = Long.getLong("mutants.seed", 1);
    private static final List<String> HOSTS = List.of("127.0.77.1", "127.0.77.2", "127.0.77.3");
    private static final String FLAW = "mutants.flaw";

    @TempDir private Path project;

    private static final class NotLeaderException extends IOException {}

    /// Its names are not those of a built-in workload.
    private static final TestClient<Address> CLIENT =
            TestClient.of(node -> node.address("client"))
                    .noEffect(NotLeaderException.class)
                    .noEffect(ConnectException.class)
                    .operation("look", (node, op) -> ask(node, "GET /" + op.key()))
                    .action("store", (node, op) -> ask(node, "PUT /" + op.key() + "/" + op.text()));

    private static final Model<Optional<String>> MODEL =
            Model.of(
                    "slots",
                    Optional.empty(),
                    (state, call) ->
                            call.f().equals("store")
                                    ? Optional.of(Optional.ofNullable(call.argument(String.class)))
                                    : Optional.of(state)
                                            .filter(any -> call.couldAnswer(state.orElse(null))));

    /// Returns the body of the answer; null if the key has no value.
    private static @Nullable String ask(Address node, String request) throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout(2_000);
            socket.getOutputStream().write((request + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            String[] answer =
                    new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            if (answer[0].contains(" 503 ")) {
                throw new NotLeaderException();
            }
            if (!answer[0].contains(" 200 ") && !answer[0].contains(" 404 ")) {
                throw new IOException(answer[0]);
            }
            return answer[0].contains(" 404 ") ? null : answer[1];
        }
    }

    static final class Users {
        @OrdealTest(seeds = 1)
        void ownModel(Ordeal ordeal) {
            ordeal.system(Ordeal.projectFile("ordeal.yaml"))
                    .cluster("simulation")
                    .client(CLIENT)
                    .operations(draw ->
                            draw.random().nextBoolean()
                                    ? draw.operation("look")
                                    : draw.operation("store", draw.fresh()))
                    .linearizable(MODEL)
                    .faults("partition,kill")
                    .time(Duration.ofSeconds(2))
                    .rate(5)
                    .shrink(Duration.ZERO)
                    .run();
        }

        @OrdealTest(seeds = 1)
        void chaos(Ordeal ordeal) throws Exception {
            List<ChaosNode> nodes = new ArrayList<>();
            for (String host : HOSTS) {
                Callable<Process> start = () -> start(host);
                nodes.add(ChaosNode.of(start.call(), start, new Address(host, 8000)));
            }
            try {
                ordeal.chaos("pause:one", nodes.toArray(ChaosNode[]::new))
                        .time(Duration.ofSeconds(5))
                        .noEffect(NotLeaderException.class, ConnectException.class)
                        .run(client -> {
                            String value = client.fresh();
                            Address node =
                                    nodes.get(Math.floorMod(value.hashCode(), nodes.size()))
                                            .address();
                            client.oneOf(
                                    () -> client.read("x", () -> ask(node, "GET /x")),
                                    () ->
                                            client.write(
                                                    "x",
                                                    value,
                                                    () -> ask(node, "PUT /x/" + value)));
                        });
            } finally {
                for (ChaosNode node : nodes) {
                    node.kill();
                }
            }
        }

        private static Process start(String host) throws IOException {
            String peers =
                    HOSTS.stream()
                            .filter(other -> !other.equals(host))
                            .map(other -> other + "=" + other + ":9000")
                            .collect(Collectors.joining(","));
            Path data = Files.createDirectories(Ordeal.projectFile(host));
            String program = Ordeal.projectFile("mutant.py").toString();
            return new ProcessBuilder(
                            "python3",
                            "-S",
                            "-B",
                            program,
                            data.toString(),
                            host,
                            peers,
                            host,
                            System.getProperty(FLAW))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }
    }

    private String run(String method, Flaw flaw) throws IOException {
        MutantProgram.write(
                project,
                MutantProgram.NODES
                        + "claims: {register: linearizable}\noperations: {read: {http: 'GET /{key}'}, write: {http: 'PUT /{key}/{value}'}}\nlacks: [cas]\n",
                flaw);
        System.setProperty(JavaTest.PROJECT, project.toString());
        System.setProperty(FLAW, flaw.name());
        return UserTests.run(Users.class, method, project.resolve("results"), Map.of());
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty(JavaTest.PROJECT);
        System.clearProperty(FLAW);
    }

    static List<Shortcut> mutants() {
        return Shortcut.sample(
                5,
                SEED,
                mutant ->
                        mutant.node() == 0
                                && MutantProgram.has(mutant)
                                && !mutant.request().f.equals("cas"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void aMutantViolatesTheUsersModel(Shortcut mutant) throws IOException {
        assertThat(run("ownModel", mutant)).contains("VIOLATED");
    }

    @Test
    void theCorrectStorePassesTheUsersModel() throws IOException {
        assertThat(run("ownModel", Mutant.NONE)).isEqualTo(UserTests.PASSED);
    }

    @Test
    void chaosClaimsNoOpportunityForAMutantThatItPasses() throws IOException {
        Shortcut mutant =
                new Shortcut(Mistake.ISOLATED_WRITE, Shortcut.Request.CAS, Shortcut.Delay.NONE, 0);

        assertThat(run("chaos", mutant)).isEqualTo(UserTests.PASSED);
        try (Stream<Path> files = Files.walk(project.resolve("results"))) {
            Path report =
                    files.filter(file -> file.endsWith("report.html")).findFirst().orElseThrow();
            assertThat(Files.readString(report))
                    .contains("so Ordeal cannot aim any at it")
                    .doesNotContainPattern("\\d opportunit");
        }
    }
}
