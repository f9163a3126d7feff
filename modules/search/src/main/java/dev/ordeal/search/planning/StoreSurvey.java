package dev.ordeal.search.planning;

/// A try of a store that has no drawn faults, and measures something that the other tries depend on. A corpus stores it.
public record StoreSurvey(Topic topic, int nodes) {
    public enum Topic {
        /// How long a failover takes, and which events the system has. It is the first try.
        FAILOVER,
        /// Whether the cluster keeps its leader if idle threads wake late. It follows at once if such threads are expensive.
        IDLE_SLACK,
        /// Whether the system runs with another number of nodes.
        NODE_COUNT
    }

    /// A survey with its result, as a later search can take it over.
    public record Finished(StoreSurvey survey, Observation seen) {}
}
