package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.night.Progress;
import dev.ordeal.results.site.Retention;
import dev.ordeal.workloads.execute.Cancellation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredPlansTest {
    @TempDir Path results;

    @Test
    void filesAfterTheDeadlineAreSkippedBeginningWhereTheLastNightStopped() throws Exception {
        List<String> files = new ArrayList<>();
        for (String name : List.of("a.json", "b.json", "c.json")) {
            files.add(Files.createFile(results.resolve(name)).toString());
        }
        PrintWriter out = new PrintWriter(new StringWriter());
        Cancellation over = new Cancellation();
        over.cancel();
        Progress begun = new Nights(results).begin("suite", "", "", LocalDate.of(2026, 3, 1));
        Violations violations = new Violations(begun, Set.of(), results, out);
        Ledger ledger = new Ledger(begun, violations, results, over, progress -> {});
        Turn turn =
                new Turn(
                        new Campaign("kept", Campaign.Kind.PLANS, 1, 9, files, Map.of()),
                        ledger,
                        new SeedOrder(List.of(), 1, false),
                        new Share(0, 0),
                        over);

        Suite suite =
                new Suite("suite", Duration.ZERO, true, 1, 10, Retention.ALL, Map.of(), List.of());
        NightTriage triage = new NightTriage(violations, suite, results, out);
        new StoredPlans(violations, triage, results, out).search(turn, files.subList(1, 3));

        assertThat(turn.counts().runs()).isZero();
        assertThat(turn.counts().tested().skipped())
                .containsExactly(files.get(1), files.get(2), files.get(0));
    }
}
