package dev.ordeal.search;

import dev.ordeal.workloads.plan.Scenario;

/// The numbered plans of a [Search]. A source that is [Serializable] is sent to other machines, which then draw their own plans.
@FunctionalInterface
public interface PlanSource {
    /// The plan of a try. Several threads call this at once.
    Scenario plan(long index);

    /// How many plans can be drawn. A search asks again when it has the results of all of them, so a source may learn and then grow.
    default long size() {
        return Long.MAX_VALUE;
    }
}
