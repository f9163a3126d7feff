package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.Services;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The part of a [RunSpec] that says which system runs, where, and in which variant.
///
/// @param name the name of the tested system, or of the file that describes it
/// @param bug the planted bug; null: none
/// @param options the chosen values of options that systems bring, by name; a system ignores those of others
/// @param upgradeFrom the version on which the nodes start if the plan has an upgrade; null: none
public record SystemSpec(
        String name,
        ClusterKind cluster,
        int nodes,
        @Nullable String bug,
        Map<String, String> options,
        @Nullable OldVersion upgradeFrom) {
    /// The option that plans and records have a field for.
    static final String FSYNC = "fsync";

    static final String OFF = "off";

    public SystemSpec {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /// One version of a system, with the default value of each option and without a planted bug.
    public SystemSpec(String name, ClusterKind cluster, int nodes) {
        this(name, cluster, nodes, null, Map.of(), null);
    }

    /// Whether nodes sync writes to disk before they answer, as far as an option says so.
    public boolean fsync() {
        return !OFF.equals(options.get(FSYNC));
    }

    /// The services and their nodes. It reads the description of the system again.
    Services services() {
        return KnownSystems.named(name)
                .map(cluster::running)
                .map(system -> system.services(nodes))
                .orElseGet(() -> Services.numbered(nodes, List.of()));
    }

    SystemSpec named(String other) {
        return new SystemSpec(other, cluster, nodes, bug, options, upgradeFrom);
    }

    SystemSpec on(ClusterKind other) {
        return new SystemSpec(name, other, nodes, bug, options, upgradeFrom);
    }

    SystemSpec withNodes(int count) {
        return new SystemSpec(name, cluster, count, bug, options, upgradeFrom);
    }

    public SystemSpec planting(@Nullable String other) {
        return new SystemSpec(name, cluster, nodes, other, options, upgradeFrom);
    }

    public SystemSpec withOptions(Map<String, String> others) {
        return new SystemSpec(name, cluster, nodes, bug, others, upgradeFrom);
    }

    public SystemSpec upgradingFrom(@Nullable OldVersion old) {
        return new SystemSpec(name, cluster, nodes, bug, options, old);
    }
}
