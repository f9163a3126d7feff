package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredCommandsTest {
    @TempDir Path results;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    ../ordeal replay ../old/plans/0a1b-2.json             | ./ordeal replay DIR/plans/0a1b-2.json
                    ordeal replay 'my plans/plans/0a1b.json' -Dbug=true   | ./ordeal replay DIR/plans/0a1b.json -Dbug=true
                    ordeal replay r/nights/2026-03-01-2/unshrunk-0a.json  | ./ordeal replay DIR/nights/2026-03-01-2/unshrunk-0a.json
                    ordeal retest suites/plans/ack.json                   | ./ordeal retest suites/plans/ack.json
                    '../a b/ordeal' run set --system ../store/a.yaml      | ./ordeal run set --system DIR/store/a.yaml
                    ordeal run set --allow 'it'\\''s  fine' --seed 3       | ./ordeal run set --allow 'it'\\''s  fine' --seed 3
                    ordeal run set --system other/a.yaml                  | ./ordeal run set --system other/a.yaml
                    ordeal run set --system a.yaml                        | ./ordeal run set --system a.yaml
                    """)
    void aStoredCommandGetsThePathsOfTonight(String stored, String expected) throws IOException {
        Sightings bug =
                Sightings.once(
                        new Signature("", "nodes", "crash", "", List.of()),
                        "seeds",
                        "n1 crashed",
                        new Sightings.Sight("2026-03-01", "r"),
                        stored,
                        List.of(),
                        List.of());
        new Signatures("2026-03-01", List.of(bug)).write(results);
        Map<String, List<String>> options =
                Map.of("system", List.of(createDescription("store"), createDescription("shop")));
        Campaign campaign = new Campaign("seeds", Campaign.Kind.RUN, 1, 1, List.of("set"), options);

        Progress begun =
                new StoredCommands(List.of(campaign), results)
                        .relocate(
                                new Nights(results)
                                        .begin("suite", "", "r", LocalDate.of(2026, 3, 2)));

        assertThat(begun.before().all().getFirst().smallest().command())
                .isEqualTo(expected.replace("DIR", results.toString()));
    }

    private String createDescription(String directory) throws IOException {
        return Files.createFile(Files.createDirectory(results.resolve(directory)).resolve("a.yaml"))
                .toString();
    }
}
