package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.site.Retention;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShareTest {
    private static final List<Campaign> CAMPAIGNS =
            List.of(campaign("first", 1), campaign("second", 1), campaign("last", 3));
    private static final Suite SUITE =
            new Suite(
                    "", Duration.ofSeconds(500), false, 1, 10, Retention.ALL, Map.of(), CAMPAIGNS);

    private static Campaign campaign(String name, int weight) {
        return new Campaign(name, Campaign.Kind.RUN, weight, 1, List.of(), Map.of());
    }

    @ParameterizedTest
    @CsvSource({"100, 100, 150", "20, 120, 230", "130, 100, 120", "900, 100, 100"})
    void savedTimeIsSharedAndAnOverrunUsesOnlyTheReserve(
            double spent, double seconds, double limit) {
        assertThat(Share.of(CAMPAIGNS.get(1), SUITE, Map.of("first", spent)))
                .isEqualTo(new Share(seconds, limit));
    }

    @Test
    void campaignsThatAllReachTheirLimitsEndWithinTheReserve() {
        Map<String, Double> spent = new HashMap<>();
        CAMPAIGNS.forEach(campaign ->
                spent.put(campaign.name(), Share.of(campaign, SUITE, spent).limitSeconds()));

        assertThat(spent).isEqualTo(Map.of("first", 150.0, "second", 100.0, "last", 300.0));
    }
}
