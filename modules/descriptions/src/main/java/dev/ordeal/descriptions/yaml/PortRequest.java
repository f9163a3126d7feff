package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// An HTTP request to a port of a node, written like a step of a fault: `{http: POST /compact}`. Chores and the operations under
/// `members` can be such requests.
///
/// @param templates by the texts of the request
record PortRequest(
        NodeRequest request,
        String port,
        TlsSection tls,
        Map<String, Template> templates,
        UserCommands commands) {
    /// @param forLeader whether the texts may have placeholders for the leader
    static PortRequest read(
            Section keys, ServiceReader reader, UserCommands commands, boolean forLeader) {
        Map<String, Template> templates = new HashMap<>();
        keys.require("http");
        NodeRequest request =
                NodeRequest.read(
                        keys,
                        keys.optionalText("http").orElse("GET /").strip(),
                        (key, text) ->
                                templates.put(text, reader.template(keys, key, text, forLeader)));
        String port = NodeRequest.readPort(keys, reader.portNames);
        keys.nothingElse();
        return new PortRequest(request, port, reader.tls, templates, commands);
    }

    /// Sends the request to a node, and returns the body of the answer.
    ///
    /// @throws IOException also if the answer is no success
    String sendTo(Placement node, Duration timeout) throws IOException {
        Placement seen = commands.seen(node);
        return request.sendAndRequireSuccess(
                        tls.endpoint(port, node.address(port)),
                        text -> getTemplate(text).fill(seen),
                        commands.secrets(),
                        timeout)
                .body();
    }

    /// Sends a request about a node to the leader, and returns whether the answer is a success.
    boolean sendToLeader(Placement node, Placement leader, Duration timeout) throws IOException {
        HttpSession.Response response =
                request.send(
                        tls.endpoint(port, leader.address(port)),
                        text -> getTemplate(text).fill(node, commands.seen(leader)),
                        commands.secrets(),
                        timeout);
        return request.ok().of(response).isPresent();
    }

    private Template getTemplate(String text) {
        return Objects.requireNonNull(templates.get(text));
    }
}
