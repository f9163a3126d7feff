package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Stubs for outside services, called by real programs in virtual time.
@Timeout(900)
final class OutsideIT {
    private static final Path SOURCES =
            Path.of(System.getProperty("ordeal.home"), "modules/lab/src/test/resources/outside");
    private static final String RUN = "run operations --system ordeal.yaml --keys 1 --rate 3 ";

    @TempDir private Path folder;

    @BeforeEach
    void copyTheApplication() throws IOException {
        command("cp", "-r", SOURCES + "/.", ".");
    }

    private void command(String... words) throws IOException {
        var _ = Commands.run(List.of(words), folder);
    }

    private String ordeal(String line) throws Exception {
        return NewJvm.ordeal(folder, Map.of(), List.of(line.split(" ")));
    }

    private void describe(String lines) throws IOException {
        Files.writeString(folder.resolve("ordeal.yaml"), lines + "\n", StandardOpenOption.APPEND);
    }

    private String calls() throws IOException {
        return Files.readString(folder.resolve("results/latest/nodes/outside.jsonl"));
    }

    @Test
    void everyKindOfClientTrustsTheStub() throws Exception {
        command("go", "build", "-o", "charge", "charge.go");
        command(System.getProperty("java.home") + "/bin/javac", "--release", "11", "Charge.java");
        command("install", "-D", "/etc/ssl/certs/ca-certificates.crt", "vendored/cacert.pem");
        List<String> clients =
                List.of(
                        "curl",
                        "tls12",
                        "plain",
                        "copied",
                        "requests",
                        "bundled",
                        "node",
                        "go",
                        "java");
        for (String client : clients) {
            describe("  %s: {at: start, http: POST /call/%s}".formatted(client, client));
        }

        assertThat(ordeal(RUN + "--time 1s --timeout 30s --seed 1")).endsWith("exit code 0");
        assertThat(calls())
                .as(Files.readString(folder.resolve("results/latest/nodes/api/node.log")))
                .contains(clients.stream().map("{\"order\":\"%s\"}"::formatted).toList());
        assertThat(ordeal("replay results/latest")).contains("the replay is the same");
    }

    @Test
    void aSearchFindsTheDoubleChargeAndTheKeyPreventsIt() throws Exception {
        describe("checks: {charged once: {unique: /order, in: charges}}");

        assertThat(
                        ordeal(
                                "explore operations --system ordeal.yaml --tries 30 --budget 14m --shrink 0s --seed 1"))
                .contains("VIOLATED: charged once")
                .endsWith("exit code 1");
        assertThat(calls()).contains("\"fault\":\"lost\"");

        describe("environment: {KEY: sent}");
        assertThat(ordeal(RUN + "--faults outside --time 12s --seed 1")).endsWith("exit code 0");
        assertThat(calls()).contains("\"replayed\":true");
    }

    @Test
    void aFailedHandshakeIsNamedAlsoWithoutAVerdict() throws Exception {
        Path program = folder.resolve("app.py");
        Files.writeString(
                program,
                Files.readString(program)
                        .replace(
                                "ssl.create_default_context()",
                                "ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)"));
        String note = "note: every TLS handshake from api to api.payments.example failed";

        assertThat(ordeal("try --timeout 2s")).contains(note).endsWith("exit code 2");
        assertThat(ordeal(RUN + "--time 1s --start-timeout 3s --seed 1"))
                .contains(note, "did not answer any of its operations within 3 s")
                .endsWith("exit code 255");
    }

    @Test
    void otherClustersAndUnknownRoutesAreRefused() throws Exception {
        assertThat(ordeal(RUN + "--cluster docker"))
                .contains("outside needs --cluster virtual")
                .endsWith("exit code 254");
        assertThat(ordeal(RUN + "--faults outside:lost:refunds"))
                .contains("\"refunds\" is neither", "a route (charges)");
    }
}
