package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.migration.RecordMigration;
import dev.ordeal.results.record.RecordedExchange.Connection;
import dev.ordeal.results.record.RecordedExchange.Effect;
import dev.ordeal.results.record.RecordedExchange.Role;
import dev.ordeal.results.record.RecordedExchange.Step;
import dev.ordeal.results.record.RecordedExchange.Steps;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The decoded requests of a run in virtual time, in the order in which they were sent, and with their secrets masked. They explain a verdict
/// and never decide one, so a missing or damaged file has none.
///
/// @param leftOut how many the record lacks, from the middle of a long run
public record RecordedExchanges(List<RecordedExchange> all, long leftOut) {
    public static final RecordedExchanges NONE = new RecordedExchanges(List.of(), 0);

    private static final Set<String> READING_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    public static RecordedExchanges read(RunDirectory directory) {
        List<JsonNode> lines = lines(directory.requests());
        RecordMigration.upgrade("requests.jsonl", StoredJson.JSON.createArrayNode().addAll(lines));
        long leftOut = lines.stream().mapToLong(line -> line.path("leftOut").asLong()).sum();
        lines.removeIf(line -> !line.has("sent"));
        lines.replaceAll(
                line -> line.path("oneWay").asBoolean() ? ofOneWay(line.deepCopy()) : line);
        // The stubs of outside services record what is encrypted on the wire.
        Set<Connection> decoded =
                lines.stream().map(RecordedExchanges::connection).collect(Collectors.toSet());
        for (JsonNode call : lines(directory.nodes().resolve("outside.jsonl"))) {
            if (call.has("arrived") && !decoded.contains(connection(call))) {
                lines.add(ofStub(call.deepCopy()));
            }
        }
        lines.sort(Comparator.comparingLong(line -> line.path("sent").asLong()));
        for (JsonNode line : lines) {
            if (line.path("protocol").asText().equals("http")) {
                Secrets.KNOWN.addLabelled(
                        line.path("request").asText() + " " + line.path("response").asText());
            }
        }
        return new RecordedExchanges(
                IntStream.range(0, lines.size())
                        .mapToObj(id -> exchange(id, lines.get(id)))
                        .toList(),
                leftOut);
    }

    /// The passwords and tokens that the decoders saw.
    public static List<String> credentials(RunDirectory directory) {
        return preamble(directory, "credential").stream()
                .map(line -> line.path("credential").asText())
                .toList();
    }

    /// The lines with this field among those before the first request.
    static List<JsonNode> preamble(RunDirectory directory, String field) {
        List<JsonNode> found = new ArrayList<>();
        try (BufferedReader in = Files.newBufferedReader(directory.requests())) {
            for (String line = in.readLine();
                    line != null && !line.startsWith("{\"protocol\"");
                    line = in.readLine()) {
                found.add(StoredJson.JSON.readTree(line));
            }
        } catch (NoSuchFileException | JsonProcessingException | CharacterCodingException e) {
            // Only runs in virtual time have the file, and that of a killed run may end in a cut
            // line.
        } catch (IOException e) {
            throw new RecordException(
                    "cannot read " + directory.requests() + " (" + RunDirectory.reason(e) + ")", e);
        }
        return found.stream().filter(line -> line.has(field)).toList();
    }

    private static List<JsonNode> lines(Path file) {
        try (var lines =
                StoredJson.JSON.readerFor(JsonNode.class).<JsonNode>readValues(file.toFile())) {
            return lines.readAll();
        } catch (IOException e) {
            return new ArrayList<>();
        }
    }

    /// Its caller does not wait, so it ends at once. It counts as received only if the server has read it.
    private static JsonNode ofOneWay(ObjectNode call) {
        long sent = call.path("sent").asLong();
        call.put("response", "(no response expected)").put("answered", sent);
        return call.has("read") ? call.put("received", sent) : call;
    }

    private static JsonNode ofStub(ObjectNode call) {
        String line = call.path("request").asText();
        String key = call.path("key").asText();
        call.put("protocol", "http").put("name", line).put("sent", call.path("arrived").asLong());
        call.put(
                "request",
                line
                        + (key.isEmpty() ? " " : " [idempotency key " + key + "] ")
                        + call.path("fields"));
        call.put(
                "response",
                call.path("status").asText()
                        + (call.has("effect") ? ", took effect" : "")
                        + (call.has("replayed") ? ", replayed" : ""));
        call.put("effect", READING_METHODS.contains(line.split(" ", 2)[0]) ? "read" : "write");
        call.put("failed", call.path("status").asInt() >= 400);
        // The stub does not know when its caller read the response, only that a lost one was never
        // read.
        return call.has("answered")
                ? call.put("received", call.path("answered").asLong())
                : call.put("answered", call.path("arrived").asLong());
    }

    private static RecordedExchange exchange(int id, JsonNode line) {
        return new RecordedExchange(
                id,
                line.path("protocol").asText(),
                connection(line),
                masked(line, "name"),
                masked(line, "request"),
                line.has("response") ? masked(line, "response") : null,
                role(line),
                access(line),
                new Steps(
                        Objects.requireNonNull(step(line, "sent")),
                        step(line, "read"),
                        step(line, "answered"),
                        step(line, "received")));
    }

    private static String masked(JsonNode line, String field) {
        // The recorder may have cut a text in the middle of a surrogate pair.
        return Secrets.KNOWN.masked(new String(line.path(field).asText().getBytes(UTF_8), UTF_8));
    }

    private static Connection connection(JsonNode line) {
        return new Connection(
                line.path("from").asText(),
                line.path("fromPort").asInt(),
                line.path("to").asText(),
                line.path("toPort").asInt());
    }

    private static Role role(JsonNode line) {
        if (line.path("noise").asBoolean()) {
            return Role.NOISE;
        }
        if (line.path("failed").asBoolean()) {
            return Role.FAILED_CALL;
        }
        return line.path("poll").asBoolean() ? Role.DELIVERY : Role.CALL;
    }

    private static RecordedExchange.Access access(JsonNode line) {
        return new RecordedExchange.Access(
                effect(line),
                names(line.path("reads")),
                names(line.path("writes")),
                line.path("transaction").asInt());
    }

    private static List<String> names(JsonNode list) {
        return list.valueStream().map(data -> Secrets.KNOWN.masked(data.asText())).toList();
    }

    private static Effect effect(JsonNode line) {
        return Stream.of(Effect.values())
                .filter(effect -> effect.name().equalsIgnoreCase(line.path("effect").asText()))
                .findFirst()
                .orElse(Effect.WRITE);
    }

    private static @Nullable Step step(JsonNode line, String name) {
        return line.has(name)
                ? new Step(line.path(name).asLong(), line.path(name + "By").asInt(-1))
                : null;
    }
}
