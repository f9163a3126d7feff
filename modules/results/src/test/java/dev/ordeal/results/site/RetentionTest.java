package dev.ordeal.results.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.report.files.RunSummary;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RetentionTest {
    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-03-10T12:00Z");

    /// One run a day, the latest first.
    private static final List<Run> RUNS =
            List.of(
                    run("today", "2026-03-10T10:00Z", "valid"),
                    run("going-on", "2026-03-10T09:00Z", RunSummary.UNFINISHED),
                    run("violated", "2026-03-09T10:00Z", "violated"),
                    run("killed", "2026-03-08T10:00Z", RunSummary.UNFINISHED),
                    run("old", "2026-03-07T10:00Z", "valid"),
                    run("no-time", "", RunSummary.FAILED));

    private static Run run(String name, String startedAt, String verdict) {
        return new Run(
                name,
                new RunSummary(
                        startedAt, "", "", "", 3, List.of(), 1, null, verdict, "", List.of(),
                        List.of(), List.of(), Map.of(), null));
    }

    private static List<String> deleted(Retention retention, String... needed) {
        return retention
                .deleted(RUNS, Set.of(needed), Set.of("violated", "today"), NOW, run -> 10)
                .stream()
                .map(Run::name)
                .toList();
    }

    @Test
    void withoutLimitsEverythingIsKept() {
        assertThat(deleted(Retention.ALL)).isEmpty();
    }

    @Test
    void violationsAndRunsThatMayGoOnAreKept() {
        Retention none = new Retention(0, Retention.ALL.age(), Long.MAX_VALUE, false);
        assertThat(deleted(none)).containsExactly("today", "killed", "old", "no-time");
        assertThat(deleted(none, "old")).containsExactly("today", "killed", "no-time");
        Retention all = new Retention(0, none.age(), none.bytes(), true);
        assertThat(deleted(all)).containsExactly("today", "violated", "killed", "old", "no-time");
    }

    @Test
    void theLatestFitIntoTheSize() {
        assertThat(deleted(new Retention(99, Retention.ALL.age(), 40, false)))
                .containsExactly("old", "no-time");
    }

    @Test
    void perBugDeletesTheOtherViolatedRunsAndCountsTheKeptOnesFirst() {
        assertThat(deleted(new Retention(99, Retention.ALL.age(), Long.MAX_VALUE, false, 3)))
                .containsExactly("violated");
        assertThat(deleted(new Retention(99, Retention.ALL.age(), 30, false, 3), "violated", "old"))
                .containsExactly("today", "killed", "no-time");
    }

    @Test
    void perBugSparesAViolationThatNoNightFound() {
        Retention none = new Retention(0, Duration.ZERO, 0, false, 3);
        assertThat(none.deleted(RUNS, Set.of(), Set.of(), NOW, run -> 10))
                .extracting(Run::name)
                .contains("old")
                .doesNotContain("violated");
    }

    @Test
    void oldRunsGo() {
        assertThat(deleted(new Retention(99, Duration.ofDays(2), Long.MAX_VALUE, false)))
                .containsExactly("killed", "old");
    }
}
