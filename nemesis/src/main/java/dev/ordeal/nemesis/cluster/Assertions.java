package dev.ordeal.nemesis.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the tested programs assert, and what their logs are expected to show. Programs with the SDK of Antithesis write each assertion that
/// they have, and those that they evaluate, as a JSON object a line into the file that an environment variable names.
///
/// An assertion that must always hold is a failure once it does not. What must happen sometimes may be missing in one run, and should not in
/// all runs of a search. Thread-safe.
public final class Assertions {
    private static final String VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";

    /// In the folder of a node.
    public static final String FILE = "assertions.jsonl";

    /// In the folder of all nodes: what was to happen in the run, and whether it did.
    private static final String SUMMARY = "expected.json";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, Boolean> expected = new TreeMap<>();

    /// Of the logs, those that no line has shown yet, by what is expected.
    private final Map<String, Pattern> unseen = new TreeMap<>();

    Assertions(LogRules logs) {
        for (String rule : logs.expected()) {
            String what = "the log shows " + rule;
            unseen.put(what, LogRules.anyOf(List.of(rule)));
            expected.put(what, false);
        }
    }

    /// The launch of a program that is to write down its assertions. Whoever names a file for them wants to read them himself.
    static Launch asking(Launch launch, Placement inside) {
        return launch.environment().containsKey(VARIABLE)
                ? launch
                : launch.env(
                        VARIABLE, inside.directory().resolve(FILE).toAbsolutePath().toString());
    }

    /// An assertion that does not hold.
    record Broken(String sentence, String details) {}

    /// Reads a line of the file; null if it breaks nothing.
    @Nullable Broken read(String line) {
        JsonNode said;
        try {
            said = JSON.readTree(line).path("antithesis_assert");
        } catch (JsonProcessingException e) {
            return null; // A killed program leaves a part of a line.
        }
        boolean reached = said.path("hit").asBoolean();
        boolean holds = said.path("condition").asBoolean();
        boolean needed = said.path("must_hit").asBoolean();
        String kind = said.path("assert_type").asText();
        String what =
                "%s \"%s\"%s"
                        .formatted(
                                said.path("display_type").asText(kind),
                                said.path("message").asText(said.path("id").asText()),
                                place(said.path("location")));
        if (needed) {
            expect(what, reached && (holds || !kind.equals("sometimes")));
        }
        boolean broken =
                switch (kind) {
                    case "always" -> !holds;
                    case "reachability" -> !needed;
                    default -> false;
                };
        JsonNode details = said.path("details");
        return reached && broken
                ? new Broken(what, details.isNull() || details.isEmpty() ? "" : details.toString())
                : null;
    }

    private static String place(JsonNode location) {
        String file = location.path("file").asText();
        String function = location.path("function").asText();
        return file.isEmpty()
                ? ""
                : " (%s:%s%s)"
                        .formatted(
                                file.substring(file.lastIndexOf('/') + 1),
                                location.path("begin_line").asInt(),
                                function.isEmpty() ? "" : ", " + function);
    }

    /// Takes a line of a node's log.
    synchronized void logged(String line) {
        unseen.entrySet()
                .removeIf(each -> {
                    boolean shown = each.getValue().matcher(line).find();
                    if (shown) {
                        expect(each.getKey(), true);
                    }
                    return shown;
                });
    }

    /// Notes what must happen, and whether it has.
    synchronized void expect(String what, boolean happened) {
        expected.merge(what, happened, Boolean::logicalOr);
    }

    /// Writes down what was expected, unless that is nothing, and returns the file.
    ///
    /// @param nodes the folder of all nodes
    synchronized Path write(Path nodes) throws IOException {
        Path file = nodes.resolve(SUMMARY);
        return expected.isEmpty()
                ? file
                : Files.writeString(file, JSON.writeValueAsString(expected) + "\n");
    }
}
