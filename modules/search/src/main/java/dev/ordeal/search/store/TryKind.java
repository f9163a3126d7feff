package dev.ordeal.search.store;

import dev.ordeal.search.planning.StoreSurvey;
import java.util.List;

/// What a try of a store does. [StorePlanner] decides that once, when the try's generation begins.
public sealed interface TryKind {
    /// It measures something that the other tries depend on.
    record Survey(StoreSurvey survey) implements TryKind {}

    /// It tests whether the store takes a size of data.
    record SizeTrial(StateSizes.Trial trial) implements TryKind {}

    /// It is an ordinary run with probes: see [ProbedTries].
    record Probed() implements TryKind {}

    /// It repeats or varies the plan of `--around`.
    record Variant() implements TryKind {}

    /// It has one round of drawn faults: see [DrawnTries].
    ///
    /// @param number counts the tries of this kind from 0
    record Drawn(int number) implements TryKind {}

    /// It has several rounds of dense faults, and strikes at rare events in each: see [RoundPlanner].
    record Reactive(int nodes) implements TryKind {}

    /// It repeats an earlier try up to a rare event, and goes on differently.
    record FollowUp() implements TryKind {}

    /// It runs these experiments and surveys of the [FirstPass].
    record Experiments(List<PassTask> tasks) implements TryKind {}

    /// It tests transfers of leadership, and a smaller set of voters: see [MemberTries].
    record Members() implements TryKind {}

    /// It preempts threads: see [dev.ordeal.search.planning.PreemptionTries].
    ///
    /// @param number how many such tries came before it
    record Preempting(int number) implements TryKind {}

    /// An earlier release has run it, with a plan that is not known any more.
    record Unknown() implements TryKind {}
}
