package dev.ordeal.search.guided;

import dev.ordeal.search.application.EpisodeResults;
import dev.ordeal.search.application.Measurements;
import dev.ordeal.search.application.StartCost;
import dev.ordeal.search.application.SurveyFacts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The measurements of a replicated system's try, with only the part that a test is about.
final class TestMeasurements {
    static final Measurements NONE = create(null, null, null);

    private TestMeasurements() {}

    static Measurements withStartCost(@Nullable StartCost cost) {
        return create(cost, null, null);
    }

    /// @param names faults such as `kill all`, of which a strike took effect and was observed
    static Measurements withCounted(String... names) {
        return create(null, List.of(names), null);
    }

    static Measurements withSurvey(SurveyFacts facts) {
        return create(null, null, facts);
    }

    private static Measurements create(
            @Nullable StartCost cost, @Nullable List<String> counted, @Nullable SurveyFacts facts) {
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
                facts);
    }
}
