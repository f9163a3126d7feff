package dev.ordeal.nemesis.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.ProberTest.Network;
import dev.ordeal.nemesis.cluster.live.ProberTest.Silent;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Placement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes in memory. `ClusterContract` tests the faults of real nodes.
@Timeout(20)
final class FaultsInForceTest {
    private static final long MILLI = 1_000_000;
    private static final Link LINK = new Link(new NodeId("n1"), new NodeId("n2"));

    private final EventLoop loop = new EventLoop();

    /// The links that were cut at each change.
    private final List<Set<Link>> cuts = new CopyOnWriteArrayList<>();

    private final CompletableFuture<Void> downAgain = new CompletableFuture<>();

    private void sleep(long millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        loop.after(millis * MILLI, () -> over.complete(null));
        loop.runUntil(over);
    }

    @Test
    void linksGoDownAndUpInTurnUntilTheyAreHealed(@TempDir Path directory) {
        Injection injection =
                new Injection.Impaired(Impairment.FLAPPING, 1, new TreeSet<>(Set.of(LINK)));
        try (LiveCluster cluster =
                new LiveCluster(new ClusterSpec(2, directory, new Ready()), loop, new Recorded())) {
            loop.runUntil(cluster.strike(injection));
            assertThat(cuts).containsExactly(Set.of(LINK));
            loop.runUntil(downAgain);
            assertThat(cuts).containsExactly(Set.of(LINK), Set.of(), Set.of(LINK));
            loop.runUntil(cluster.heal(injection));
            sleep(300);
            assertThat(cuts).hasSize(4).last().isEqualTo(Set.of());
        }
    }

    private static final class Ready extends Silent {
        @Override
        public boolean ready(Placement placement, Duration timeout) {
            return true;
        }
    }

    private final class Recorded extends Network {
        Recorded() {
            super(Set.of(), Set.of());
        }

        @Override
        public void cut(Set<Link> links) {
            cuts.add(Set.copyOf(links));
            if (cuts.size() == 3) {
                downAgain.complete(null);
            }
        }
    }
}
