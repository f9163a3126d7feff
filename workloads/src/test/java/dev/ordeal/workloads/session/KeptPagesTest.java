package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeptPagesTest {
    private static final String MASKED = "<p>cannot log in with ***</p>";
    private static final String UNMASKED = "<p>cannot log in with Ol6Dr2Ec8oRd</p>";

    @TempDir Path folder;

    private RunDirectory createOlderRun(String page) throws IOException {
        RunDirectory run = new RunDirectory(folder);
        Files.writeString(run.report(), page);
        return run;
    }

    private void inheritToken() {
        StoredJson.write(
                folder.resolve("inputs.json"),
                new RunInputs(Map.of(), Map.of(), Map.of("API_TOKEN", "0a1b", "TZ", "2c3d"), ""));
    }

    private Optional<KeptPages> decide(Map<String, String> environment, String newReport) {
        return KeptPages.decide(new RunDirectory(folder), environment, () -> newReport);
    }

    @Test
    void anOlderRecordKeepsItsPagesWhileAVariableIsMissingOrHasAnotherValue() throws IOException {
        createOlderRun(MASKED);
        inheritToken();

        assertThat(decide(Map.of(), UNMASKED)).contains(new KeptPages(List.of("API_TOKEN"), true));
        assertThat(decide(Map.of("API_TOKEN", "rotated"), UNMASKED))
                .contains(new KeptPages(List.of(), true));
        assertThat(decide(Map.of("API_TOKEN", "Ol6Dr2Ec8oRd"), MASKED)).isEmpty();
    }

    @Test
    void itsSentencesAreShownIfItsPageHasMaskedNothing() throws IOException {
        createOlderRun("<p>valid</p>");
        inheritToken();

        assertThat(decide(Map.of(), "")).contains(new KeptPages(List.of("API_TOKEN"), false));
    }

    @Test
    void aRecordThatNamesNoVariablesKeepsItsPagesUnlessTheNewOnesMaskTheSame() throws IOException {
        createOlderRun(MASKED);

        assertThat(decide(Map.of(), UNMASKED)).contains(new KeptPages(List.of(), true));
        assertThat(decide(Map.of(), MASKED)).isEmpty();
    }

    @Test
    void aKilledRunNeedsItsVariablesUntilItsListIsComplete() {
        RunDirectory run = new RunDirectory(folder);
        QuotedSecrets.writeProvisional(run, List.of("API_TOKEN"));
        assertThat(decide(Map.of(), "")).contains(new KeptPages(List.of("API_TOKEN"), true));

        QuotedSecrets.complete(run);
        assertThat(decide(Map.of(), "")).isEmpty();
    }

    @Test
    void otherCommandsMaskInTheVerdictOfAnOlderRecordWhatItsPageHasMasked() throws IOException {
        RunDirectory run = createOlderRun(MASKED);
        Files.writeString(run.verdict(), "{\"sentence\": \"n1: cannot log in with Ol6Dr2Ec8oRd\"}");

        StoredSecrets.register(run);

        assertThat(Secrets.KNOWN.masked("refused Ol6Dr2Ec8oRd")).isEqualTo("refused ***");
    }
}
