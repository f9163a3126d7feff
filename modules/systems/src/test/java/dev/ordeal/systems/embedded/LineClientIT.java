package dev.ordeal.systems.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a program for embedded libraries, with a library of a few lines: every response arrives unchanged.
@Timeout(60)
final class LineClientIT {
    private static final Duration WAIT = Duration.ofSeconds(10);

    private static final class Lines extends JavaSystem {
        Lines() {
            super("lines", List.of("1"));
        }

        /// There are no jars.
        @Override
        public Fetched download() {
            return new Fetched(Path.of("."), name(), version, "", List.of());
        }

        @Override
        public Launch launch(Placement node) {
            return program(node, List.of("Node.java"), "here I am");
        }
    }

    @Test
    void everyAnswerArrivesAsItWasMeant(@TempDir Path folder) throws Exception {
        NodeId n1 = new NodeId("n1");
        Address lines = new Address("127.0.0.1", FreePorts.take(1).getFirst());
        var ports = new TreeMap<>(Map.of(TestedSystem.CLIENT, lines));
        Placement node =
                new Placement(
                        n1,
                        new TreeSet<>(List.of(n1)),
                        new TreeMap<>(Map.of(n1, ports)),
                        ports,
                        folder,
                        null,
                        false,
                        true);
        Launch launch = new Lines().launch(node);
        Files.writeString(folder.resolve("Node.java"), launch.files().get("Node.java"));
        Process process =
                new ProcessBuilder(launch.command())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile())
                        .start();
        try (LineClient client = connect(process, lines)) {
            saw(client.invoke(Operation.read("ä +%"), WAIT), "ä +%");
            saw(client.invoke(Operation.read("absent"), WAIT), null);
            saw(client.invoke(Operation.read("list"), WAIT), List.of("a b", "~", ""));
            saw(client.invoke(new Operation("generate", "ids", null), WAIT), 7L);
            assertThat(client.invoke(Operation.write("k", ""), WAIT))
                    .isEqualTo(Completion.done(Completion.NO_VERSION));
            assertThat(client.invoke(Operation.cas("k", null, "new"), WAIT))
                    .isEqualTo(new Completion.Refused(Completion.NO_VERSION));
            assertThat(client.invoke(Operation.cas("k", "old", "new"), WAIT))
                    .isEqualTo(new Completion.Failed("not so"));
            assertThat(client.invoke(Operation.add("k", "1"), WAIT))
                    .isEqualTo(
                            new Completion.Unknown("java.lang.IllegalStateException: broken: add"));
            assertThat(LineClient.ask(lines, "status", WAIT)).containsExactly("here I am");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static LineClient connect(Process process, Address lines) throws IOException {
        while (true) {
            try {
                return new LineClient(lines, WAIT);
            } catch (IOException e) {
                assertThat(process.isAlive()).as("the program runs").isTrue();
                Thread.onSpinWait();
            }
        }
    }

    private static void saw(Completion completion, @Nullable Object value) {
        assertThat(completion).isEqualTo(Completion.saw(value, Completion.NO_VERSION));
    }
}
