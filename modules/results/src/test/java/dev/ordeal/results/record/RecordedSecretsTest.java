package dev.ordeal.results.record;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.io.SecretSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordedSecretsTest {
    @TempDir Path nodes;

    private final List<String> found = new ArrayList<>();

    private SecretSink createSink() {
        return RecordedSecrets.createSink(
                nodes, Map.of("lease", false, "X-Door", true), found::add);
    }

    @Test
    void headersCarryTokensPasswordsAndCookies() {
        SecretSink sink = createSink();
        sink.addHeader("authorization", "Basic YW5uOm9wZW4tc2VzYW1l");
        sink.addHeader("X-Api-Key", "first-key");
        sink.addHeader("X-Door", "second-key");
        sink.addHeader("Cookie", "theme=midnight; s=a1b2c3d4");
        sink.addHeader("Set-Cookie", "t=e5f6a7b8; Path=/x1y2z3w4");
        sink.addHeader("ETag", "9f8e7d6c5b4a");
        assertThat(found)
                .containsExactly(
                        "YW5uOm9wZW4tc2VzYW1l",
                        "open-sesame",
                        "first-key",
                        "second-key",
                        "a1b2c3d4",
                        "e5f6a7b8");
    }

    @Test
    void aKeptValueIsSecretByItsNameOrItsLooksUnlessItIsAnId() {
        SecretSink sink = createSink();
        sink.addKept("token", "open-sesame");
        sink.addKept("t", "Vb8Nw1Rr3kQz");
        sink.addKept("session_id", "8e9e05c52164694d");
        sink.addKept("member", "91bc3c398fb3c146");
        sink.addKept("lease", "fd422379fda50e48");
        sink.addKept("peer", "10.0.0.11:2380");
        sink.addKept("index", "123456789");
        assertThat(found).containsExactly("open-sesame", "Vb8Nw1Rr3kQz", "8e9e05c52164694d");
    }

    @Test
    void commandsAndOutputsLabelTheirSecrets() {
        SecretSink sink = createSink();
        sink.addCommand(
                List.of("admin", "--token", "k3j4h5g6f7", "--set=STRIPE_KEY=q1w2e3r4", "n=12"));
        sink.addText("{\"access_token\": \"z9x8c7v6b5\", \"key\": \"k1\"}");
        assertThat(found).containsExactly("k3j4h5g6f7", "q1w2e3r4", "z9x8c7v6b5");
    }

    @Test
    void anotherProcessLearnsTheSecretsOfARunThatWasKilled() throws IOException {
        createSink().addKept("t", "Hq7\"Lm2Xw9Pz4");
        Files.writeString(nodes.resolve("secrets.jsonl"), "\"half a li", APPEND);
        assertThat(Secrets.KNOWN.masked("not Hq7\"Lm2Xw9Pz4")).contains("Lm2Xw9Pz4");
        RecordedSecrets.register(nodes);
        assertThat(Secrets.KNOWN.masked("not Hq7\"Lm2Xw9Pz4")).isEqualTo("not ***");
    }
}
