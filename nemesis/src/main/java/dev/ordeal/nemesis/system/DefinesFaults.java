package dev.ordeal.nemesis.system;

import java.util.List;

/// A system that has faults of its own, such as a failover. They are named in `--faults`, and a search draws them.
public interface DefinesFaults {

    /// Returns the faults that a system defines; empty if it lacks this facet.
    static List<FaultDefinition> of(TestedSystem system) {
        return system instanceof DefinesFaults defining ? defining.faults() : List.of();
    }

    /// The definitions, with distinct names. A plan stores only the name, so each instance of a system must return the same ones.
    List<FaultDefinition> faults();
}
