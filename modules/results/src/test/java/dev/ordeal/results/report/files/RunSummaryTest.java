package dev.ordeal.results.report.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.SampleRun;
import dev.ordeal.results.report.TinyRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Of a system whose nodes say who leads, and record nothing.
final class RunSummaryTest {
    private static final long MS = 1_000_000;

    @TempDir private Path folder;

    private static String event(long atMillis, String f, String value) {
        return "{\"time\":%s,\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"%s\",\"value\":%s}\n"
                .formatted(atMillis * MS, f, value);
    }

    private static String seen(long atMillis, String leader) {
        return event(atMillis, "leader", "{\"leader\":%s,\"term\":1}".formatted(leader));
    }

    /// The load lasts from 0 to 2 s.
    private @Nullable Long leaderless(String... leaders) {
        String lines =
                event(0, "phase", "{\"phase\":\"load\"}")
                        + String.join("", leaders)
                        + event(2_000, "phase", "{\"phase\":\"end\"}");
        RunFacts facts = SampleRun.facts(SampleRun.Shape.small());
        var run =
                new ReportedRun(
                        facts, TinyRun.history(folder, lines), List.of(), TinyRun.judgement());
        return Objects.requireNonNull(RunSummary.of(facts, run).figures()).leaderlessNanos();
    }

    @Test
    void theTimeWithoutALeaderIsWhenNobodySaidThatHeLeads() {
        assertThat(leaderless(seen(0, "null"), seen(1, "\"n1\""))).isEqualTo(MS);
        assertThat(
                        leaderless(
                                seen(0, "null"),
                                seen(100, "\"n1\""),
                                seen(600, "null"),
                                seen(900, "\"n2\""),
                                seen(1_500, "null")))
                .isEqualTo((100 + 300 + 500) * MS);
    }

    /// They say only who led, and not when nobody did.
    @Test
    void olderRecordsDoNotHaveIt() {
        assertThat(leaderless(seen(0, "\"n1\""))).isNull();
        assertThat(leaderless()).isNull();
    }
}
