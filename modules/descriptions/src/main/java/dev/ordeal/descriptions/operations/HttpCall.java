package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.descriptions.http.Payload;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.ResponseLog;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An operation as an HTTP request, and what its responses mean.
///
/// @param path begins with a slash, or with the placeholder of a kept URL
/// @param credentials `USER:PASSWORD` for basic authentication; empty: none
public record HttpCall(
        String method,
        String path,
        Map<String, String> headers,
        String credentials,
        RequestBody body,
        Statuses statuses,
        Reading reading,
        Following following)
        implements Call {
    private static final int MOST_QUOTED = 200;

    /// Where a response has what.
    ///
    /// @param result a JSON pointer; empty: the whole body
    /// @param version a JSON pointer, or the name of a header; empty: there is none
    /// @param expectsWholeList whether it matters if the result goes on in further pages
    /// @param mayBeAbsent whether a body without any data, such as `{}`, says that there is no value
    public record Reading(
            String result,
            boolean isBase64,
            String version,
            Dialect dialect,
            boolean expectsWholeList,
            boolean mayBeAbsent) {}

    public enum Dialect {
        PLAIN,
        GRAPHQL,
        /// GraphQL without a mutation.
        GRAPHQL_QUERY
    }

    @Override
    public Set<String> variables() {
        Polling polling = following.polling();
        return new TreeSet<>(
                Variables.namesIn(
                        String.join(
                                " ",
                                path,
                                headers.values().toString(),
                                credentials,
                                body.texts(),
                                reading.result,
                                reading.version,
                                polling == null ? "" : polling.until().values().toString())));
    }

    /// The same call with the placeholders in the pointer of its result filled.
    HttpCall withPointers(Variables variables) {
        Reading filled =
                new Reading(
                        variables.fillPointer(reading.result),
                        reading.isBase64,
                        reading.version,
                        reading.dialect,
                        reading.expectsWholeList,
                        reading.mayBeAbsent);
        return new HttpCall(method, path, headers, credentials, body, statuses, filled, following);
    }

    /// Whether the response is listed as a success, but lacks what the description takes from it.
    boolean cannotRead(Reply reply) {
        HttpSession.Response response = reply.response();
        return reply.outcome() instanceof Completion.Unknown
                && reply.errorKind() == ErrorKind.UNEXPECTED_RESPONSE
                && following.polling() == null
                && following.pages() == null
                && response != null
                && isListedAsOk(response);
    }

    /// Whether the response says that there is no value, by its status or by its empty body.
    boolean meansAbsent(HttpSession.Response response) {
        return statuses.meansAbsent(response) || isEmptyAnswer(response);
    }

    /// Whether a successful response has neither the result nor any other data. A misspelt pointer does not look like
    /// this for long, because the body has data once the key has a value.
    private boolean isEmptyAnswer(HttpSession.Response response) {
        if (!reading.mayBeAbsent
                || following.polling() != null
                || following.pages() != null
                || !isListedAsOk(response)) {
            return false;
        }
        JsonNode body = parsed(response.body());
        return hasNoData(body) && body.at(reading.result).isMissingNode();
    }

    private static boolean hasNoData(JsonNode json) {
        return json.isNull()
                || (json.isContainerNode() && json.valueStream().allMatch(HttpCall::hasNoData));
    }

    /// Whether it promises to change nothing.
    public boolean isSafe() {
        return List.of("GET", "HEAD", "OPTIONS", "PROPFIND", "REPORT").contains(method)
                || reading.dialect == Dialect.GRAPHQL_QUERY;
    }

    public boolean hasKeptUrl() {
        return path.startsWith("{");
    }

    /// Whether it is always one request to the client's own server.
    public boolean isSingleRequest() {
        return following.equals(Following.NONE) && !hasKeptUrl();
    }

    /// The request as the description has it, without its query, which may have a password.
    String title() {
        return method + " " + path.split("\\?", 2)[0];
    }

    /// Sends a [single request][#isSingleRequest] without a session. The version in the response goes into the variables.
    Completion send(HttpSession session, Variables variables, long deadlineNanos, ResponseLog log) {
        int entry = log.sent(1, 1);
        Reply reply;
        try {
            HttpSession.Response response = session.send(request(variables), deadlineNanos);
            log.received(entry, response.status());
            reply = reply(response, whole -> quoted(whole.status(), whole.body()));
            if (reply.outcome() instanceof Completion.Ok && !meansAbsent(response)) {
                readVersion(response, variables);
            }
        } catch (IOException e) {
            reply = Reply.of(e);
        }
        reply.decide(log);
        if (cannotRead(reply)) {
            log.noteUnreadable();
        }
        return reply.outcome();
    }

    /// A reply without kept values.
    ///
    /// @param quote gives the text of a response for an error
    Reply reply(HttpSession.Response response, Function<HttpSession.Response, String> quote) {
        Completion outcome = outcome(response, () -> quote.apply(response));
        Reply reply = new Reply(outcome, errorKind(response), response, Map.of(), false, "");
        return reply.rows()
                .filter(rows -> following.pages() == null)
                .map(rows -> reply.naming(nextPage(response, rows.size())))
                .orElse(reply);
    }

    /// As [NextPage#in].
    String nextPage(HttpSession.Response response, int rows) {
        return reading.expectsWholeList ? NextPage.in(response, reading.result, rows) : "";
    }

    private ErrorKind errorKind(HttpSession.Response response) {
        if (mayBeCutOff(response)) {
            return ErrorKind.OTHER;
        }
        if (!graphQlErrors(response).isEmpty()) {
            return ErrorKind.GRAPHQL_ERROR;
        }
        return isListedAsOk(response)
                ? ErrorKind.UNEXPECTED_RESPONSE
                : ErrorKind.ofStatus(response.status());
    }

    private Completion outcome(HttpSession.Response response, Supplier<String> quoted) {
        if (needsBody(response) && !response.undecodable().isEmpty()) {
            return new Completion.Unknown(
                    "HTTP %s has %s".formatted(response.status(), response.undecodable()));
        }
        if (mayBeCutOff(response)) {
            return new Completion.Unknown(
                    "the response has no Content-Length, and may be cut off: " + quoted.get());
        }
        List<JsonNode> errors = graphQlErrors(response);
        Optional<Statuses.Meaning> meaning =
                errors.isEmpty()
                        ? statuses.of(response)
                        : statuses.ofErrors(response.status(), errors);
        return switch (meaning.orElse(null)) {
            case OK -> isEmptyAnswer(response) ? Completion.saw(null) : result(response, quoted);
            case ABSENT -> Completion.saw(null);
            case REFUSED -> new Completion.Refused(Completion.NO_VERSION);
            case FAIL -> new Completion.Failed(quoted.get());
            case null ->
                    new Completion.Unknown(
                            errors.isEmpty()
                                    ? explainUnlisted(response, quoted.get())
                                    : "%s is a GraphQL error: if it is a regular answer, add  refused: [%s TEXT]  with a text of the error"
                                            .formatted(quoted.get(), response.status()));
        };
    }

    /// Returns the error for a response without a meaning. A conflict comes before the body, because long errors are cut.
    private String explainUnlisted(HttpSession.Response response, String quoted) {
        return statuses.describeConflict(response)
                .map(entries -> HttpOutcomes.CONFLICT + entries + ": " + quoted)
                .orElse(quoted);
    }

    /// None if the status already says that the request was not done.
    private List<JsonNode> graphQlErrors(HttpSession.Response response) {
        return reading.dialect != Dialect.PLAIN
                        && (response.status() < 300 || isListedAsOk(response))
                ? GraphQl.errors(response.body())
                : List.of();
    }

    private boolean needsBody(HttpSession.Response response) {
        return statuses.dependsOnMissingText(response) || isListedAsOk(response);
    }

    private boolean isListedAsOk(HttpSession.Response response) {
        return statuses.of(response).equals(Optional.of(Statuses.Meaning.OK));
    }

    private boolean mayBeCutOff(HttpSession.Response response) {
        return response.isCloseDelimited()
                && needsBody(response)
                && (statuses.dependsOnMissingText(response)
                        || reading.dialect != Dialect.PLAIN
                        || RequestBody.BEGINS_AS_JSON.matcher(response.body()).lookingAt())
                && !isCompleteJson(response.body());
    }

    private static boolean isCompleteJson(String body) {
        try {
            return !EXACT_JSON.readTree(body).isMissingNode();
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    /// The path of the request is a whole URL if the call has a kept one.
    ///
    /// @throws ConnectException if it cannot be sent
    HttpSession.Request request(Variables variables) throws ConnectException {
        Map<String, String> filled = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.forEach((name, text) -> filled.put(name, variables.fill(text, HttpCall::inHeader)));
        if (!credentials.isEmpty()) {
            filled.put(
                    "Authorization",
                    "Basic "
                            + Variables.encodeBase64(variables.fill(credentials, Variables::text)));
        }
        filled.putIfAbsent("Accept-Encoding", "identity");
        Payload payload = body.fill(variables, filled);
        return new HttpSession.Request(method, target(variables), filled, payload);
    }

    private String target(Variables variables) throws ConnectException {
        String placeholder = hasKeptUrl() ? path.substring(0, path.indexOf('}') + 1) : "";
        String url = variables.fill(placeholder, Variables::text);
        if (hasKeptUrl() && !Urls.isRooted(url)) {
            throw new ConnectException(
                    "not sent: %s is neither a URL nor a path that begins with /"
                            .formatted(placeholder));
        }
        return url + variables.fill(path.substring(placeholder.length()), Urls::encoded);
    }

    private static String inHeader(@Nullable Object value) {
        String text = Variables.text(value);
        return text.matches("[ -~]*") ? text : Urls.encoded(text);
    }

    void readVersion(HttpSession.Response response, Variables variables) {
        if (!reading.version.isEmpty()) {
            variables.put(
                    Variables.VERSION,
                    reading.version.startsWith("/")
                            ? EXACT_JSON.convertValue(
                                    parsed(response.body())
                                            .at(variables.fillPointer(reading.version)),
                                    Object.class)
                            : response.headers().get(reading.version));
        }
    }

    private Completion result(HttpSession.Response response, Supplier<String> quoted) {
        JsonNode result = parsed(response.body()).at(reading.result);
        if (result.isMissingNode()) {
            return reading.result.isEmpty()
                    ? Completion.done()
                    : new Completion.Unknown("no " + reading.result + " in " + quoted.get());
        }
        return Completion.saw(
                reading.isBase64 && result.isTextual()
                        ? new String(
                                Base64.getDecoder().decode(result.asText()), StandardCharsets.UTF_8)
                        : EXACT_JSON.convertValue(result, Object.class));
    }

    /// A body that is no JSON is a text, and an empty one is missing.
    static JsonNode parsed(String body) {
        try {
            return EXACT_JSON.readTree(body);
        } catch (JsonProcessingException e) {
            return TextNode.valueOf(body.stripTrailing());
        }
    }

    public static String quoted(int status, String body) {
        String text = ("HTTP " + status + " " + body).replaceAll("\\s+", " ").strip();
        return text.length() > MOST_QUOTED ? text.substring(0, MOST_QUOTED) + "…" : text;
    }
}
