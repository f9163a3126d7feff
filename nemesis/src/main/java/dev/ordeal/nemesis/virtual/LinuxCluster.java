package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.virtual.kernel.Requirements;
import java.util.List;
import java.util.Optional;

/// A cluster of any programs, each on a simulated machine, in virtual time. Whoever starts it runs in the same
/// [simulation][dev.ordeal.virtual.agent.Simulation]; elsewhere it only tells which faults it can inject.
public final class LinuxCluster {
    /// In the directory of the nodes: the real files that their programs have started or opened, a path in each line.
    public static final String USED_FILES = "used-files.txt";

    private LinuxCluster() {}

    /// Where nodes are told to listen.
    public enum Addresses {
        /// At their machine's address and the usual ports, as in production.
        OWN,
        /// At 127.0.0.1, each at other ports. Programs for `--cluster one-jvm` may know no other host.
        LOOPBACK;

        /// Addresses of their own, unless the system would not hear of them.
        public static Addresses fitting(TestedSystem system) {
            return system.knowsOnlyPorts() ? LOOPBACK : OWN;
        }
    }

    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler, Addresses addresses) {
        OptionalLibraries.VIRTUAL_TIME.require();
        return new LiveCluster(spec, scheduler, new LinuxHost(spec, addresses));
    }

    /// Why this machine cannot run such a cluster, and what to do; empty if it can.
    public static Optional<String> whyNot() {
        OptionalLibraries.VIRTUAL_TIME.require();
        return Requirements.whyNot();
    }

    /// Makes sure that this machine can run such a cluster.
    ///
    /// @throws ClusterException with what helps, if it cannot
    public static void requireMachine() {
        OptionalLibraries.VIRTUAL_TIME.require();
        Optional<String> obstacle =
                Requirements.mayTry() ? whyNot() : Requirements.whyNotOnThisKernel();
        if (obstacle.isPresent()) {
            throw new ClusterException(obstacle.get());
        }
    }

    /// The options with which the JVM of the simulation must start.
    ///
    /// @throws ClusterException if this machine cannot run programs in virtual time
    public static List<String> options(ClusterSpec spec) {
        requireMachine();
        // In virtual time there is no way to the outside.
        LiveCluster.download(spec.system());
        if (spec.system() instanceof FromImages system) {
            system.prepareImages(spec.notes());
        }
        // Only the tool and its clients run there. To verify them takes a tenth of a first run.
        return List.of(
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote");
    }
}
