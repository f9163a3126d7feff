package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.site.SearchPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An upload that is redirected to a job, and a list in pages behind a rate limit, in virtual time.
final class HttpApiIT {
    private static final String WHERE =
            " --cluster virtual --system DIR/ordeal.yaml --results DIR/results";
    private static final String RUN =
            "run operations --time 2s --rate 10 --keys 1 --seed 1 --faults none" + WHERE;
    private static final String PAGES = ", pages: {next: /next}";

    @TempDir private Path directory;

    /// @param keys further ones of the check `kept`
    /// @param check a further line under `checks:`
    private DescribedService service(String bug, String keys, String check) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "uploads.py",
                """
                name: uploads
                services:
                  app: {start: [python3, -S, uploads.py, %s], ready: "http://{ip}:8000/health"}
                http: {to: "app:8000"}
                operations:
                  upload:
                    steps:
                      - http: POST /files
                        multipart: {file: {data: "text {value}", filename: "{value}.txt"}}
                        redirects: 1
                        keep: {job: /job}
                      - {http: "GET {job}", until: {/state: done}, retry_interval: 200ms}
                checks:
                  kept: {each: upload, http: GET /files, result: /files, where: {/name: "{value}.txt"}, wait: false%s}
                  %s
                """
                        .formatted(bug, keys, check));
        return service;
    }

    @Test
    void aCorrectServerIsValidAndItsRunRepeats() throws IOException {
        DescribedService service = service("none", PAGES, "");

        assertThat(service.ordeal(0, RUN))
                .containsPattern("upload +without any fault +\\d+ × 200\n")
                .doesNotContain("Bound (unchecked-errors)");
        assertThat(directory.resolve("results/latest/history.jsonl"))
                .content()
                .contains("\"retryAfter\":61");
        assertThat(service.ordeal(0, "replay DIR/results/latest/plan.json --results DIR/again"))
                .contains("the replay is the same");
    }

    @Test
    void aRunOverHttpsIsValidAndRepeats() throws Exception {
        DescribedService service = service("none, server.pem", PAGES, "");
        writeSelfSignedCertificate();
        Path file = directory.resolve("ordeal.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("http://", "https://")
                        .replace("\"app:8000\"", "\"https://app:8000\", tls: {ca: ca.pem}"));

        assertThat(service.ordeal(0, RUN))
                .containsPattern("upload +without any fault +\\d+ × 200\n");
        assertThat(service.ordeal(0, "replay DIR/results/latest/plan.json --results DIR/again"))
                .contains("the replay is the same");
    }

    /// It is valid only around the simulation's date, which is not the real one.
    private void writeSelfSignedCertificate() throws Exception {
        Path file = directory.resolve("keys.p12");
        String options =
                "-genkeypair -alias app -keyalg EC -dname CN=app -ext san=dns:app -startdate 2027/01/13 -validity 5 -storepass secret -keystore";
        List<String> keytool = new ArrayList<>(List.of(options.split(" ")));
        keytool.addFirst(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        keytool.add(file.toString());
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        char[] password = "secret".toCharArray();
        KeyStore keys = KeyStore.getInstance(file.toFile(), password);
        String certificate = toPem("CERTIFICATE", keys.getCertificate("app").getEncoded());
        Files.writeString(directory.resolve("ca.pem"), certificate);
        Files.writeString(
                directory.resolve("server.pem"),
                certificate + toPem("PRIVATE KEY", keys.getKey("app", password).getEncoded()));
    }

    private static String toPem(String label, byte[] bytes) {
        return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(bytes));
    }

    @Test
    void aLossOnALaterPageIsFoundWithTheLineThatTheVerdictNames() throws IOException {
        assertThat(service("loses", "", "").ordeal(2, RUN))
                .contains("Write  pages: {next: /next}  in the check");
        assertThat(service("loses", PAGES, "").ordeal(1, RUN))
                .contains("was acknowledged, but has no matching row");
    }

    @Test
    void anErrorWithoutAFaultIsABoundWithItsExceptionUntilALineMakesItAViolation()
            throws IOException {
        String line = "no errors: {no_errors: 500}";

        assertThat(service("raises", PAGES, "").ordeal(0, RUN))
                .containsSubsequence(
                        "Bound (unchecked-errors):",
                        "without any fault got HTTP 500 (upload)",
                        "app logged \"KeyError: 'thumbnail'\"",
                        line);
        assertThat(service("raises", PAGES, line).ordeal(1, RUN))
                .contains("upload got HTTP 500 without any fault");
    }

    @Test
    void aServerThatSendsOnlyErrorsOfGraphQlIsUndecided() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "uploads.py",
                """
                services: {app: {start: [python3, -S, uploads.py, none], ports: {client: 8000}}}
                operations: {buy: {http: POST /graphql, graphql: {query: "mutation { buy }"}}}
                """);

        assertThat(service.ordeal(2, RUN + " --start-timeout 5s"))
                .containsSubsequence(
                        "UNDECIDED: none of", "buy operations succeeded", "not logged in");
    }

    @Test
    void aSearchNotesAnErrorOnceAndCountsTheStatusesOfAllTries() throws IOException {
        String printed =
                service("raises", PAGES, "")
                        .ordeal(
                                2,
                                "explore operations --seed 1 --tries 2 --system DIR/ordeal.yaml --results DIR/results");

        assertThat(printed)
                .containsOnlyOnce("note on try")
                .containsOnlyOnce("Bound (unchecked-errors): try 0: ")
                .contains("got HTTP 500 (upload)")
                .contains("KeyError: 'thumbnail'");
        assertThat(
                        SearchPage.read(
                                        Folders.list(directory.resolve("results/searches"))
                                                .getFirst())
                                .orElseThrow()
                                .tested()
                                .statuses()
                                .lines())
                .anyMatch(line -> line.contains("× 500"));
    }
}
