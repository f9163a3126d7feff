package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.List;
import java.util.stream.Stream;

/// The words for kinds of clusters.
public final class Clusters extends Choices {
    /// The kind of cluster that can inject the most.
    public static final String AUTO = "auto";

    /// All nodes in one JVM, also where they could be processes.
    public static final String ONE_JVM = "one-jvm";

    /// A JVM for each node where the machine can simulate processes, and otherwise [#ONE_JVM].
    private static final String JVM = "jvm";

    Clusters() {
        super(() ->
                Stream.concat(Stream.of(AUTO, ClusterKind.SIMULATION), names(ClusterKind.values()))
                        .toList());
    }

    private static Stream<String> names(ClusterKind... kinds) {
        return Stream.of(kinds)
                .flatMap(kind ->
                        kind == ClusterKind.ONE_JVM
                                ? Stream.of(ONE_JVM, JVM)
                                : Stream.of(kind.word()));
    }

    /// The kind that a word means on this machine. For `jvm`, nodes are real processes where they can be: one JVM only imitates them.
    public static ClusterKind kind(String typed, ClusterKind... possible) {
        if (ClusterKind.named(typed).filter(List.of(possible)::contains).isEmpty()) {
            new Choices(() -> names(possible).toList()).require("cluster", typed);
        }
        if (typed.equals(ONE_JVM)) {
            return ClusterKind.ONE_JVM;
        }
        ClusterKind kind = ClusterKind.named(typed).orElseThrow();
        boolean asProcesses = kind == ClusterKind.ONE_JVM && LinuxCluster.whyNot().isEmpty();
        return asProcesses ? ClusterKind.JVMS : kind;
    }
}
