package dev.ordeal.search.store;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The groups of tries among which the search of a store [shares its work][WorkShares].
enum TryGroup {
    /// Surveys and trials of sizes. They come when they are needed, and so do the probed tries.
    SURVEYS(0, 1),
    PROBES(0, 4),
    DRAWN(10, 1),
    REACTIVE(38, 3),
    FOLLOW_UPS(18, 2),
    FIRST_PASS(30, 3),
    MEMBERS(4, 2),
    /// These come when [they are due][dev.ordeal.search.planning.PreemptionTries#isDue].
    PREEMPTIONS(0, 2);

    /// The system property with which a measurement leaves groups out, such as `first-pass,probes`. It is not for users.
    static final String LEFT_OUT_PROPERTY = "ordeal.search.without";

    /// Its share of the work, if all groups are possible.
    final int percent;

    /// What one of its tries costs compared to the others, until the first has been measured.
    final int assumedCost;

    TryGroup(int percent, int assumedCost) {
        this.percent = percent;
        this.assumedCost = assumedCost;
    }

    static TryGroup of(TryKind kind) {
        return switch (kind) {
            case TryKind.Survey _, TryKind.SizeTrial _, TryKind.Unknown _ -> SURVEYS;
            case TryKind.Probed _ -> PROBES;
            case TryKind.Drawn _, TryKind.Variant _ -> DRAWN;
            case TryKind.Reactive _ -> REACTIVE;
            case TryKind.FollowUp _ -> FOLLOW_UPS;
            case TryKind.Experiments _ -> FIRST_PASS;
            case TryKind.Members _ -> MEMBERS;
            case TryKind.Preempting _ -> PREEMPTIONS;
        };
    }

    /// Parses the value of [#LEFT_OUT_PROPERTY].
    static List<TryGroup> parse(String names) {
        return Stream.of(names.split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .toList();
    }
}
