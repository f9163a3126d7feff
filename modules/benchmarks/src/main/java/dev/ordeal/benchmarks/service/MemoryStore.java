package dev.ordeal.benchmarks.service;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.Setting;
import dev.ordeal.nemesis.simulated.SimulatedClient;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A fast simulated store for every built-in workload. Its nodes share one state, so it is correct unless a [DataLoss] is planted.
/// It does not answer 5 % of the requests, and half of those take effect.
public final class MemoryStore implements SimulatedSystem {
    public static final String NAME = "memory-store";
    private static final int UNANSWERED_PERCENT = 5;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Tuning tuning() {
        return new Tuning.None();
    }

    @Override
    public Optional<String> level(String workload) {
        return Optional.of("strict-serializable")
                .filter(level -> Set.of("list-append", "rw-register").contains(workload));
    }

    @Override
    public LockExpiry lockExpiry() {
        return LockExpiry.lease(Duration.ofNanos(KeyStates.Lock.LEASE_NANOS));
    }

    @Override
    public Deployment deploy(Setting setting, Tuning tuning, Optional<String> bug) {
        return new Nodes(
                setting,
                new DataLoss(bug.orElse(DataLoss.Kind.NONE.at(Duration.ZERO)), new KeyStates()));
    }

    private record Nodes(Setting setting, DataLoss data) implements Deployment, SimulatedClient {
        @Override
        public SimulatedNode start(Host host) {
            return new Node(host.id(), host.random(), setting, data);
        }

        @Override
        public SimulatedClient client(long process) {
            return this;
        }

        @Override
        public Object request(Operation operation) {
            return operation;
        }

        @Override
        public Completion completion(Object request, Object response) {
            return (Completion) response;
        }

        @Override
        public Completion none(NoResponse why, NodeId node) {
            return new Completion.Unknown("no answer");
        }
    }

    private record Node(NodeId id, RandomGenerator random, Setting setting, DataLoss data)
            implements SimulatedNode {
        @Override
        public void request(Object request, Consumer<Object> onResponse) {
            Operation operation = (Operation) request;
            if (random.nextInt(100) >= UNANSWERED_PERCENT) {
                onResponse.accept(data.apply(operation, setting.time().nanos(), true));
            } else if (random.nextBoolean()) {
                data.apply(operation, setting.time().nanos(), false);
            } else {
                data.noteDropped(operation);
            }
        }

        @Override
        public void receive(NodeId from, Object message, Consumer<Object> reply) {}

        @Override
        public int quietTicks() {
            return 1_000;
        }

        @Override
        public boolean awaitsSync() {
            return false;
        }

        @Override
        public void settle() {}

        @Override
        public NodeStatus status() {
            NodeId leader = setting.nodes().getFirst();
            return new NodeStatus(
                    id,
                    1,
                    id.equals(leader) ? "leader" : "follower",
                    1,
                    Optional.of(leader),
                    0,
                    0,
                    0,
                    "",
                    new TreeSet<>(),
                    new TreeSet<>(),
                    false);
        }

        @Override
        public void close() {}
    }

    /// A run at the default load.
    public static Scenario scenario(Workload workload, Duration time, long seed) {
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(NAME, RunSpec.ClusterKind.SIM, 5),
                        new LoadSpec(
                                workload,
                                time,
                                RunDefaults.CLIENTS,
                                RunDefaults.RATE,
                                RunDefaults.KEYS,
                                Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS)),
                        List.of(),
                        seed);
        return Scenario.of(spec, Simulation.calm(spec)).ignoring(RunSpec.FROM_NODES);
    }
}
