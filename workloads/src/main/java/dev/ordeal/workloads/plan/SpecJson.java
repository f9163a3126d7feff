package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The `spec` of a plan, which has the components of all parts of a [RunSpec] side by side.
///
/// @param options those of the system other than `fsync`
record SpecJson(
        Workload workload,
        String system,
        List<Fault> faults,
        Duration time,
        long seed,
        int nodes,
        int clients,
        double rate,
        int keys,
        Duration timeout,
        ClusterKind cluster,
        @JsonSetter(nulls = Nulls.SET) @Nullable String bug,
        boolean fsync,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> options,
        boolean stopOnViolation,
        @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable OldVersion upgradeFrom) {
    static SpecJson of(RunSpec spec) {
        Map<String, String> others = new TreeMap<>(spec.options());
        others.remove(SystemSpec.FSYNC);
        return new SpecJson(
                spec.workload(),
                spec.system(),
                spec.faults(),
                spec.time(),
                spec.seed(),
                spec.nodes(),
                spec.clients(),
                spec.rate(),
                spec.keys(),
                spec.timeout(),
                spec.cluster(),
                spec.bug(),
                spec.fsync(),
                others,
                spec.stopOnViolation(),
                spec.upgradeFrom());
    }

    /// Adds the fields that a plan may leave out.
    static void complete(ObjectNode spec) {
        spec.putIfAbsent(SystemSpec.FSYNC, spec.booleanNode(true));
        spec.putIfAbsent("options", spec.objectNode());
        spec.putIfAbsent("upgradeFrom", spec.nullNode());
        if (spec.get("upgradeFrom") instanceof ObjectNode old) {
            old.putIfAbsent("refusedPaths", spec.arrayNode());
        }
    }

    /// @throws IllegalArgumentException with a message that names the wrong option
    RunSpec toSpec() {
        Map<String, String> allOptions = new TreeMap<>(options);
        if (!fsync) {
            allOptions.put(SystemSpec.FSYNC, SystemSpec.OFF);
        }
        try {
            return new RunSpec(
                    new SystemSpec(system, cluster, nodes, bug, allOptions, upgradeFrom),
                    new LoadSpec(workload, time, clients, rate, keys, timeout),
                    faults,
                    seed,
                    stopOnViolation);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "spec: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }
}
