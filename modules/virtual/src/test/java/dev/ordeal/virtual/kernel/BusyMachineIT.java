package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What else the real machine does changes nothing in a run.
@Timeout(300)
final class BusyMachineIT {
    @TempDir private Path folder;

    private List<String> run(String... command) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.run(machines.start("one", List.of(command)));
        return machines.printed;
    }

    /// The kernel still takes the network of one machine apart when the next one starts.
    @Test
    void theNetworkIsCompleteWhenAProgramBegins() throws IOException, InterruptedException {
        Set<List<String>> networks = new HashSet<>();
        for (int starts = 0; starts < 50; starts++) {
            networks.add(run("cut", "-c1-35", "/proc/net/ipv6_route", "/proc/net/if_inet6"));
        }

        assertThat(networks).hasSize(1);
    }

    @Test
    void aDaemonIsGoneWhenItHasEnded() throws IOException, InterruptedException {
        String script =
                """
                for i in $(seq 300); do
                  daemon=$(sleep 9 > /dev/null & echo $!)
                  kill -9 $daemon
                  kill -0 $daemon 2> /dev/null && echo there
                done | wc -l
                """;

        assertThat(run("/bin/sh", "-c", script)).containsExactly("0");
    }

    @Test
    void filesAreFoundWhileOthersAreRenamed() throws Exception {
        Path one = Files.createFile(folder.resolve("renamed"));
        Path other = folder.resolve("and back");
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Path> renames =
                new FutureTask<>(() -> {
                    while (!isOver.get()) {
                        Files.move(Files.move(one, other), one);
                    }
                    return one;
                });
        Thread.ofPlatform().daemon().start(renames);
        String script =
                "mkdir a; for i in $(seq 20000); do test -d a/../a/../a || echo missing; done | wc -l";
        try {
            assertThat(run("/bin/sh", "-c", script)).containsExactly("0");
        } finally {
            isOver.set(true);
            renames.get();
        }
    }
}
