package dev.ordeal.workloads.workload;

/// Gives the cases of a [ProbeRound] their keys. Each has been opened, and the load does not change it during the probe.
public interface ProbeKeys {
    /// Takes a key, which may have data if the run has only the keys of its load.
    String take();

    /// Takes a key that no operation has changed, if the run has one left.
    default String takeUnchanged() {
        return take();
    }
}
