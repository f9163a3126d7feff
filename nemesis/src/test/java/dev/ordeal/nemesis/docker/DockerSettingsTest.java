package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DockerSettingsTest {
    /// The SHA-256 of the name `desktop`.
    private static final String DESKTOP =
            "68693d02ab4fbb2331b8cc39915322e48e61f06d4d1b31e7d19913202857bc8a";

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"auth\": \"\", \"identitytoken\": \"token\"}",
                "{\"auth\": \"bm8gY29sb24=\"}",
                "{\"auth\": \"%%%x\"}",
                "{\"auth\": null, \"email\": 7, \"other\": []}",
                "{}",
                "null"
            })
    void anOddLoginLeavesTheOthersUsable(String login) throws IOException {
        DockerClientConfig config =
                read(
                        "{\"auths\": {\"odd.example\": %s, \"https://own.example\": {\"auth\": \"YW5uOmE6Yg==\"}}}"
                                .formatted(login));

        assertThat(config.effectiveAuthConfig("own.example/store:1"))
                .extracting(AuthConfig::getUsername, AuthConfig::getPassword)
                .containsExactly("ann", "a:b");
        assertThat(config.getAuthConfigurations().getConfigs()).containsKey("odd.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "\n", "null", "{\"auths\": null}", "{\"auths\": []}", "{\"auths\":"})
    void aFileWithoutSettingsMeansTheDefaultEngine(String text) throws IOException {
        assertThat(read(text).getDockerHost()).hasToString("unix:///var/run/docker.sock");
    }

    @Test
    void theContextNamesTheEngineUnlessAHostIsSet() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("contexts/meta/" + DESKTOP))
                        .resolve("meta.json"),
                "{\"Name\": \"desktop\", \"Endpoints\": {\"docker\": {\"Host\": \"unix:///desktop.sock\"}}}");
        String text = "{\"currentContext\": \"desktop\", \"auths\": {\"a\": {\"auth\": \"\"}}}";

        assertThat(read(text).getDockerHost()).hasToString("unix:///desktop.sock");
        assertThat(apply("default", new DefaultDockerClientConfig.Builder()).getDockerHost())
                .hasToString("unix:///var/run/docker.sock");
        var withHost = new DefaultDockerClientConfig.Builder().withDockerHost("unix:///own.sock");
        assertThat(apply("", withHost).getDockerHost()).hasToString("unix:///own.sock");

        Files.createDirectories(directory.resolve("contexts/tls/" + DESKTOP + "/docker"));
        assertThat(read(text).getSSLConfig()).isNotNull();
    }

    private DockerClientConfig read(String text) throws IOException {
        Files.writeString(directory.resolve("config.json"), text);
        return apply("", new DefaultDockerClientConfig.Builder());
    }

    private DockerClientConfig apply(String context, DefaultDockerClientConfig.Builder builder) {
        return new DockerSettings(directory, context).applyTo(builder);
    }
}
