package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What is wrong with a [MutantStore]: a mistake that is [written by hand][Mutant], or one of a generated family.
public sealed interface Flaw
        permits Mutant,
                Shortcut,
                Amnesia,
                Hang,
                Standstill,
                Fallback,
                HalfQuorum,
                LateCopy,
                RoleFlaw,
                SnapshotLoss {
    /// The listed mistake that the store makes; null if it makes one that no verdict claims to have tested.
    @Nullable Mistake mistake();

    /// The text of `--faults` with which it must be found.
    String faults();

    /// The workloads that must find it.
    List<String> workloads();

    /// The size of the cluster in which it makes its mistake; 0 if any size will do.
    default int nodes() {
        return 0;
    }

    /// Its name, without spaces. [#named] reads it.
    String name();

    static Flaw named(String name) {
        if (name.startsWith(Amnesia.PREFIX)) {
            return Amnesia.named(name);
        }
        if (name.startsWith(Standstill.PREFIX)) {
            return Standstill.named(name);
        }
        if (name.startsWith(Hang.PREFIX)) {
            return Hang.named(name);
        }
        if (name.startsWith(Fallback.PREFIX)) {
            return Fallback.named(name);
        }
        if (name.startsWith(HalfQuorum.PREFIX)) {
            return HalfQuorum.named(name);
        }
        if (name.startsWith(LateCopy.PREFIX)) {
            return LateCopy.named(name);
        }
        if (name.startsWith(SnapshotLoss.PREFIX)) {
            return SnapshotLoss.named(name);
        }
        if (RoleFlaw.isNamed(name)) {
            return RoleFlaw.valueOf(name);
        }
        return name.contains(",") ? Shortcut.named(name) : Mutant.valueOf(name);
    }
}
