package dev.ordeal.descriptions.operations;

import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Transcript;
import java.util.regex.Pattern;

/// Writes requests and responses into a transcript, as `curl -v` shows them.
record RequestLog(Transcript transcript) {
    private static final Pattern SHOWN_HEADERS =
            Pattern.compile(
                    "(?i)content-(type|encoding)|location|link|retry-after|etag|www-authenticate");

    void add(Flow.Step step, HttpSession.Request request, Reply reply) {
        transcript.add("> " + request.method() + " " + request.path());
        request.headers()
                .forEach((name, value) -> {
                    if (!value.equals("identity")) {
                        transcript.add("> " + name + ": " + value);
                    }
                });
        addBody("> ", request.body().text());
        HttpSession.Response response = reply.response();
        if (response != null) {
            addResponse(
                    step,
                    response,
                    reply.outcome() instanceof Completion.Unknown && !step.keep().isEmpty());
        }
        reply.kept().forEach((name, value) -> transcript.addValue("kept " + name, value));
    }

    /// @param lacksValue whether a value to keep was not found, which may be in any header
    private void addResponse(Flow.Step step, HttpSession.Response response, boolean lacksValue) {
        transcript.add("< " + response.status());
        response.headers()
                .forEach((name, value) -> {
                    boolean isKept =
                            step.keep().values().stream()
                                    .anyMatch(keep -> keep.place().equalsIgnoreCase(name));
                    if ((lacksValue || isKept || SHOWN_HEADERS.matcher(name).matches())
                            && !name.equalsIgnoreCase("Set-Cookie")) {
                        transcript.add("< " + name + ": " + value);
                    }
                });
        for (String cookie : response.setCookies()) {
            transcript.add("< Set-Cookie: " + cookie);
        }
        addBody("< ", response.body());
    }

    void add(SqlCall call, Variables variables) {
        call.statements().forEach(statement -> addBody("> ", statement));
        call.variables().forEach(name -> transcript.addValue("with " + name, variables.get(name)));
    }

    private void addBody(String prefix, String body) {
        if (!body.isBlank()) {
            transcript.add(prefix + body.strip());
        }
    }
}
