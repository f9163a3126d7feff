package dev.ordeal.nemesis.docker;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.ordeal.nemesis.cluster.Sha256;
import dev.ordeal.nemesis.cluster.ToolLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/// Reads Docker's configuration directory as tolerantly as the command `docker` does. docker-java refuses the whole `config.json` if it
/// is empty, or if one login has no password.
///
/// @param context the value of `DOCKER_CONTEXT`; empty: the one in `config.json` counts
record DockerSettings(Path directory, String context) {
    private static final ToolLog LOG = new ToolLog(DockerSettings.class);

    static DockerSettings ofUser() {
        String directory =
                System.getProperty(
                        "DOCKER_CONFIG", System.getenv().getOrDefault("DOCKER_CONFIG", ""));
        return new DockerSettings(
                directory.isBlank()
                        ? Path.of(System.getProperty("user.home"), ".docker")
                        : Path.of(directory),
                System.getenv().getOrDefault("DOCKER_CONTEXT", ""));
    }

    /// Completes a configuration with the logins, and with the engine of the context unless it names one already.
    DefaultDockerClientConfig applyTo(DefaultDockerClientConfig.Builder builder) {
        JsonNode settings = read(directory.resolve("config.json"));
        String chosen = context.isBlank() ? settings.path("currentContext").asText("") : context;
        if (!builder.isDockerHostSetExplicitly() && !chosen.isEmpty()) {
            applyContext(chosen, builder);
        }
        // Without a directory and a context, docker-java reads no file.
        DefaultDockerClientConfig config =
                builder.withDockerConfig(null).withDockerContext(null).build();
        Map<String, AuthConfig> logins = new TreeMap<>();
        settings.path("auths")
                .forEachEntry(
                        (registry, login) -> logins.put(registry, parseLogin(registry, login)));
        config.getDockerConfig().setAuths(logins);
        return config;
    }

    private void applyContext(String name, DefaultDockerClientConfig.Builder builder) {
        String id = Sha256.ofText(name);
        JsonNode host =
                read(directory.resolve("contexts", "meta", id, "meta.json"))
                        .at("/Endpoints/docker/Host");
        if (host.isTextual()) {
            builder.withDockerHost(host.textValue());
        }
        Path certificates = directory.resolve("contexts", "tls", id, "docker");
        if (Files.isDirectory(certificates)) {
            builder.withDockerCertPath(certificates.toString()).withDockerTlsVerify(true);
        }
    }

    private static AuthConfig parseLogin(String registry, JsonNode entry) {
        AuthConfig login =
                new AuthConfig()
                        .withRegistryAddress(registry)
                        .withUsername(entry.path("username").textValue())
                        .withPassword(entry.path("password").textValue())
                        .withIdentityToken(entry.path("identitytoken").textValue())
                        .withRegistrytoken(entry.path("registrytoken").textValue());
        String[] credentials = decode(entry.path("auth").asText("")).split(":", 2);
        return credentials.length == 2
                ? login.withUsername(credentials[0]).withPassword(credentials[1])
                : login;
    }

    /// Empty if it is not Base64. Only a pull from that registry needs the login, and the registry then refuses the pull.
    private static String decode(String base64) {
        try {
            return new String(Base64.getMimeDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /// A file that is missing or cannot be read has no settings.
    private static JsonNode read(Path file) {
        try {
            return Files.exists(file) ? JSON.readTree(file.toFile()) : MissingNode.getInstance();
        } catch (IOException e) {
            // The message of the exception could quote a password.
            LOG.warn("{} is ignored, because it cannot be read as JSON", file);
            return MissingNode.getInstance();
        }
    }
}
