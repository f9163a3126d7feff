package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a search may draw.
///
/// @param base its faults are all that may strike, its seed is that of the search, and its options are not drawn
/// @param fixed the other parts of `base` that are not drawn
/// @param pace null: drawn
/// @param disk null: drawn
/// @param around a plan of which all tries are variants; null: none
public record Space(
        RunSpec base,
        RunRules rules,
        Set<Part> fixed,
        @Nullable FaultPace pace,
        @Nullable DiskKind disk,
        @Nullable Scenario around) {
    public enum Part {
        NODES,
        CLIENTS,
        RATE,
        KEYS,
        TIME,
        TIMEOUT
    }

    public Space {
        fixed = Set.copyOf(fixed);
    }

    TestedSystem system() {
        return base.cluster().running(Systems.named(base.system()).orElseThrow());
    }

    /// The usual number first.
    List<Integer> nodeCounts() {
        TestedSystem system = system();
        boolean mayGrow = base.nodes() >= 3 && Explorable.of(system).takesMoreNodes();
        Stream<Integer> others =
                Stream.of(3, 5, 4, 1)
                        .filter(count ->
                                !fixed.contains(Part.NODES)
                                        && (count < base.nodes()
                                                || (mayGrow && count > base.nodes()))
                                        && count <= base.clients()
                                        && system.whyNotNodes(count).isEmpty());
        return Stream.concat(Stream.of(base.nodes()), others).toList();
    }

    /// The faults that mean something with this number of nodes.
    List<Fault> faults(int nodes) {
        return base.faults().stream().filter(fault -> nodes > 1 || !needsOthers(fault)).toList();
    }

    private static boolean needsOthers(Fault fault) {
        return fault.needs().contains(Control.CUT)
                || fault.needs().contains(Control.DELAY)
                || fault.variant().equals("minority");
    }

    <T> T either(Part part, T given, T drawn) {
        return fixed.contains(part) ? given : drawn;
    }
}
