package dev.ordeal.nemesis.cluster.logs;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// What the tested programs assert, and what their logs are expected to show. Programs with the SDK of Antithesis write each assertion that
/// they have, and those that they evaluate, as a JSON object a line into the file that an environment variable names.
///
/// An assertion that must always hold is a failure once it does not. What must happen sometimes may be missing in one run, and should not in
/// all runs of a search. Thread-safe.
public final class Assertions {
    private static final String FILE_VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";

    /// Names the directory of [#APPENDED_FILE].
    public static final String DIRECTORY_VARIABLE = "ANTITHESIS_OUTPUT_DIR";

    /// What the SDKs write. They empty it at the start of each process.
    public static final String FILE = "assertions.jsonl";

    /// What programs without an SDK append to.
    public static final String APPENDED_FILE = "sdk.jsonl";

    /// Those of a node are in its folder; those of clients and test commands in the folder of all nodes.
    public static final List<String> FILES = List.of(FILE, APPENDED_FILE);

    /// The key under which a line has an assertion.
    private static final String EVENT = "antithesis_assert";

    private static final List<String> KINDS = List.of("always", "sometimes", "reachability");

    /// In the folder of all nodes: what was to happen in the run, and whether it did.
    private static final String SUMMARY = "expected.json";

    /// Python writes `NaN` and `Infinity`.
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

    private final Map<String, Boolean> expected = new TreeMap<>();

    /// Of the logs, those that no line has shown yet, by what is expected.
    private final Map<String, Pattern> unseen = new TreeMap<>();

    private volatile boolean isSetupComplete;

    public Assertions(LogRules logs) {
        for (String rule : logs.expected()) {
            String what = "the log shows " + rule;
            unseen.put(what, LogRules.pattern(rule));
            expected.put(what, false);
        }
    }

    /// The variables that make a program write its assertions into a directory.
    public static Map<String, String> variables(Path directory) {
        Path absolute = directory.toAbsolutePath();
        return new TreeMap<>(
                Map.of(
                        FILE_VARIABLE,
                        absolute.resolve(FILE).toString(),
                        DIRECTORY_VARIABLE,
                        absolute.toString()));
    }

    /// The launch of a program that is to write down its assertions. Users who set a variable themselves keep its file for themselves.
    public static Launch asking(Launch launch, Placement inside) {
        Launch asking = launch;
        for (var variable : variables(inside.directory()).entrySet()) {
            if (!launch.environment().containsKey(variable.getKey())) {
                asking = asking.env(variable.getKey(), variable.getValue());
            }
        }
        return asking;
    }

    /// The same for a command.
    public static Shell.Job asking(Shell.Job job, Path directory) {
        Map<String, String> environment = variables(directory);
        environment.putAll(job.environment());
        return new Shell.Job(job.command(), environment, job.directory());
    }

    /// An assertion that does not hold.
    public record Broken(String sentence, String details) {}

    /// Reads a line of a file, and passes on what it breaks. Programs write other events there, too.
    ///
    /// @param onMalformed receives what is wrong with an event that is no proper assertion
    /// @return whether the line consists of JSON objects
    boolean read(String line, Consumer<Broken> onBroken, Consumer<String> onMalformed) {
        // A process that writes on after another one has emptied the file leaves a hole.
        try (JsonParser parser = JSON.createParser(line.replace("\0", ""))) {
            while (parser.nextToken() != null) {
                JsonNode event = JSON.readTree(parser);
                if (!event.isObject()) {
                    return false;
                }
                if (event.at("/antithesis_setup/status").asText().equals("complete")) {
                    isSetupComplete = true;
                }
                JsonNode assertion = event.path(EVENT);
                if (!assertion.isMissingNode()) {
                    findProblem(assertion)
                            .ifPresentOrElse(onMalformed, () -> evaluate(assertion, onBroken));
                } else if (event.findValue("assert_type") != null) {
                    onMalformed.accept("it must be the value of \"" + EVENT + "\"");
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Whether a program has reported `setup_complete`.
    public boolean isSetupComplete() {
        return isSetupComplete;
    }

    /// Finds what keeps an assertion from being evaluated.
    private static Optional<String> findProblem(JsonNode assertion) {
        String kind = assertion.path("assert_type").asText();
        if (!KINDS.contains(kind)) {
            return Optional.of("\"assert_type\" must be one of " + String.join(", ", KINDS));
        }
        if (!assertion.has("message") && !assertion.has("id")) {
            return Optional.of("\"message\" is missing");
        }
        List<String> flags = new ArrayList<>(List.of("hit"));
        if (assertion.has("must_hit")) {
            flags.add("must_hit");
        }
        boolean isDecidedByHit = kind.equals("reachability") && assertion.has("must_hit");
        if (assertion.path("hit").asBoolean() && !isDecidedByHit) {
            flags.add("condition");
        }
        return flags.stream()
                .filter(name -> !isFlag(assertion.path(name)))
                .findFirst()
                .map(name -> "\"" + name + "\" must be true or false");
    }

    /// Scripts also write numbers, texts and `null` for a truth value.
    private static boolean isFlag(JsonNode value) {
        return value.isIntegralNumber()
                || value.isNull()
                || List.of("true", "false").contains(value.asText());
    }

    /// Whether some run has to reach an assertion. The SDKs say so in `must_hit`, which other programs may leave out. Their `reachable`
    /// has a true condition, and their `unreachable` a false one.
    private static boolean mustBeHit(JsonNode assertion) {
        if (assertion.has("must_hit")) {
            return assertion.path("must_hit").asBoolean();
        }
        return switch (assertion.path("assert_type").asText()) {
            case "sometimes" -> true;
            case "reachability" -> assertion.path("condition").asBoolean();
            default -> false;
        };
    }

    private void evaluate(JsonNode said, Consumer<Broken> onBroken) {
        boolean reached = said.path("hit").asBoolean();
        boolean holds = said.path("condition").asBoolean();
        boolean needed = mustBeHit(said);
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
        if (reached && broken) {
            onBroken.accept(
                    new Broken(
                            what, details.isNull() || details.isEmpty() ? "" : details.toString()));
        }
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
    public synchronized void logged(String line, BoundedMatcher matcher) {
        unseen.entrySet()
                .removeIf(each -> {
                    boolean shown = matcher.find(each.getValue(), line).isPresent();
                    if (shown) {
                        expect(each.getKey(), true);
                    }
                    return shown;
                });
    }

    /// Notes what must happen, and whether it has.
    public synchronized void expect(String what, boolean happened) {
        expected.merge(what, happened, Boolean::logicalOr);
    }

    /// Writes down what was expected, unless that is nothing, and returns the file.
    ///
    /// @param nodes the folder of all nodes
    public synchronized Path write(Path nodes) throws IOException {
        Path file = nodes.resolve(SUMMARY);
        return expected.isEmpty()
                ? file
                : Files.writeString(file, JSON.writeValueAsString(expected) + "\n");
    }
}
