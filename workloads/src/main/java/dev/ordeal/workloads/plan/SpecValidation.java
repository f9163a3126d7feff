package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.ExternalWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that the parts of a [RunSpec] fit together. Each method throws an [IllegalArgumentException] with a message for the user,
/// which names the wrong option.
final class SpecValidation {
    private SpecValidation() {}

    /// Checks that there may be so many nodes. A system with named services may have more than one with numbered nodes.
    static void requireNodeCount(SystemSpec spec) {
        if (spec.nodes() < 1 || spec.nodes() > ClusterSpec.MOST) {
            boolean areNamed = spec.withNodes(1).services().areNamed();
            requireUpTo(areNamed ? Services.MOST_NODES : ClusterSpec.MOST, "--nodes", spec.nodes());
        }
    }

    /// Checks that the nodes can have these faults.
    static void requireFaultsFit(SystemSpec spec, List<Fault> faults) {
        require(
                spec.upgradeFrom() != null || Upgrade.among(faults).isEmpty(),
                "the fault upgrade needs --upgrade-from");
        require(
                spec.upgradeFrom() == null
                        || !Set.of(ClusterKind.SIM, ClusterKind.SSH, ClusterKind.ATTACH)
                                .contains(spec.cluster()),
                "--cluster %s cannot replace the programs of its nodes: for an upgrade, use --cluster virtual"
                        .formatted(spec.cluster().word()));
        boolean cuts = faults.stream().anyMatch(Partition.class::isInstance);
        require(spec.nodes() > 1 || !cuts, "--faults partition needs at least 2 nodes");
    }

    /// Checks that every node has a client, if the workload reads from each.
    static void requireEnoughClients(SystemSpec spec, LoadSpec load) {
        require(
                !load.workload().readsEveryNode()
                        || load.clients() >= spec.nodes()
                        || load.clients() >= spec.services().clientNodes().size(),
                "%s reads from every node at the end: --clients must be at least %s, the number of nodes"
                        .formatted(load.workload().name(), spec.nodes()));
    }

    /// Checks that the system exists, and can run this workload on its cluster with its options.
    static void requireSystem(SystemSpec spec, Workload workload) {
        String system = spec.name();
        ClusterKind cluster = spec.cluster();
        boolean simulable = SimulatedSystems.named(system).isPresent();
        require(
                !simulable || cluster != ClusterKind.ATTACH,
                system + " is started by Ordeal: use --cluster process, netns, docker or sim");
        Optional<TestedSystem> found = KnownSystems.named(system);
        if (found.isEmpty() && simulable && cluster == ClusterKind.SIM) {
            return;
        }
        if (found.isEmpty()) {
            String names = String.join(", ", Systems.names());
            require(false, "there is no system \"" + system + "\"; choose from " + names);
        }
        TestedSystem known = cluster.running(found.get());
        require(
                cluster == ClusterKind.VIRTUAL || CallsOutside.of(known).isEmpty(),
                OutsideServices.NEEDS_VIRTUAL);
        require(
                cluster == ClusterKind.VIRTUAL || !(known instanceof FromImages),
                known.name()
                        + " runs its tests in images, which only the simulation does: use --cluster virtual");
        require(
                known instanceof Attached == (cluster == ClusterKind.ATTACH),
                known instanceof Attached
                        ? known.name()
                                + " is already running: leave out --cluster, or use --cluster attach; a compose file can also use --cluster virtual"
                        : "--cluster attach needs a system whose ordeal.yaml has attach or compose");
        known.whyNotNodes(spec.nodes()).ifPresent(why -> require(false, why));
        Set<String> claimed = known.claims().levels().keySet();
        require(
                claimed.contains(workload.name()) || workload instanceof ExternalWorkload,
                "%s cannot run %s: it supports %s"
                        .formatted(known.name(), workload.name(), String.join(", ", claimed)));
        require(
                Claims.readsMayLag(workload.name())
                        || !known.claims()
                                .of(workload.name())
                                .equals(Optional.of(Claims.STALE_READS)),
                "stale-reads can be claimed for register and kv, not for " + workload.name());
        require(
                simulable || cluster != ClusterKind.SIM,
                known.name()
                        + " is not written for --cluster sim: use --cluster simulation, which runs unmodified programs");
        require(
                simulable || spec.bug() == null,
                "--bug plants bugs in " + RunSpec.DEFAULT_SYSTEM + " only");
        require(
                simulable || spec.fsync(),
                "--fsync off is for " + RunSpec.DEFAULT_SYSTEM + " only");
    }

    static void requireUpTo(int most, String option, int number) {
        require(
                number >= 1 && number <= most,
                "%s must be 1 to %s, not %s".formatted(option, most, number));
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
