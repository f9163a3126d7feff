package dev.ordeal.results.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.io.SecretFiles;
import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.results.publish.Publication;
import dev.ordeal.results.site.ResultsSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuotedSecretsTest {
    @TempDir Path results;

    private RunDirectory createRun() {
        return RunDirectory.create(results, LocalDateTime.of(2026, 3, 1, 0, 0), "run");
    }

    @Test
    void aRecordListsTheSecretsThatItQuotesAndNoOthers() throws IOException {
        RunDirectory run = createRun();
        Secrets.KNOWN.addVariable("LOG_TOKEN", "Lg4Tr8Wq1zXc");
        Secrets.KNOWN.addVariable("HISTORY_TOKEN", "Hé5\"Mn3Bv7kJ");
        Secrets.KNOWN.addVariable("SHORT_TOKEN", "q7Zx");
        Secrets.KNOWN.addVariable("UNUSED_TOKEN", "Un9Pl2Ok6mYh");
        Files.writeString(
                Files.createDirectory(run.node("n1")).resolve("node.log"),
                "refused Lg4Tr8Wq1zXc\ntoken=q7Zx\n");
        Files.writeString(run.history(), "{\"error\":\"refused Hé5\\\"Mn3Bv7kJ\"}\n");

        QuotedSecrets.complete(run);

        assertThat(QuotedSecrets.read(run).orElseThrow().values())
                .containsExactly("Hé5\"Mn3Bv7kJ", "Lg4Tr8Wq1zXc", "q7Zx");
    }

    @Test
    void theSettingsOfNodesStayOnlyIfTheRecordQuotesThem() throws IOException {
        RunDirectory run = createRun();
        SecretSink settings =
                RecordedSecrets.createSinkWithSettings(run.nodes(), Map.of(), _ -> {})
                        .forSettings()
                        .orElseThrow();
        settings.addVariable("LOG_TOKEN", "Se4Tt8In1gQz");
        settings.addVariable("UNUSED_TOKEN", "Un5Qu2Ot7eDx");
        Files.writeString(run.history(), "refused Se4Tt8In1gQz\n");

        QuotedSecrets.complete(run);

        assertThat(QuotedSecrets.read(run).orElseThrow().values()).containsExactly("Se4Tt8In1gQz");
        assertThat(run.nodes()).isEmptyDirectory();
    }

    @Test
    void anotherProcessMasksWhatTheListHas() throws IOException {
        RunDirectory run = createRun();
        Files.writeString(
                run.path().resolve("secrets.json"),
                "{\"values\": [\"73910458\"], \"names\": [\"door_code\"], \"unlistedVariables\": []}");

        RecordedSecrets.registerThoseOfRun(run);

        assertThat(Secrets.KNOWN.masked("refused 73910458, door_code=1"))
                .isEqualTo("refused ***, door_code=***");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"values\": [\"Dm4", "garbage"})
    void nothingIsPublishedWithADamagedList(String content) throws IOException {
        Files.writeString(createRun().path().resolve("secrets.json"), content);
        Path target = results.resolve("public");

        assertThatThrownBy(() -> new Publication(results).copyTo(target))
                .hasMessageContaining("cannot be masked");
        assertThat(target).doesNotExist();
    }

    @Test
    void theIndexIsNotRewrittenWithADamagedListOfTheResults() throws IOException {
        RecordedSecrets.addToResults(results, List.of("Ix2Vb6Nm9qWe"));
        Files.writeString(results.resolve("secrets/secrets.jsonl"), "garbage");
        ResultsSite site = new ResultsSite(results);

        assertThatThrownBy(() -> site.refresh(Set.of())).hasMessageContaining("cannot be masked");
        assertThat(site.page()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "DB_PASSWORD_FILE, value, Fi3Lk8Jh5gDs, ***",
        "TOKEN_PATH, value, Fi3Lk8Jh5gDs, ***",
        "SECRETS_FILE, value, Fi3Lk8Jh5gDs, ***",
        "LOGIN, token.txt, Fi3Lk8Jh5gDs, ***",
        "PGPASSFILE, value, db:5432:*:ann:Fi3Lk8Jh5gDs, ***",
        "CONFIG, app.ini, STRIPE_KEY = Fi3Lk8Jh5gDs, ***",
        "APP_CREDENTIALS, app.json, {\"client_secret\": \"Fi3Lk8Jh5gDs\"}, ***",
        "VERSION_FILE, value, Fi3Lk8Jh5gDs, Fi3Lk8Jh5gDs"
    })
    void aFileThatAVariableNamesMayHaveASecret(
            String variable, String file, String content, String shown) throws IOException {
        Files.writeString(results.resolve(file), content + "\r\n");
        Secrets secrets = new Secrets();

        SecretFiles.read(variable, file, results)
                .forEach(setting -> secrets.addVariable(setting.getKey(), setting.getValue()));

        assertThat(secrets.masked("refused Fi3Lk8Jh5gDs")).isEqualTo("refused " + shown);
    }
}
