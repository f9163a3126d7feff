package dev.ordeal.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.agent.SimulatingJvm;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program that knows only the names of the earlier release.
final class EarlierNamesTest {
    @TempDir private Path folder;

    /// Syncs one byte of two, and sleeps.
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (FileOutputStream out = new FileOutputStream(System.getProperty("file"))) {
                out.write(1);
                out.getFD().sync();
                out.write(2);
                System.out.println("written");
                Thread.sleep(3_600_000);
            }
        }
    }

    static final class Tester {
        private Tester() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            List<Object> seen = new ArrayList<>();
            Simulation simulation = new Simulation(1);
            VirtualNode node = simulation.node("a");
            simulation.console((by, line) -> seen.add(by.equals(node) + " " + line));
            node.surroundings.properties(Map.of("file", arguments[0]));
            node.main(ChildJvm.classPath(), Writer.class.getName());
            simulation.net.cutOne(node, simulation.world(), true);
            simulation.after(
                    Duration.ofSeconds(1).toNanos(),
                    () -> {
                        seen.add(simulation.equals(Simulation.here()));
                        simulation.crash(node);
                        seen.add(node.disk.loseUnsynced().isEmpty());
                    });
            simulation.run(Duration.ofMinutes(1).toNanos());
            seen.add(node.isOver() + " " + node.exitCode());
            seen.add(simulation.net.isOpen(simulation.restart(node), simulation.world()));
            seen.add(Files.size(Path.of(arguments[0])));
            System.out.println(seen);
        }
    }

    @Test
    void itStartsANodeAndTakesItsPower() throws IOException, InterruptedException {
        SimulatingJvm.assumeInstalled();
        List<String> command =
                new ArrayList<>(
                        ChildJvm.command(List.of(), ChildJvm.classPath(), Tester.class.getName()));
        command.add(folder.resolve("file").toString());
        Path printed = folder.resolve("printed");
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(printed.toFile())
                        .start();
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(printed).hasContent("[true written, true, false, true 137, false, 1]");
    }
}
