package dev.ordeal.results.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.report.files.RunSummary;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// [SitePageIT] asks the search box of the index the same questions.
final class RunQueryTest {
    /// @param seeds of the runs that it finds
    record Search(String query, String seeds) {}

    static final List<RunSummary> RUNS =
            List.of(
                    summarize(
                            "2027-01-09T08:15:00Z",
                            17,
                            3,
                            List.of("kill", "partition"),
                            "violated",
                            "stale read of k1: its write had failed"),
                    summarize(
                            "2027-01-10T03:17:00Z",
                            170,
                            5,
                            List.of("kill"),
                            "failed",
                            "n3 (of k10) has an invalid header"),
                    summarize(
                            "2027-02-01T17:03:00Z",
                            -17,
                            1,
                            List.of(),
                            "valid",
                            "every check holds"));

    static final List<Search> SEARCHES =
            List.of(
                    new Search("kill, partition", "17"),
                    new Search("--faults partition,kill --cluster=one-jvm", "17"),
                    new Search("no faults", "-17"),
                    new Search("2027-01-09", "17"),
                    new Search("2027-01-0", "17"),
                    new Search("2027-01-10 03:17", "170"),
                    new Search("3 nodes", "17"),
                    new Search("--nodes 1", "-17"),
                    new Search("seed 17", "17"),
                    new Search("--seed 17", "17"),
                    new Search("--seed=-17", "-17"),
                    new Search("VIOL", "17"),
                    new Search("valid", "-17"),
                    new Search("failed", "170"),
                    new Search("had failed", "17"),
                    new Search("k1", "17"),
                    new Search("(of k10)", "170"),
                    new Search("etcd ki", "17 170"),
                    new Search("docker", ""));

    @ParameterizedTest
    @FieldSource("SEARCHES")
    void findsWhatTheIndexShows(Search search) {
        RunQuery query = new RunQuery(search.query);
        String seeds =
                RUNS.stream()
                        .filter(summary -> query.matches(new Run("run", summary)))
                        .map(summary -> Long.toString(summary.seed()))
                        .collect(Collectors.joining(" "));
        assertThat(seeds).isEqualTo(search.seeds);
    }

    private static RunSummary summarize(
            String startedAt,
            long seed,
            int nodes,
            List<String> faults,
            String verdict,
            String sentence) {
        return new RunSummary(
                startedAt,
                "etcd",
                "register",
                "jvm",
                nodes,
                faults,
                seed,
                null,
                verdict,
                sentence,
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                null);
    }
}
