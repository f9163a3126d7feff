package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/// Chaos over a real process of a test's own: one that keeps what it acknowledged, and one that does not.
@Timeout(180)
final class ChaosIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir private Path folder;

    private Events run(String method) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("ordeal.folder", folder.toString())
                .selectors(selectMethod(Users.class, method, Ordeal.class.getName()))
                .execute()
                .testEvents();
    }

    /// What users write.
    static final class Users {
        @OrdealTest(seeds = 1, model = "register")
        void whatIsInAFileSurvives(Ordeal ordeal) throws Exception {
            survives(ordeal, "value", "kill:all,pause:one");
        }

        @OrdealTest(seeds = 1, model = "register")
        void whatIsInMemoryDoesNot(Ordeal ordeal) throws Exception {
            survives(ordeal, "none", "kill:all");
        }

        @OrdealTest(seeds = 1, model = "register")
        void clocksAreLeftAlone(Ordeal ordeal) throws Exception {
            survives(ordeal, "value", "clock:jump");
        }

        @OrdealTest(seeds = 1, model = "register")
        void aReplicaAnswersAlone(Ordeal ordeal) throws Exception {
            List<Integer> ports = FreePorts.take(2);
            Address primary = new Address("127.0.0.1", ports.getFirst());
            Address replica = new Address("127.0.0.1", ports.getLast());
            try (ChaosLinks links = ChaosLinks.open()) {
                String way = links.between(replica, primary).toString();
                Process first = start(ordeal, primary, "value");
                Process second = start(ordeal, replica, "none", way);
                try {
                    ordeal.chaos(
                                    "partition",
                                    ChaosNode.of(first, () -> first, primary, links),
                                    ChaosNode.of(second, () -> second, replica, links))
                            .clients(3)
                            .time(Duration.ofSeconds(10))
                            .run(client ->
                                    client.oneOf(
                                            () -> client.read("x", () -> read(replica)),
                                            () -> {
                                                String fresh = client.fresh();
                                                client.write(
                                                        "x", fresh, () -> write(primary, fresh));
                                            }));
                } finally {
                    first.destroyForcibly();
                    second.destroyForcibly();
                }
            }
        }

        /// @param primary the address of another store, of which this one is a replica; none: it has its own value
        private static Process start(Ordeal ordeal, Address address, String file, String... primary)
                throws Exception {
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:+UseSerialGC",
                                    "-XX:TieredStopAtLevel=1",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    FileStore.class.getName(),
                                    Integer.toString(address.port()),
                                    ordeal.folder().resolve(file).toString()));
            command.addAll(List.of(primary));
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ordeal.folder().resolve("log").toFile())
                    .start();
        }

        private static void survives(Ordeal ordeal, String file, String faults) throws Exception {
            Address address = new Address("127.0.0.1", FreePorts.take(1).getFirst());
            Callable<Process> start = () -> start(ordeal, address, file);
            Process[] running = {start.call()};
            try {
                ordeal.noEffect(ConnectException.class)
                        .chaos(
                                faults,
                                ChaosNode.of(
                                        running[0],
                                        () -> {
                                            running[0] = start.call();
                                            return running[0];
                                        },
                                        address))
                        .clients(3)
                        .time(Duration.ofSeconds(15))
                        .run(client -> {
                            // A write that came first after a restart would hide the loss.
                            AtomicBoolean isRead = new AtomicBoolean();
                            client.read(
                                    "x",
                                    () -> {
                                        String value = read(address);
                                        isRead.set(true);
                                        return value;
                                    });
                            if (isRead.get()) {
                                String fresh = client.fresh();
                                client.write("x", fresh, () -> write(address, fresh));
                            }
                        });
            } finally {
                running[0].destroyForcibly();
            }
        }

        private static @Nullable String read(Address address) throws Exception {
            String answer = send(address, HttpRequest.newBuilder()).substring(1);
            return answer.isEmpty() ? null : answer;
        }

        private static void write(Address address, String value) throws Exception {
            var _ = send(address, HttpRequest.newBuilder().PUT(BodyPublishers.ofString(value)));
        }

        private static String send(Address address, HttpRequest.Builder request) throws Exception {
            return HTTP.send(
                            request.uri(URI.create("http://" + address + "/"))
                                    .timeout(Duration.ofSeconds(3))
                                    .build(),
                            BodyHandlers.ofString())
                    .body();
        }
    }

    private static String message(Events events) {
        return events.failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> String.valueOf(result.getThrowable().orElseThrow()))
                .findFirst()
                .orElse("no test failed");
    }

    @Test
    void whatSurvivesAKillIsValidAndTheFaultsAreRecorded() throws Exception {
        Events events = run("whatIsInAFileSurvives");
        events.assertStatistics(stats -> stats.succeeded(1).failed(0));
        assertThat(
                        Files.readString(
                                folder.resolve(
                                        "dev.ordeal.junit.ChaosIT.Users.whatIsInAFileSurvives/seed-1/history.jsonl")))
                .contains("\"process\":\"nemesis\"", "refuses connections");
    }

    @Test
    void whatAKillTakesIsViolated() {
        assertThat(message(run("whatIsInMemoryDoesNot")))
                .containsPattern("seed 1: VIOLATED: (.+; )?[a-z ]+ (of|to) x: ");
    }

    @Test
    void partitionsBetweenProcessesNeedNoRoot() {
        // A lost write if the partition lasts to the end, and a stale read otherwise.
        assertThat(message(run("aReplicaAnswersAlone")))
                .containsPattern("seed 1: VIOLATED: (.+; )?[a-z ]+ (of|to) x: ");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theLogOfAProcessIsTheFileToWhichItWritesSinceTheTestKnowsIt() throws Exception {
        Path log = Files.writeString(folder.resolve("log"), "panic: yesterday\n");
        List<Process> started = new ArrayList<>();
        Callable<Process> start =
                () -> {
                    Process process =
                            new ProcessBuilder("sh", "-c", "read line; echo \"$line\" >&2; exit 3")
                                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                                    .start();
                    started.add(process);
                    return process;
                };
        ChaosNode node = ChaosNode.of(start.call(), start, new Address("127.0.0.1", 1));
        end(started.getFirst(), "panic: one");
        assertThat(node.exit() + ", " + node.log()).isEqualTo("exit code 3, panic: one\n");
        node.start();
        end(started.getLast(), "panic: two");
        assertThat(node.log()).isEqualTo("panic: one\npanic: two\n");
    }

    private static void end(Process process, String lastWords) throws Exception {
        try (var input = process.outputWriter()) {
            input.write(lastWords + "\n");
        }
        assertThat(process.waitFor()).isEqualTo(3);
    }

    @Test
    void whatCannotBeDoneToAProcessIsSaid() {
        assertThat(message(run("clocksAreLeftAlone"))).contains("clock jump is not possible: ");
    }

    /// Starts a node again after a kill, prints the id of the new process, and ends without ending it.
    static final class Forgetful {
        public static void main(String[] arguments) throws Exception {
            List<Process> started = new ArrayList<>();
            Callable<Process> start =
                    () -> {
                        started.add(new ProcessBuilder("sleep", "600").start());
                        return started.getLast();
                    };
            ChaosNode node = ChaosNode.of(start.call(), start, new Address("127.0.0.1", 1));
            node.kill();
            node.start();
            System.out.println(started.getLast().pid());
        }

        private Forgetful() {}
    }

    @Test
    void aProcessThatNobodyEndedEndsWithTheJvmOfTheTests() throws Exception {
        Process tests = new ProcessBuilder(Launch.java(Forgetful.class).command()).start();
        long pid = Long.parseLong(tests.inputReader().readLine());
        assertThat(tests.waitFor()).isZero();
        Optional<ProcessHandle> survivor = ProcessHandle.of(pid);
        survivor.ifPresent(ProcessHandle::destroyForcibly);
        assertThat(survivor).isEmpty();
    }
}
