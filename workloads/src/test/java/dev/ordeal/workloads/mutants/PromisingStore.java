package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.simulated.SimulatedClient;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RepeatedRequests;
import java.time.Duration;
import java.util.Optional;

/// The [MutantStore] with two more promises: its clients number their changes, and its members can change.
public class PromisingStore extends MutantStore implements Membership, RepeatedRequests {
    static final String NAME = "mutant-store-with-promises";

    /// The same store, which also promises to serve while a removed node keeps running.
    public static final class BesideRemovedNodes extends PromisingStore {
        static final String NAME = "mutant-store-beside-removed-nodes";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Optional<Availability> availability(int nodes) {
            return Optional.of(Availability.MAJORITY.besideRemovedNodes());
        }
    }

    record Numbered(Operation operation, OperationId id) {}

    static final class NumberingClient implements SimulatedClient {
        private final String session;
        private long changes;

        NumberingClient(long process) {
            this.session = "c" + process;
        }

        @Override
        public Optional<OperationId> identify(Operation operation) {
            return Optional.of(new OperationId(session, changes + 1))
                    .filter(id -> !operation.reads());
        }

        @Override
        public Object request(Operation operation) {
            return operation.reads()
                    ? operation
                    : new Numbered(operation, new OperationId(session, ++changes));
        }

        @Override
        public Optional<Object> again(Operation operation, OperationId first) {
            return Optional.of(new Numbered(operation, first));
        }

        @Override
        public Completion completion(Object request, Object response) {
            return (Completion) response;
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }

    @Override
    public boolean changesMembers() {
        return true;
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) {
        throw new UnsupportedOperationException("it runs only in sim");
    }

    @Override
    public boolean change(Placement by, Change change, Duration timeout) {
        throw new UnsupportedOperationException("it runs only in sim");
    }
}
