package dev.ordeal.workloads.cli.terminal;

import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.stream.Stream;

public final class Clusters extends Choices {
    /// The kind of cluster that can inject the most.
    public static final String AUTO = "auto";

    Clusters() {
        super(() -> Stream.concat(Stream.of(AUTO), names(ClusterKind.values())).toList());
    }

    private static Stream<String> names(ClusterKind... kinds) {
        return Stream.of(kinds).map(ClusterKind::toString);
    }

    public static ClusterKind kind(String typed, ClusterKind... possible) {
        new Choices(() -> names(possible).toList()).require("cluster", typed);
        return ClusterKind.named(typed).orElseThrow();
    }
}
