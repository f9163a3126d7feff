package dev.ordeal.workloads.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.nemesis.system.CheckProgram.OldForm;
import dev.ordeal.results.record.StoredJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary copy of a history in its [OldForm]. Closing it deletes the file.
///
/// @param differs whether the client program answered any object
record OldFormHistory(Path path, boolean differs) implements AutoCloseable {
    /// The copy is beside the history if possible, because checks look for the logs there.
    static OldFormHistory write(Path history, OldForm form) throws IOException {
        Path directory = history.toAbsolutePath().resolveSibling("");
        Path copy =
                Files.isWritable(directory)
                        ? Files.createTempFile(directory, ".history-", ".jsonl")
                        : Files.createTempFile("ordeal-history-", ".jsonl");
        boolean differs = false;
        try (BufferedReader in = Histories.reader(history);
                Writer out = Files.newBufferedWriter(copy, UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String converted = converted(line, form);
                differs |= !converted.equals(line);
                out.write(converted + "\n");
            }
        } catch (IOException e) {
            Files.delete(copy);
            throw e;
        }
        return new OldFormHistory(copy, differs);
    }

    private static String converted(String line, OldForm form) {
        if (!(CheckOutput.object(line) instanceof ObjectNode event)
                || !event.path("type").asText().equals("ok")
                || form.describedOperations().contains(event.path("f").asText())) {
            return line;
        }
        JsonNode answer = objectsAsText(event.path("value"));
        return answer.equals(event.path("value")) ? line : event.set("value", answer).toString();
    }

    private static JsonNode objectsAsText(JsonNode value) {
        if (value.isArray()) {
            return StoredJson.JSON
                    .createArrayNode()
                    .addAll(value.valueStream().map(OldFormHistory::objectsAsText).toList());
        }
        return value.isObject() ? TextNode.valueOf(value.toString()) : value;
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
