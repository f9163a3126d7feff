package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.io.SecretSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/// The secrets that a run has sent, printed or kept, as `nodes/secrets.jsonl` lists them: one JSON string in each line. The file takes them
/// from a simulation to the process that reports on it, and to whoever writes the reports again later.
public final class RecordedSecrets {
    private static final String FILE = "secrets.jsonl";

    /// Bounds the memory of a long run against a server that sets a new cookie in each response.
    private static final int MAX_PER_RUN = 50_000;

    private RecordedSecrets() {}

    /// Returns a sink that writes each new secret to the record at once, because the run may be killed.
    ///
    /// @param nodes the directory of the run's nodes
    /// @param declared as for [Secrets#declare]
    /// @param onSecret gets each new secret first
    public static SecretSink createSink(
            Path nodes, Map<String, Boolean> declared, Consumer<String> onSecret) {
        Secrets ofRun = new Secrets(MAX_PER_RUN, onSecret.andThen(secret -> append(nodes, secret)));
        declared.forEach(ofRun::declare);
        return ofRun;
    }

    private static void append(Path nodes, String secret) {
        Path file = nodes.resolve(FILE);
        // An interrupt would close the channel, and a client that is being closed has one.
        boolean wasInterrupted = Thread.interrupted();
        try {
            Files.createDirectories(nodes);
            Files.write(file, (TextNode.valueOf(secret) + "\n").getBytes(UTF_8), CREATE, APPEND);
        } catch (IOException e) {
            throw new RecordException(
                    "cannot write " + file + " (" + RunDirectory.reason(e) + ")", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Adds the secrets of a run to [Secrets#KNOWN].
    ///
    /// @param nodes the directory of the run's nodes
    public static void register(Path nodes) {
        try (MappingIterator<String> secrets =
                StoredJson.JSON.readerFor(String.class).readValues(nodes.resolve(FILE).toFile())) {
            while (secrets.hasNextValue()) {
                Secrets.KNOWN.add(secrets.nextValue());
            }
        } catch (IOException e) {
            // A run without secrets has no file, and a killed one may lack the end of its last
            // line.
        }
    }
}
