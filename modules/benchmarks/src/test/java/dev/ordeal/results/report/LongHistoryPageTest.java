package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.benchmarks.checker.SimulatedRegister;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the page of a history that is as long as those of the benchmarks.
@Tag("nightly")
final class LongHistoryPageTest {
    @Test
    void aMillionOperationsMakeAPageBelowFiveMegabytesThatHoldsTheStatesAroundTheViolation()
            throws IOException {
        History history = new SimulatedRegister(1_000_000, 20, 1, 0, 100, true, 1).history();
        Page page = Page.judged(history, "linearizable cas-register");
        assertThat(page.judgement().verdict()).isInstanceOf(Verdict.Violated.class);
        assertThat(page.html().length()).isLessThan(5_000_000);
        JsonNode evidence = page.data().path("findings").path(0).path("evidence").path(0);
        assertThat(evidence.at("/order/steps").size())
                .isEqualTo(evidence.path("operations").size() - 1);
        assertThat(evidence.at("/order/reasons/0").asText())
                .contains("cannot be next: the state is");
        Map<Integer, Integer> places = new HashMap<>();
        JsonNode columns = page.data().path("operations");
        List<Integer> indexes = page.listOperations();
        for (int i = 0; i < indexes.size(); i++) {
            places.put(indexes.get(i), columns.path("place").path(i).asInt());
        }
        for (JsonNode operation : evidence.path("operations")) {
            assertThat(places).containsKey(operation.asInt());
        }
        assertThat(places.values().stream().filter(place -> place > 0).count())
                .isGreaterThan(1_000);
    }
}
