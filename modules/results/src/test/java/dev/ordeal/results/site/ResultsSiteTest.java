package dev.ordeal.results.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.files.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResultsSiteTest {
    @TempDir Path results;

    private List<Run> update(String... changed) {
        return new ResultsSite(results).refresh(Set.of(changed));
    }

    private static String name(RunDirectory run) {
        return run.path().getFileName().toString();
    }

    @Test
    void theLatestRunIsFirst() throws IOException {
        RunDirectory first = SampleRuns.write(results, 1);
        RunDirectory second = SampleRuns.write(results, 2);
        assertThat(update()).extracting(Run::name).containsExactly(name(second), name(first));
        assertThat(results.resolve("index.html")).content().contains(name(first), name(second));
    }

    /// Browsers round numbers above 2^53.
    @Test
    void aSeedKeepsAllItsDigits() throws IOException {
        RunSummary summary = RunSummary.read(SampleRuns.write(results, 1));
        SampleRuns.write(
                results,
                2,
                new RunSummary(
                        summary.startedAt(),
                        summary.system(),
                        summary.workload(),
                        summary.cluster(),
                        summary.nodes(),
                        summary.faults(),
                        Long.MIN_VALUE + 1,
                        null,
                        summary.verdict(),
                        summary.sentence(),
                        summary.violated(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        summary.figures()));
        assertThat(update().getFirst().summary().seed()).isEqualTo(Long.MIN_VALUE + 1);
        assertThat(update().getFirst().summary().seed()).isEqualTo(Long.MIN_VALUE + 1);
        assertThat(results.resolve("index.html")).content().contains("\"-9223372036854775807\"");
    }

    @Test
    void oneMoreRunReadsNoOther() throws IOException {
        RunDirectory first = SampleRuns.write(results, 1);
        List<Run> before = update();
        Files.delete(first.summary());
        SampleRuns.write(results, 2);
        assertThat(update()).hasSize(2).contains(before.getFirst());
        assertThat(update(name(first)).getLast().summary().verdict())
                .isEqualTo(RunSummary.UNFINISHED);
    }

    @Test
    void theSiteIsWrittenAgainOnlyAfterAChange() throws IOException {
        RunDirectory run = SampleRuns.write(results, 1);
        Files.writeString(run.report(), "");
        Files.setLastModifiedTime(run.path(), FileTime.fromMillis(0));
        Path page = results.resolve("index.html");
        List<Run> runs = update();
        String written = Files.readString(page);
        assertThat(update()).isEqualTo(runs);
        // A page that was written again would differ, because it shows the time of writing.
        assertThat(page).hasContent(written).content().contains(name(run) + "/report.html");

        Files.delete(run.report());
        update();
        assertThat(page).content().doesNotContain(name(run) + "/report.html");

        Files.delete(page);
        update();
        assertThat(page).exists();
    }

    @Test
    void aRunThatHadNotEndedIsReadAgain() throws IOException {
        RunDirectory run = SampleRuns.write(results, 1);
        String summary = Files.readString(run.summary());
        Files.delete(run.summary());
        assertThat(update().getFirst().summary().verdict()).isEqualTo(RunSummary.UNFINISHED);
        RecordDigests.failed(run, "no node started");
        QuotedSecrets.complete(run);
        assertThat(update().getFirst().summary())
                .returns(RunSummary.FAILED, RunSummary::verdict)
                .returns("failed: no node started", RunSummary::sentence);
        Files.writeString(run.summary(), summary);
        assertThat(update(name(run)).getFirst().summary().figures()).isNotNull();
    }

    /// Release 0.7.0 masked such a message only in the index.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Fa1Lx7Qw3zKp | failed: refused *** at the vault | failed: refused *** at the vault
                    Fa2Mx8Rw4zLq | failed: refused ***…             | failed: refused ***…
                    Fa3Nx9Sw5zMr | failed: another run              | the run failed: its record.json has the reason, which may quote a secret
                    """)
    void theFailureOfARunWithoutAListStaysMasked(String secret, String indexed, String shown)
            throws IOException {
        RunDirectory run = SampleRuns.write(results, 1);
        String message = "refused " + secret + " at the vault";
        Run unmasked = new Run(name(run), RunSummary.read(run).failed("failed: " + message));
        Files.delete(run.summary());
        RecordDigests.failed(run, message);
        Files.writeString(
                results.resolve("runs.jsonl"), StoredJson.JSON.writeValueAsString(unmasked));
        Files.writeString(
                results.resolve("index.html"),
                "<!doctype html>\n<!-- Ordeal: all runs --><script type=\"application/json\" id=\"data\">[\"%s\"]</script>"
                        .formatted(indexed));

        assertThat(update().getFirst().summary().sentence()).isEqualTo(shown);
        assertThat(update(name(run)).getFirst().summary().sentence()).isEqualTo(shown);
        assertThat(results.resolve("index.html")).content().doesNotContain(secret);
        assertThat(results.resolve("runs.jsonl")).content().doesNotContain(secret);
    }

    @Test
    void anOldRecordHasTheVerdictOfItsOtherFiles() throws IOException {
        RunDirectory run = SampleRuns.write(results, 1);
        Files.delete(run.summary());
        Files.writeString(
                run.verdict(),
                """
                {"verdict": "violated", "sentence": "a \\"stale\\" read", "findings": [{"verdict": "valid"}]}\
                """);
        assertThat(update().getFirst().summary())
                .returns("violated", RunSummary::verdict)
                .returns("a \"stale\" read", RunSummary::sentence);
    }

    @Test
    void aDamagedListIsRepairedFromTheRuns() throws IOException {
        RunDirectory deleted = SampleRuns.write(results, 1);
        SampleRuns.write(results, 2);
        SampleRuns.write(results, 3);
        List<Run> before = update();
        Path list = results.resolve("runs.jsonl");
        String text = Files.readString(list);
        Files.writeString(list, "null\n{}\n\u0000" + text.substring(text.length() / 2));
        Folders.delete(deleted.path());
        assertThat(update()).isEqualTo(before.subList(0, 2));
    }

    @Test
    void noRunIsLostWhenManyEndAtOnce() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            List<Future<?>> ends = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                int number = i;
                ends.add(
                        threads.submit(() -> {
                            ResultsSite.update(List.of(SampleRuns.write(results, number)));
                            return null;
                        }));
            }
            for (Future<?> end : ends) {
                end.get();
            }
        }
        assertThat(Files.readAllLines(results.resolve("runs.jsonl"))).hasSize(40);
        assertThat(results)
                .isDirectoryNotContaining(
                        file -> file.getFileName().toString().matches("\\..*\\d"));
    }

    @Test
    void theResultsOfAnotherProgramAreNeitherReplacedNorPruned() throws IOException {
        Path experiment = Files.createDirectories(results.resolve("runs/20200101-120000-training"));
        Files.writeString(experiment.resolve("spec.json"), "{\"epochs\": 3}");
        Path list = Files.writeString(results.resolve("runs.jsonl"), "{\"loss\": 0.1}");
        Path latest = Files.writeString(results.resolve("latest"), "training");
        SampleRuns.write(results, 1).publish();

        ResultsSite site = new ResultsSite(results);
        site.delete(site.beyond(new Retention(0, Duration.ZERO, 0, true)));

        assertThat(experiment.resolve("spec.json")).exists();
        assertThat(list).hasContent("{\"loss\": 0.1}");
        assertThat(latest).hasContent("training");
    }

    @Test
    void aPageOfSomebodyElseIsNotReplaced() throws IOException {
        Path page = Files.writeString(results.resolve("index.html"), "<!doctype html>\nMine");
        SampleRuns.write(results, 1);
        assertThat(update()).hasSize(1);
        assertThat(page).content().endsWith("Mine");
    }
}
