package dev.ordeal.search;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/// The runs in virtual time that the tests of the search plan. None of them is started.
public final class Specs {
    private Specs() {}

    public static RunSpec ofRegisters(String system, int nodes) {
        return of(system, nodes).spec();
    }

    /// Returns a search space with this run's number of nodes, and every fault that its system tolerates.
    public static Space toSearchSpace(RunSpec spec) {
        return new Space(
                spec.with(Tolerance.faults(spec)),
                RunRules.DEFAULT,
                Set.of(Space.Part.NODES),
                /* pace= */ null,
                /* disk= */ null,
                /* around= */ null);
    }

    public static RunSpec ofOperations(Path description, int nodes) {
        return of(description.toString(), nodes)
                .workload(new DescribedWorkload(OwnLoad.OPERATIONS, null, 1))
                .time(Duration.ofSeconds(5))
                .spec();
    }

    /// Describes an application with a database and an API, and returns its search space.
    public static Space describeShop(Path directory, String tolerates, Set<Space.Part> fixed)
            throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("ordeal.yaml"),
                        """
                        name: app
                        services:
                          db: {start: [sleep, "1"], count: 3, ports: [5000]}
                          api: {start: [sleep, "1"], count: 2, ports: {client: 8000}}
                        operations:
                          buy: {http: "POST /{key}/{value}"}
                          close: {http: "POST /{key}", at: end}
                        tolerates: %s
                        """
                                .formatted(tolerates));
        RunSpec calm = ofOperations(file, 5);
        return new Space(
                calm.with(Space.defaultFaults(calm)), RunRules.DEFAULT, fixed, null, null, null);
    }

    private static TestSpec of(String system, int nodes) {
        return new TestSpec(system, RunSpec.ClusterKind.VIRTUAL)
                .nodes(nodes)
                .clients(10)
                .rate(40)
                .keys(2);
    }

    /// Describes a store with one node, with further lines, and returns that file.
    public static Path describeStore(Path directory, String... lines) throws IOException {
        Files.writeString(directory.resolve("store.py"), "pass");
        return Files.writeString(
                directory.resolve("ordeal.yaml"),
                """
                name: store
                nodes: 1
                ports: {client: 8000}
                inherit: none
                start: [python3, store.py]
                client: [python3, store.py]
                claims: {register: linearizable}
                """
                        + String.join("\n", lines));
    }
}
