package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Availability;
import java.util.List;
import java.util.Optional;

/// The stores whose nodes are not all equal.
public final class StoreWithRoles {
    private StoreWithRoles() {}

    /// n4 and n5 are permanent learners, if the cluster has them.
    public static final class WithLearners extends PromisingStore {
        static final String NAME = "mutant-store-with-learners";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<NodeId> permanentLearners() {
            return List.of(new NodeId("n4"), new NodeId("n5"));
        }

        @Override
        public Optional<Availability> availability(int nodes) {
            return Optional.of(Availability.MAJORITY);
        }
    }

    /// n3 votes, but never stands for election.
    public static final class WithWitness extends PromisingStore {
        static final String NAME = "mutant-store-with-witness";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<NodeId> neverElected() {
            return List.of(new NodeId("n3"));
        }

        @Override
        public Optional<Availability> availability(int nodes) {
            return Optional.of(Availability.MAJORITY);
        }
    }
}
