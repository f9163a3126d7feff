package dev.ordeal.search.planning;

import dev.ordeal.search.application.ApplicationMeasurements;
import dev.ordeal.search.application.EpisodeResults;
import dev.ordeal.search.coverage.RoundResults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The measurements of a replicated system's try, with only the part that a test is about.
public final class TestMeasurements {
    public static final Measurements NONE = create(null, null, null, null);

    private TestMeasurements() {}

    public static Measurements withStartCost(@Nullable StartCost cost) {
        return create(cost, null, null, null);
    }

    /// Returns the measurements of a try in which these have counted.
    ///
    /// @param names faults such as `kill all`, of which a strike took effect and was observed
    public static Measurements withCounted(String... names) {
        return create(null, List.of(names), null, null);
    }

    public static Measurements withSurvey(SurveyFacts facts) {
        return create(null, null, facts, null);
    }

    public static Measurements withRounds(RoundResults rounds) {
        return create(null, null, null, rounds);
    }

    private static Measurements create(
            @Nullable StartCost cost,
            @Nullable List<String> counted,
            @Nullable SurveyFacts facts,
            @Nullable RoundResults rounds) {
        return new Measurements(
                1,
                1,
                1,
                List.of(),
                counted,
                List.of(),
                new StoreMeasurements(cost, null, facts, rounds),
                new ApplicationMeasurements(
                        List.of(), List.of(), null, null, EpisodeResults.NONE, null, List.of()));
    }
}
