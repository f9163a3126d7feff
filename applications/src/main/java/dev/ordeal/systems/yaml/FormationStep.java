package dev.ordeal.systems.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.FormsCluster;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.http.HttpSession;
import dev.ordeal.systems.http.Payload;
import dev.ordeal.systems.operations.HttpCall;
import dev.ordeal.systems.operations.Statuses;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A request or command of `bootstrap` or `join`.
sealed interface FormationStep {
    Duration TIMEOUT = Duration.ofSeconds(10);

    /// Tries it once.
    ///
    /// @param node the node that bootstraps or joins
    /// @throws IOException with the answer, if it has not succeeded
    void run(NodeId node, NodeId leader, FormsCluster.Started cluster) throws IOException;

    /// Empty if the section has neither `http` nor `command`.
    static Optional<FormationStep> read(Section step, ServiceReader reader, UserCommands commands) {
        Optional<List<String>> command = step.optionalTexts("command");
        Optional<String> http = step.optionalText("http");
        if (http.isEmpty()) {
            return command.map(
                    words -> new Command(reader.command(step, "command", words, true), commands));
        }
        step.refuse("command", "http and command cannot be combined: list them under steps");
        return Optional.of(Request.read(step, http.get().strip(), reader));
    }

    /// The same placement, in which `{peers:…}` lists only the nodes that have been started.
    private static Placement amongStarted(Placement node, FormsCluster.Started cluster) {
        return new Placement(
                node.id(),
                new TreeSet<>(cluster.nodes()),
                node.addresses(),
                node.listen(),
                node.directory(),
                node.routes(),
                node.container(),
                node.firstStart());
    }

    /// Runs on the machine of the node.
    record Command(List<Template> words, UserCommands commands) implements FormationStep {
        @Override
        public void run(NodeId node, NodeId leader, FormsCluster.Started cluster)
                throws IOException {
            List<String> command =
                    Template.command(
                            words,
                            amongStarted(commands.seen(cluster.outside(node)), cluster),
                            commands.seen(cluster.outside(leader)));
            Shell.Exit exit = commands.onNode(node, command, TIMEOUT);
            if (Question.answer(command, exit).isEmpty()) {
                throw new IOException(
                        "%s ended with exit code %s: %s"
                                .formatted(
                                        String.join(" ", command),
                                        exit.code(),
                                        (exit.output() + " " + exit.errors()).strip()));
            }
        }
    }

    /// Goes to the client port of the leader.
    ///
    /// @param templates for the path and for each text in the headers and the body
    record Request(
            String method,
            String path,
            Map<String, String> headers,
            JsonNode body,
            Statuses ok,
            Map<String, Template> templates)
            implements FormationStep {
        /// These say that the request itself is wrong, so repeating it would not help.
        private static final List<Integer> MISTAKES = List.of(401, 404, 405, 415, 422);

        private static Request read(Section step, String typed, ServiceReader reader) {
            if (!typed.matches("[A-Z]+ +/[!-~]*")) {
                step.problem(
                        "http",
                        "http must be a method and a path, such as \"POST /join?id={id}\"; not \"%s\""
                                .formatted(typed));
            }
            String path = typed.substring(typed.lastIndexOf(' ') + 1);
            Map<String, String> headers = step.map("headers", Section::text);
            JsonNode body = step.json("body").orElse(TextNode.valueOf(""));
            Map<String, Template> templates = new HashMap<>();
            templates.put(path, reader.template(step, "http", path, true));
            headers.values()
                    .forEach(text ->
                            templates.put(text, reader.template(step, "headers", text, true)));
            textsIn(body)
                    .forEach(
                            text -> templates.put(text, reader.template(step, "body", text, true)));
            List<Statuses.Rule> ok = CallReader.rules(step, "ok", Statuses.Meaning.OK);
            return new Request(
                    typed.split(" ", 2)[0],
                    path,
                    headers,
                    body,
                    new Statuses(
                            ok.isEmpty()
                                    ? List.of(new Statuses.Rule("2xx", "", Statuses.Meaning.OK))
                                    : ok),
                    templates);
        }

        private static Stream<String> textsIn(JsonNode json) {
            return json.isTextual()
                    ? Stream.of(json.asText())
                    : Stream.concat(
                            json.propertyStream().map(Map.Entry::getKey),
                            json.valueStream().flatMap(Request::textsIn));
        }

        @Override
        public void run(NodeId node, NodeId leader, FormsCluster.Started cluster)
                throws IOException {
            Placement place = amongStarted(cluster.inside(node), cluster);
            HttpSession.Request request =
                    request(text ->
                            Objects.requireNonNull(templates.get(text))
                                    .fill(place, cluster.inside(leader)));
            try (HttpSession session =
                    new HttpSession(cluster.outside(leader).address(TestedSystem.CLIENT))) {
                HttpSession.Response response =
                        session.send(request, System.nanoTime() + TIMEOUT.toNanos());
                if (ok.of(response).isPresent()) {
                    return;
                }
                String answer =
                        "%s answered %s %s with %s"
                                .formatted(
                                        leader,
                                        method,
                                        request.path(),
                                        HttpCall.quoted(response.status(), response.body()));
                if (MISTAKES.contains(response.status())) {
                    throw new ClusterException(
                            answer + ": correct the request under bootstrap or join");
                }
                throw new IOException(answer);
            }
        }

        private HttpSession.Request request(UnaryOperator<String> fill) {
            String text =
                    body.isTextual() ? fill.apply(body.asText()) : filled(body, fill).toString();
            Map<String, String> sent = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            if (!body.isTextual() || text.startsWith("{") || text.startsWith("[")) {
                sent.put("Content-Type", "application/json");
            }
            headers.forEach((name, value) -> sent.put(name, fill.apply(value)));
            return new HttpSession.Request(method, fill.apply(path), sent, Payload.of(text));
        }

        /// A value that is only `{n}` or a port becomes a number.
        private static JsonNode filled(JsonNode template, UnaryOperator<String> fill) {
            JsonNodeFactory json = JsonNodeFactory.instance;
            if (template.isObject()) {
                ObjectNode object = json.objectNode();
                template.forEachEntry(
                        (name, value) -> object.set(fill.apply(name), filled(value, fill)));
                return object;
            }
            if (template.isArray()) {
                return json.arrayNode()
                        .addAll(template.valueStream().map(value -> filled(value, fill)).toList());
            }
            if (!template.isTextual()) {
                return template;
            }
            String text = fill.apply(template.asText());
            return template.asText().matches("\\{[\\w-]+}") && text.matches("\\d{1,5}")
                    ? json.numberNode(Integer.parseInt(text))
                    : json.textNode(text);
        }
    }
}
