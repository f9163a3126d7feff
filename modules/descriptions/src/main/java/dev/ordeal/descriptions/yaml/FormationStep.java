package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.descriptions.operations.HttpCall;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.FormsCluster;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// A request or command of `bootstrap` or `join`.
sealed interface FormationStep {
    Duration TIMEOUT = Duration.ofSeconds(10);

    /// Tries it once.
    ///
    /// @param node the node that bootstraps or joins
    /// @throws IOException with the answer, if it has not succeeded
    void run(NodeId node, NodeId leader, FormsCluster.Started cluster) throws IOException;

    /// Empty if the section has neither `http:` nor `command:`.
    static Optional<FormationStep> read(Section step, ServiceReader reader, UserCommands commands) {
        Optional<List<String>> command = step.optionalTexts("command");
        Optional<String> http = step.optionalText("http");
        if (http.isEmpty()) {
            return command.map(
                    words -> new Command(reader.command(step, "command", words, true), commands));
        }
        step.refuse("command", "http and command cannot be combined: list them under steps");
        return Optional.of(Request.read(step, http.get().strip(), reader, commands));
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
                node.firstStart(),
                node.wipes());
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
            NodeRequest request,
            TlsSection tls,
            Map<String, Template> templates,
            UserCommands commands)
            implements FormationStep {

        /// These say that the request itself is wrong, so repeating it would not help.
        private static final List<Integer> MISTAKES = List.of(401, 404, 405, 415, 422);

        private static Request read(
                Section step, String typed, ServiceReader reader, UserCommands commands) {
            Map<String, Template> templates = new HashMap<>();
            NodeRequest request =
                    NodeRequest.read(
                            step,
                            typed,
                            (key, text) ->
                                    templates.put(text, reader.template(step, key, text, true)));
            return new Request(request, reader.tls, templates, commands);
        }

        @Override
        public void run(NodeId node, NodeId leader, FormsCluster.Started cluster)
                throws IOException {
            Placement place = amongStarted(cluster.inside(node), cluster);
            UnaryOperator<String> fill =
                    text ->
                            Objects.requireNonNull(templates.get(text))
                                    .fill(place, cluster.inside(leader));
            Address address = cluster.outside(leader).address(TestedSystem.CLIENT);
            HttpSession.Response response =
                    request.send(
                            tls.endpoint(TestedSystem.CLIENT, address),
                            fill,
                            commands.secrets(),
                            TIMEOUT);
            if (request.ok().of(response).isPresent()) {
                return;
            }
            String answer =
                    "%s answered %s %s with %s"
                            .formatted(
                                    leader,
                                    request.method(),
                                    fill.apply(request.path()),
                                    HttpCall.quoted(response.status(), response.body()));
            if (MISTAKES.contains(response.status())) {
                throw new ClusterException(
                        answer + ": correct the request under bootstrap or join");
            }
            throw new IOException(answer);
        }
    }
}
