package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A chore that is written like a step of a fault: `{http: POST /compact}`.
///
/// @param templates by the texts of the request
record ChoreRequest(
        NodeRequest request,
        String port,
        TlsSection tls,
        Map<String, Template> templates,
        UserCommands commands)
        implements ServiceReader.Chore.Work {

    static ChoreRequest read(
            Section chore, ServiceReader reader, List<String> ports, UserCommands commands) {
        Map<String, Template> templates = new HashMap<>();
        chore.require("http");
        NodeRequest request =
                NodeRequest.read(
                        chore,
                        chore.optionalText("http").orElse("GET /").strip(),
                        (key, text) ->
                                templates.put(text, reader.template(chore, key, text, false)));
        String port = NodeRequest.readPort(chore, ports);
        chore.nothingElse();
        return new ChoreRequest(request, port, reader.tls, templates, commands);
    }

    @Override
    public String run(Placement node, Duration timeout) throws IOException {
        Placement seen = commands.seen(node);
        return request.sendAndRequireSuccess(
                        tls.endpoint(port, node.address(port)),
                        text -> Objects.requireNonNull(templates.get(text)).fill(seen),
                        commands.secrets(),
                        timeout)
                .body();
    }
}
