package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// An operation under `members`, such as `add` or `transfer`: a command on this machine, or a request to the leader.
sealed interface MemberOperation {
    /// Tries it once, and returns whether it has succeeded.
    ///
    /// @param node the node that it concerns, with the addresses at which the other nodes reach it
    /// @param leader as seen from this machine
    boolean run(Placement node, Placement leader, Duration timeout) throws IOException;

    /// Reads a command as a list, or a request as a map. Returns empty if the key is missing.
    static Optional<MemberOperation> read(
            Section members, String key, ServiceReader reader, UserCommands commands) {
        if (!members.isMap(key)) {
            return members.optionalTexts(key)
                    .filter(words -> !words.isEmpty())
                    .map(words -> new Command(reader.command(members, key, words, true), commands));
        }
        Section keys = members.section(key).orElseThrow();
        Map<String, Template> templates = new HashMap<>();
        keys.require("http");
        NodeRequest request =
                NodeRequest.read(
                        keys,
                        keys.optionalText("http").orElse("GET /").strip(),
                        (part, text) ->
                                templates.put(text, reader.template(keys, part, text, true)));
        String port = NodeRequest.readPort(keys, reader.portNames);
        keys.nothingElse();
        return Optional.of(new Request(request, port, reader.tls, templates, commands));
    }

    /// A program that runs on this machine, and succeeds with exit code 0.
    record Command(List<Template> words, UserCommands commands) implements MemberOperation {
        @Override
        public boolean run(Placement node, Placement leader, Duration timeout) throws IOException {
            List<String> command = Template.command(words, node, commands.seen(leader));
            return Question.answer(command, commands.asClient(command, Map.of(), timeout))
                    .isPresent();
        }
    }

    /// An HTTP request to a port of the leader.
    ///
    /// @param templates by the texts of the request
    record Request(
            NodeRequest request,
            String port,
            TlsSection tls,
            Map<String, Template> templates,
            UserCommands commands)
            implements MemberOperation {
        @Override
        public boolean run(Placement node, Placement leader, Duration timeout) throws IOException {
            Endpoint endpoint = tls.endpoint(port, leader.address(port));
            HttpSession.Response response =
                    request.send(
                            endpoint,
                            text ->
                                    Objects.requireNonNull(templates.get(text))
                                            .fill(node, commands.seen(leader)),
                            commands.secrets(),
                            timeout);
            return request.ok().of(response).isPresent();
        }
    }
}
