package dev.ordeal.search.guided;

import dev.ordeal.search.application.EpisodeResults;
import dev.ordeal.search.application.Measurements;
import dev.ordeal.search.application.StartCost;
import dev.ordeal.search.application.SurveyFacts;
import dev.ordeal.search.coverage.RoundResults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The measurements of a replicated system's try, with only the part that a test is about.
final class TestMeasurements {
    static final Measurements NONE = create(null, null, null, null);

    private TestMeasurements() {}

    static Measurements withStartCost(@Nullable StartCost cost) {
        return create(cost, null, null, null);
    }

    /// @param names faults such as `kill all`, of which a strike took effect and was observed
    static Measurements withCounted(String... names) {
        return create(null, List.of(names), null, null);
    }

    static Measurements withSurvey(SurveyFacts facts) {
        return create(null, null, facts, null);
    }

    static Measurements withRounds(RoundResults rounds) {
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
                List.of(),
                List.of(),
                null,
                cost,
                null,
                EpisodeResults.NONE,
                null,
                counted,
                List.of(),
                List.of(),
                null,
                facts,
                rounds);
    }
}
