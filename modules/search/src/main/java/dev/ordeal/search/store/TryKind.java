package dev.ordeal.search.store;

import dev.ordeal.search.planning.StoreSurvey;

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

    /// It runs experiments of the [FirstPass].
    record Experiments() implements TryKind {}

    /// It keeps a node away until that needs a snapshot: see [CatchUpPlanner].
    record CatchUp() implements TryKind {}

    /// It takes nodes away until the others serve: see [MajorityTries].
    record Majority() implements TryKind {}

    /// It has drawn faults: see [DrawnTries].
    record Drawn() implements TryKind {}
}
