package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import java.io.IOException;
import java.io.Serializable;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// What the user says about the nodes of a run, beside its plan.
///
/// @param allowed texts of failures that are expected, as in [LogRules][dev.ordeal.nemesis.system.LogRules]
public record NodeOptions(Duration startTimeout, List<String> allowed) implements Serializable {
    public static final NodeOptions USUAL = new NodeOptions(ClusterSpec.START_TIMEOUT, List.of());

    public NodeOptions {
        allowed = List.copyOf(allowed);
    }

    void write(Path file) throws IOException {
        Files.write(
                file,
                Stream.concat(
                                Stream.of(startTimeout.toString()),
                                allowed.stream().map(text -> URLEncoder.encode(text, UTF_8)))
                        .toList());
    }

    static NodeOptions read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        return new NodeOptions(
                Duration.parse(lines.getFirst()),
                lines.stream().skip(1).map(line -> URLDecoder.decode(line, UTF_8)).toList());
    }
}
