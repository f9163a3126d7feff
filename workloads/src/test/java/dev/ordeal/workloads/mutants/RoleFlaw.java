package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A mutant that gets the role of a node wrong. No verdict claims to have tested these mistakes.
enum RoleFlaw implements Flaw {
    /// A node that was removed and added again stands for no election until it is restarted.
    READDED_NEVER_STANDS,

    /// The leader takes the acknowledgement of a learner for that of a voter.
    LEARNER_ACKNOWLEDGES;

    static boolean isNamed(String name) {
        return Stream.of(values()).anyMatch(flaw -> flaw.name().equals(name));
    }

    @Override
    public @Nullable Mistake mistake() {
        return null;
    }

    @Override
    public String faults() {
        return this == READDED_NEVER_STANDS ? "membership:remove-one" : "partition";
    }

    @Override
    public List<String> workloads() {
        return List.of("register");
    }
}
