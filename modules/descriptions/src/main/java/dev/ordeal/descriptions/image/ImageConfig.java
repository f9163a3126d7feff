package dev.ordeal.descriptions.image;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.system.HealthCheck;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What an image says about itself, and about how it is started.
///
/// @param ports those of TCP that it exposes
/// @param healthcheck as Docker has it: `CMD`, `CMD-SHELL` or `NONE`, and the command
/// @param layers their digests, the lowest first
public record ImageConfig(
        String platform,
        Start start,
        List<String> volumes,
        List<Integer> ports,
        List<String> healthcheck,
        HealthCheck.Timing healthTiming,
        List<String> layers) {
    /// Its first process, with each variable as `NAME=value`.
    public record Start(
            List<String> entrypoint,
            List<String> command,
            List<String> environment,
            String workingDirectory,
            String user,
            String stopSignal) {}

    static ImageConfig parse(String json) throws IOException {
        JsonNode image = JSON.readTree(json);
        JsonNode config = image.path("config");
        return new ImageConfig(
                image.path("os").asText() + "/" + image.path("architecture").asText(),
                new Start(
                        texts(config.path("Entrypoint")),
                        texts(config.path("Cmd")),
                        texts(config.path("Env")),
                        config.path("WorkingDir").asText(""),
                        config.path("User").asText(""),
                        config.path("StopSignal").asText("")),
                keys(config.path("Volumes")).toList(),
                keys(config.path("ExposedPorts"))
                        .filter(port -> port.matches("\\d{1,5}(/tcp)?"))
                        .map(port -> Integer.valueOf(port.replace("/tcp", "")))
                        .toList(),
                texts(config.path("Healthcheck").path("Test")),
                timing(config.path("Healthcheck")),
                texts(image.path("rootfs").path("diff_ids")));
    }

    private static HealthCheck.Timing timing(JsonNode check) {
        return new HealthCheck.Timing(
                check.path("Interval").asLong(),
                check.path("Timeout").asLong(),
                check.path("StartPeriod").asLong(),
                check.path("StartInterval").asLong(),
                check.path("Retries").asInt());
    }

    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private static Stream<String> keys(JsonNode map) {
        return map.propertyStream().map(Map.Entry::getKey).sorted();
    }
}
