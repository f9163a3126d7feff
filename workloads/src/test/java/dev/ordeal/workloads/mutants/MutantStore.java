package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.Setting;
import dev.ordeal.nemesis.simulated.SimulatedClient;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A small correct store for all built-in workloads, which runs in `sim`, and its [mutants][Flaw]. This class does not tell its
/// leader; [WithLeader] does.
public class MutantStore implements SimulatedSystem, TestedSystem {
    /// The variant of runs that plant none, as those of the command line, which knows only the bugs of our own service.
    private static final AtomicReference<@Nullable Variant> UNPLANTED = new AtomicReference<>();

    /// Lets all runs that plant no variant have this one; null: they are refused.
    public static void setUnplanted(@Nullable Variant variant) {
        UNPLANTED.set(variant);
    }

    /// What a run plants in place of a bug.
    ///
    /// @param timeoutNanos of the clients, from which a [Shortcut] computes its delay
    public record Variant(
            Flaw flaw, long electionNanos, boolean followersRefuse, long timeoutNanos) {
        public static final long USUAL_ELECTION_NANOS = 150_000_000L;

        public String toBug() {
            return "%s/%s/%s/%s"
                    .formatted(flaw.name(), electionNanos, followersRefuse, timeoutNanos);
        }

        static Variant ofBug(String bug) {
            String[] words = bug.split("/", -1);
            return new Variant(
                    Flaw.named(words[0]),
                    Long.parseLong(words[1]),
                    Boolean.parseBoolean(words[2]),
                    Long.parseLong(words[3]));
        }
    }

    /// The same store, which tells its leader and declares that it elects.
    public static final class WithLeader extends MutantStore implements Leadership {
        @Override
        public String name() {
            return "mutant-store-with-leader";
        }

        @Override
        public Failover failover() {
            return Failover.AUTOMATIC;
        }

        @Override
        public NodeStatus status(Placement node, Duration timeout) {
            throw new UnsupportedOperationException("it runs only in sim");
        }
    }

    /// The same store, which also promises to serve under partial partitions. It does not tell its leader.
    public static class Resilient extends MutantStore {
        static final String NAME = "resilient-mutant-store";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Failover failover() {
            return Failover.AUTOMATIC;
        }

        @Override
        public Optional<Availability> availability(int nodes) {
            return Optional.of(Availability.MAJORITY.underPartialPartitions());
        }
    }

    public static final class ResilientWithLeader extends Resilient implements Leadership {
        @Override
        public String name() {
            return NAME + "-with-leader";
        }

        @Override
        public NodeStatus status(Placement node, Duration timeout) {
            throw new UnsupportedOperationException("it runs only in sim");
        }
    }

    /// The same store, in which only n1 ever leads. It tells its leader, but not that it has no failover.
    public static final class FixedPrimary extends MutantStore implements Leadership {
        static final String NAME = "mutant-store-with-fixed-primary";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        boolean mayLead(NodeId node) {
            return node.name().equals("n1");
        }

        @Override
        public NodeStatus status(Placement node, Duration timeout) {
            throw new UnsupportedOperationException("it runs only in sim");
        }
    }

    boolean mayLead(NodeId node) {
        return NodeRoles.of(this, List.of(node)).mayLead(node);
    }

    @Override
    public String name() {
        return "mutant-store";
    }

    @Override
    public Claims claims() {
        return Claims.linearizable(
                        Workload.all().stream().map(Workload::name).toArray(String[]::new))
                .and("list-append", "strict-serializable")
                .and("rw-register", "strict-serializable")
                .withLockExpiry(LockExpiry.lease(Duration.ofNanos(StoreData.LEASE_NANOS)));
    }

    @Override
    public Tuning tuning() {
        return new Tuning.None();
    }

    @Override
    public Deployment deploy(Setting setting, Tuning tuning, Optional<String> bug) {
        return new Nodes(
                bug.map(Variant::ofBug).orElseGet(() -> Objects.requireNonNull(UNPLANTED.get())),
                this::mayLead,
                node -> NodeRoles.of(this, List.of(node)).votes(node),
                new HashMap<>());
    }

    private record Nodes(
            Variant variant,
            Predicate<NodeId> mayLead,
            Predicate<NodeId> votes,
            Map<NodeId, List<Object>> journals)
            implements Deployment, SimulatedClient {
        @Override
        public SimulatedNode start(Host host) throws IOException {
            return new RaftNode(
                    host,
                    variant,
                    mayLead.test(host.id()),
                    votes,
                    journals.computeIfAbsent(host.id(), first -> new ArrayList<>()));
        }

        @Override
        public SimulatedClient client(long process) {
            return variant.flaw() instanceof Amnesia
                    ? new PromisingStore.NumberingClient(process)
                    : this;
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
            return why == NoResponse.DOWN
                    ? new Completion.Failed(node + " is down")
                    : new Completion.Unknown("no answer from " + node);
        }
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(CLIENT, 8000), new Port(PEER, 9000));
    }

    @Override
    public Launch launch(Placement placement) {
        throw new UnsupportedOperationException("it runs only in sim");
    }

    @Override
    public Client open(Placement placement, long process) {
        throw new UnsupportedOperationException("it runs only in sim");
    }
}
