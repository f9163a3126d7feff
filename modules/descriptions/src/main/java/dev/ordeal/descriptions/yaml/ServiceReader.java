package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// Reads the keys that describe the nodes of one service: those below its name, or those of a file without `services`.
final class ServiceReader {
    private static final Map<String, LinkRouting> LINKS =
            new TreeMap<>(
                    Map.of(
                            "direct",
                            LinkRouting.NONE,
                            "proxy",
                            LinkRouting.ADDRESSES,
                            "http-proxy",
                            LinkRouting.HTTP_PROXY));

    private final Section service;
    private final String name;
    private final UserCommands commands;
    private final Path here;
    final List<Port> ports;
    final List<String> portNames;
    final TlsSection tls;

    /// The `Host` that clients send to this service; empty: its address.
    private final String host;

    /// @param name empty for a file without `services:`
    ServiceReader(Section file, Section service, String name, UserCommands commands) {
        this.service = service;
        this.name = name;
        this.commands = commands;
        here = commands.here;
        Optional<HttpTarget> target =
                HttpTarget.read(file).filter(to -> name.isEmpty() || name.equals(to.service()));
        List<Port> typed =
                !name.isEmpty() && service.isList("ports")
                        ? unnamedPorts()
                        : ports(
                                name.isEmpty()
                                        && target.isEmpty()
                                        && !Tests.needNoClientPort(file));
        ports = target.map(to -> to.addTo(typed)).orElse(typed);
        boolean hasClients =
                ports.stream().anyMatch(port -> port.name().equals(TestedSystem.CLIENT));
        host =
                hasClients && target.isPresent() == HttpTarget.read(file).isPresent()
                        ? SessionReader.fixedHost(file)
                        : "";
        tls = TlsSection.read(file, here).forService(target.map(HttpTarget::service).orElse(name));
        // Where the client port is missing, that is the mistake, and not each use of it.
        Stream<String> required = name.isEmpty() ? Stream.of(TestedSystem.CLIENT) : Stream.empty();
        portNames = Stream.concat(ports.stream().map(Port::name), required).distinct().toList();
    }

    /// @param shared variables of all services
    LaunchTemplate launch(Map<String, Template> shared) {
        List<String> words = new ArrayList<>(service.optionalTexts("start").orElse(List.of()));
        int argumentsAt = words.size();
        if (Stream.of("bootstrap", "join", "faults", "members").anyMatch(service::has)
                && words.contains(Formation.ARGUMENTS)) {
            argumentsAt = words.indexOf(Formation.ARGUMENTS);
            words.remove(argumentsAt);
        }
        List<Template> start =
                words.stream()
                        .map(word -> template(service, "start", beside(word), false))
                        .toList();
        Map<String, Template> environment = new LinkedHashMap<>(shared);
        environment.putAll(templates(service, "environment"));
        Map<String, Template> files = templates(service, "files");
        for (String path : files.keySet()) {
            if (Path.of(path).isAbsolute() || Path.of(path).normalize().startsWith("..")) {
                service.problem(
                        "files",
                        "files: \"%s\" must be a path in the node's own directory, such as conf/app.conf"
                                .formatted(path));
            }
        }
        return new LaunchTemplate(
                start,
                argumentsAt,
                environment,
                files,
                start.isEmpty() ? GracefulStop.DEFAULT : gracefulStop(),
                start.isEmpty() ? List.of() : dataFiles());
    }

    private List<String> dataFiles() {
        List<String> patterns = service.oneOrMore("data_files");
        for (String pattern : patterns) {
            if (!isGlob(pattern) || pattern.matches("(/|\\.\\.?/|\\{data}|\\{folder}).*")) {
                service.problem(
                        "data_files",
                        "data_files: \"%s\" must be a path or a pattern relative to {data}, such as wal/*.log"
                                .formatted(pattern));
            }
        }
        return patterns;
    }

    static boolean isGlob(String pattern) {
        try {
            var _ = FileSystems.getDefault().getPathMatcher("glob:" + pattern);
            return true;
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private GracefulStop gracefulStop() {
        String typed = service.optionalText("stop_signal").orElse("SIGTERM");
        OptionalInt signal = GracefulStop.parseSignal(typed);
        if (signal.isEmpty()) {
            service.problem(
                    "stop_signal",
                    "stop_signal must be a signal such as SIGINT or 2, not \"" + typed + "\"");
        }
        return new GracefulStop(
                signal.orElse(GracefulStop.SIGTERM),
                service.duration("stop_grace_period").orElse(GracefulStop.DEFAULT.gracePeriod()));
    }

    Readiness ready() {
        String typed = service.isList("ready") ? "" : service.optionalText("ready").orElse("tcp");
        if (service.isList("ready") || isUrl(typed)) {
            return new Readiness.Answers(question(service, "ready").orElseThrow().withHost(host));
        }
        if (portNames.isEmpty() && !service.has("ready")) {
            return new Readiness.Started();
        }
        String usual =
                portNames.isEmpty() || portNames.contains(TestedSystem.CLIENT)
                        ? TestedSystem.CLIENT
                        : portNames.getFirst();
        String port = typed.startsWith("tcp:") ? typed.substring(4) : usual;
        if (!portNames.contains(port)
                || !(typed.equalsIgnoreCase("tcp") || typed.startsWith("tcp:"))) {
            service.problem(
                    "ready",
                    "ready must be tcp, tcp:PORT with one of the ports %s, a URL such as \"http://{ip}:{client}/health\", or a command as a list; not \"%s\""
                            .formatted(portNames, typed));
        }
        return new Readiness.Accepts(port);
    }

    /// Empty if nobody can be asked who leads. Only numbered nodes have `members`.
    Optional<Leaders> leaders(NodeIdentities identities) {
        MembersSection members =
                name.isEmpty() ? service.section("members").map(this::members).orElse(null) : null;
        if (!service.isMap("leader")) {
            return question(service, "leader")
                    .map(question ->
                            new Leaders(question, LeaderFormat.DEFAULT, members, identities));
        }
        Section leader = service.section("leader").orElseThrow();
        Optional<Question> url = question(leader, "url");
        Optional<Question> command = question(leader, "command");
        LeaderFormat format =
                new LeaderFormat(
                        pointer(leader, "result"), pointer(leader, "term"), pointer(leader, "id"));
        if (leader.optionalText("log").isPresent()) {
            service.refuse(
                    "members",
                    "members needs a leader that can be asked: replace leader.log by a URL or command");
            Stream.of("result", "term", "id")
                    .forEach(key ->
                            leader.refuse(key, "leader.log takes no JSON pointer: remove " + key));
        }
        leader.nothingElse();
        if (Stream.of("url", "command", "log").filter(leader::has).count() != 1) {
            service.problem("leader", "leader needs exactly one of url, command and log");
        }
        return url.or(() -> command)
                .map(question -> new Leaders(question, format, members, identities));
    }

    /// The pattern of `leader.log`, if there is one.
    List<Pattern> leaderLines() {
        if (!service.isMap("leader")) {
            return List.of();
        }
        Section leader = service.section("leader").orElseThrow();
        try {
            return leader
                    .optionalText("log")
                    .map(typed -> typed.replaceFirst("^/(.+)/$", "$1").replace("(?P<", "(?<"))
                    .map(Pattern::compile)
                    .stream()
                    .toList();
        } catch (PatternSyntaxException e) {
            leader.problem("log", "leader.log is no regular expression: " + e.getDescription());
            return List.of();
        }
    }

    private static String pointer(Section section, String key) {
        String typed = section.optionalText(key).orElse("");
        if (!typed.isEmpty() && !typed.startsWith("/")) {
            section.problem(
                    key,
                    "leader.%s must be a JSON pointer: write %s"
                            .formatted(key, Pointers.suggest(typed)));
        }
        return typed;
    }

    record Chore(String name, String service, Work work) {
        interface Work {
            /// Returns what the node has answered, or what the command has printed. Throws if the chore has failed.
            String run(Placement node, Duration timeout) throws IOException;
        }
    }

    List<Chore> chores() {
        return List.copyOf(service.map("chores", this::chore).values());
    }

    /// @param defaultServices those in which a fault strikes that names none
    List<FaultDefinition> faults(List<String> defaultServices) {
        FaultReader reader = new FaultReader(portNames, tls, commands, this::beside);
        return List.copyOf(
                service.map(
                                "faults",
                                (faults, fault) ->
                                        reader.read(
                                                faults,
                                                fault,
                                                name.isEmpty() ? defaultServices : List.of(name),
                                                /* mayNameService= */ service.has("compose")))
                        .values());
    }

    /// Beside `compose`, the key may be `NAME:SERVICE`.
    private Chore chore(Section chores, String key) {
        String[] parts = key.split(":", name.isEmpty() && service.has("compose") ? 2 : 1);
        if (!parts[0].matches("[A-Za-z0-9_-]+")) {
            chores.problem(key, "a chore name must be a single word, not \"" + key + "\"");
        }
        Chore.Work work =
                chores.isMap(key)
                        ? PortRequest.read(
                                        chores.section(key).orElseThrow(),
                                        this,
                                        commands,
                                        /* forLeader= */ false)
                                ::sendTo
                        : question(chores, key).orElseThrow()::run;
        return new Chore(parts[0], parts.length == 2 ? parts[1] : name, work);
    }

    /// Each is named by its number.
    private List<Port> unnamedPorts() {
        return service.numbers("ports", 1, 65_535).stream()
                .distinct()
                .map(number -> new Port(number.toString(), number))
                .toList();
    }

    private List<Port> ports(boolean needsClient) {
        Map<String, Integer> numbers =
                service.map("ports", (map, port) -> map.number(port, 1, 65_535).orElse(1));
        if (needsClient) {
            service.require("ports");
        }
        if (needsClient && service.has("ports") && !numbers.containsKey(TestedSystem.CLIENT)) {
            service.problem(
                    "ports",
                    "ports has no client: add the port that clients connect to,  client: 8000");
        }
        numbers.forEach((port, number) -> {
            if (!port.matches("[a-z][a-z0-9_-]*")) {
                service.problem(
                        "ports",
                        "a port name must consist of lowercase letters, not \"" + port + "\"");
            } else if (Template.SIMPLE.contains(port)) {
                service.problem(
                        "ports",
                        "a port cannot be called %s, since {%s} is a built-in placeholder: rename it"
                                .formatted(port, port));
            } else if (Collections.frequency(numbers.values(), number) > 1) {
                String twice = "ports has the number " + number + " twice";
                service.problem("ports", twice + ": each port of a node needs a different number");
            }
        });
        return numbers.entrySet().stream().map(it -> new Port(it.getKey(), it.getValue())).toList();
    }

    LinkRouting links() {
        String typed = service.optionalText("links").orElse("direct");
        LinkRouting routing = LINKS.get(typed.toLowerCase(Locale.ROOT));
        if (routing == null) {
            String known = String.join(", ", LINKS.keySet());
            service.problem("links", "links must be one of " + known + ", not \"" + typed + "\"");
            return LinkRouting.NONE;
        }
        if (routing != LinkRouting.NONE && !portNames.contains(TestedSystem.PEER)) {
            service.problem(
                    "links",
                    "links: %s needs a port named peer, on which nodes listen for each other: add it to ports, or leave links out"
                            .formatted(typed));
        }
        return routing;
    }

    private static boolean isUrl(String typed) {
        return typed.startsWith("http://") || typed.startsWith("https://");
    }

    /// Reads a question to a node: an address, or a list with a command.
    Optional<Question> question(Section section, String key) {
        if (section.isList(key)) {
            return Optional.of(
                    new Question(
                            false, command(section, key, section.texts(key), false), commands));
        }
        return section.optionalText(key)
                .map(typed -> {
                    if (!isUrl(typed)) {
                        section.problem(
                                key,
                                "%s must be a URL such as \"http://{ip}:{client}/%s\", or a command as a list; not \"%s\""
                                        .formatted(key, key, typed));
                    }
                    return new Question(
                            true,
                            command(section, key, List.of(typed), false),
                            commands,
                            "",
                            tls.tls());
                });
    }

    private MembersSection members(Section members) {
        if (!service.has("leader")) {
            service.problem(
                    "members",
                    "members needs leader, because the leader is asked for them: add  leader: \"http://{ip}:{client}/leader\"");
        }
        return MembersSection.read(
                members, this, commands, service.has("attach") || service.has("compose"));
    }

    Map<String, Template> templates(Section section, String key) {
        return section.map(key, (map, entry) -> template(section, key, map.text(entry), false));
    }

    List<Template> command(Section section, String key, List<String> words, boolean forLeader) {
        return words.stream().map(word -> template(section, key, word, forLeader)).toList();
    }

    Template template(Section section, String key, String text, boolean forLeader) {
        return Template.read(
                section,
                key,
                commands.settings.fill(section, key, text),
                here,
                portNames,
                forLeader);
    }

    /// Replaces a word that names a file beside `ordeal.yaml` by its path, because nodes run in their own folders.
    private String beside(String word) {
        Path file = here.resolve(word);
        return !word.isEmpty() && Files.isRegularFile(file)
                ? file.toString().replace("{", "{{").replace("}", "}}")
                : word;
    }
}
