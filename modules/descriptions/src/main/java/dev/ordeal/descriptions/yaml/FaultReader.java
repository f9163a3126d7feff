package dev.ordeal.descriptions.yaml;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.descriptions.yaml.StepText.Reader;
import dev.ordeal.nemesis.Closest;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import dev.ordeal.nemesis.system.StepScope;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// Reads the faults under the key `faults`. A step is a word (`kill`), a command (`[pg_ctl, promote]`), or a map with one action.
final class FaultReader {

    /// The actions that can be written as a single word.
    private static final List<String> WORDS =
            Stream.concat(
                            Stream.of(Verb.values()).map(FaultReader::word),
                            Stream.of("start", "cut"))
                    .toList();

    private static final List<String> ACTIONS =
            Stream.concat(Stream.of("run", "http", "wait"), WORDS.stream()).toList();

    private final List<String> ports;
    private final TlsSection tls;
    private final UserCommands commands;
    private final UnaryOperator<String> findBesideFile;

    /// The names of the values that the steps so far keep, in the fault that is being read.
    private final Set<String> keptNames = new HashSet<>();

    /// @param findBesideFile replaces an argument of a node that names a file beside `ordeal.yaml` by its path
    FaultReader(
            List<String> ports,
            TlsSection tls,
            UserCommands commands,
            UnaryOperator<String> findBesideFile) {
        this.ports = ports;
        this.tls = tls;
        this.commands = commands;
        this.findBesideFile = findBesideFile;
    }

    private static String word(Verb verb) {
        return verb.name().toLowerCase(Locale.ROOT);
    }

    /// @param services those in which it strikes, unless it names one
    FaultDefinition read(
            Section faults, String name, List<String> services, boolean mayNameService) {
        boolean isName = FaultDefinition.isName(name);
        if (!isName) {
            faults.problem(name, "a fault's name must be a single word, not \"" + name + "\"");
        } else if (Faults.isBuiltIn(name)) {
            faults.problem(name, name + " is a built-in fault: give yours another name");
        }
        keptNames.clear();
        Section fault = faults.section(name).orElseThrow();
        FaultDefinition.At at =
                fault.choice("at", FaultDefinition.At.class).orElse(FaultDefinition.At.ONE);
        Optional<String> service =
                mayNameService ? fault.optionalText("service") : Optional.empty();
        fault.require("do");
        List<FaultStep> steps = readSteps(fault, "do");
        if (steps.isEmpty()) {
            fault.refuse("do", "do needs at least one step: write  do: [kill, wipe]");
        }
        List<FaultStep> probe = readSteps(fault, "probe");
        boolean isProbeValid = probe.stream().allMatch(it -> it.action() instanceof FaultStep.Run);
        if (!isProbeValid) {
            fault.problem("probe", "probe can only have the steps run and http");
        }
        List<FaultStep> undo = readSteps(fault, "undo");
        fault.nothingElse();
        return new FaultDefinition(
                isName ? name : "wrong",
                at,
                steps.isEmpty() ? List.of(FaultStep.kill()) : steps,
                isProbeValid ? probe : List.of(),
                undo,
                service.map(List::of).orElse(services));
    }

    private List<FaultStep> readSteps(Section fault, String key) {
        return fault.abbreviatedSections(key, "target", "run", FaultReader::isCommand).stream()
                .map(this::readStep)
                .toList();
    }

    /// Whether a list of words is one command, as `[etcdctl, defrag]` is. `[kil, wipe]` is a list of steps with a typing error.
    private static boolean isCommand(List<String> words) {
        boolean mayBeTypingError =
                WORDS.containsAll(words.subList(1, words.size()))
                        && Closest.to(words.getFirst(), WORDS).isPresent();
        return !WORDS.contains(words.getFirst()) && !mayBeTypingError;
    }

    private FaultStep readStep(Section step) {
        List<String> actions = ACTIONS.stream().filter(step::has).toList();
        if (actions.size() != 1) {
            refuseActions(step, actions);
            return FaultStep.run("wrong", scope -> "");
        }
        String action = actions.getFirst();
        boolean namesRole = WORDS.contains(action) && !step.isList(action);
        Role role = step.choice(namesRole ? action : "at", Role.class).orElse(Role.TARGET);
        FaultStep read =
                switch (action) {
                    case "run" -> withLimits(step, readCommand(step));
                    case "http" -> withLimits(step, readRequest(step));
                    case "wait" ->
                            FaultStep.of(new FaultStep.Wait(step.duration("wait").orElseThrow()));
                    case "cut" ->
                            FaultStep.of(
                                    new FaultStep.Cut(
                                            step.choice("from", Role.class).orElse(Role.ALL)));
                    case "start" -> namesRole ? FaultStep.start() : readStart(step);
                    default -> FaultStep.of(Verb.valueOf(action.toUpperCase(Locale.ROOT)));
                };
        step.nothingElse();
        return read.at(role);
    }

    private static void refuseActions(Section step, List<String> actions) {
        if (actions.size() > 1) {
            step.problem(
                    actions.get(1),
                    "%s cannot be combined in one step: list them one after the other"
                            .formatted(String.join(" and ", actions)));
            return;
        }
        String typed = step.keys().stream().filter(key -> !key.equals("at")).findFirst().orElse("");
        String advice =
                Closest.to(typed, ACTIONS)
                        .map(meant -> "write " + meant)
                        .orElse(
                                "choose from "
                                        + String.join(", ", ACTIONS)
                                        + ", or write a command as a list");
        step.problem(
                typed,
                (typed.isEmpty() ? "a step needs an action" : "there is no step \"" + typed + "\"")
                        + ": "
                        + advice);
    }

    private static FaultStep withLimits(Section step, FaultStep read) {
        return read.within(step.duration("timeout").orElse(FaultStep.DEFAULT_TIMEOUT))
                .retriedFor(step.duration("retry").orElse(Duration.ZERO));
    }

    private StepText readText(Section step, String key, String typed) {
        StepText text =
                new StepText(commands.settings.fill(step, key, typed), commands.here, ports);
        try {
            text.check(keptNames);
        } catch (IllegalArgumentException e) {
            step.problem(
                    key,
                    "%s: %s. Steps also have {target}, {leader}, {follower} and {other}, and the values that earlier steps keep"
                            .formatted(key, e.getMessage()));
        }
        return text;
    }

    private FaultStep readStart(Section step) {
        List<StepText> arguments =
                step.texts("start").stream()
                        .map(word -> readText(step, "start", findBesideFile.apply(word)))
                        .toList();
        if (arguments.isEmpty()) {
            return FaultStep.start();
        }
        return FaultStep.of(
                new FaultStep.Start(scope -> StepText.fillAll(arguments, scope, Reader.NODE)));
    }

    private FaultStep readCommand(Section step) {
        List<String> typed = step.texts("run");
        List<StepText> words = typed.stream().map(word -> readText(step, "run", word)).toList();
        Map<String, String> keep = readKeep(step);
        return FaultStep.run(
                String.join(" ", typed),
                scope -> {
                    List<String> command = StepText.fillAll(words, scope, Reader.COMMAND);
                    var exit = commands.inShell(scope.shell(), command, scope.timeout());
                    String printed = exit.requireSuccess();
                    keepValues(keep, exit.output(), scope);
                    return printed;
                });
    }

    private FaultStep readRequest(Section step) {
        String typed = step.text("http").strip();
        Map<String, StepText> texts = new HashMap<>();
        NodeRequest request =
                NodeRequest.read(
                        step, typed, (key, text) -> texts.put(text, readText(step, key, text)));
        String port = NodeRequest.readPort(step, ports);
        Map<String, String> keep = readKeep(step);
        return FaultStep.run(
                typed,
                scope -> {
                    Map<String, String> filled = new HashMap<>();
                    for (Map.Entry<String, StepText> text : texts.entrySet()) {
                        filled.put(text.getKey(), text.getValue().fill(scope, Reader.NODE));
                    }
                    HttpSession.Response response =
                            request.sendAndRequireSuccess(
                                    tls.endpoint(port, scope.outside(scope.node()).address(port)),
                                    text -> filled.getOrDefault(text, text),
                                    commands.secrets(),
                                    scope.timeout());
                    keepValues(keep, response.body(), scope);
                    return "status " + response.status();
                });
    }

    /// Reads `keep`: for each name a JSON pointer, or a regular expression whose group is the value.
    private Map<String, String> readKeep(Section step) {
        Map<String, String> keep = step.map("keep", Section::text);
        keep.forEach((name, source) -> {
            List<String> taken = new ArrayList<>(Template.SIMPLE);
            taken.addAll(ports);
            taken.addAll(StepText.ROLES.keySet());
            if (taken.contains(name) || !FaultDefinition.isName(name)) {
                step.problem(
                        "keep",
                        "keep: \"%s\" must be a single word that is no placeholder yet: rename it"
                                .formatted(name));
            }
            if (!isPointer(source) && !hasOneGroup(source)) {
                step.problem(
                        "keep",
                        "keep.%s must be a JSON pointer such as /id, or a regular expression with one group such as 'id=(\\w+)'; not \"%s\""
                                .formatted(name, source));
            }
        });
        keptNames.addAll(keep.keySet());
        return keep;
    }

    private static boolean isPointer(String source) {
        return source.startsWith("/") && !source.contains("(");
    }

    private static boolean hasOneGroup(String pattern) {
        try {
            return compile(pattern).matcher("").groupCount() == 1;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    /// Other keys have their regular expressions between slashes.
    private static Pattern compile(String pattern) {
        return Pattern.compile(pattern.replaceFirst("^/(.+)/$", "$1"), Pattern.MULTILINE);
    }

    private static void keepValues(Map<String, String> keep, String answer, StepScope scope)
            throws IOException {
        for (Map.Entry<String, String> wanted : keep.entrySet()) {
            Optional<String> value = findValue(wanted.getValue(), answer);
            if (value.isEmpty()) {
                throw new IOException(
                        "its answer has no %s to keep as %s: %s"
                                .formatted(wanted.getValue(), wanted.getKey(), answer));
            }
            scope.kept().put(wanted.getKey(), value.get());
        }
    }

    private static Optional<String> findValue(String source, String answer) {
        if (!isPointer(source)) {
            Matcher matcher = compile(source).matcher(answer);
            return matcher.find() ? Optional.ofNullable(matcher.group(1)) : Optional.empty();
        }
        try {
            return Optional.of(JSON.readTree(answer).at(source))
                    .filter(value -> value.isValueNode() && !value.isNull())
                    .map(JsonNode::asText);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
