package dev.ordeal.systems.operations;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.systems.http.HttpSession;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An operation as an HTTP request.
///
/// @param credentials `USER:PASSWORD` for basic authentication; empty: none
/// @param body a text, or JSON
public record HttpCall(
        String method,
        String path,
        Map<String, String> headers,
        String credentials,
        JsonNode body,
        Statuses statuses,
        Reading reading)
        implements Call {
    private static final String CONTENT_TYPE = "Content-Type";
    private static final int MOST_QUOTED = 200;
    private static final Pattern COMPRESSION = Pattern.compile("(?i)gzip|deflate|br|zstd|compress");
    private static final Pattern BEGINS_AS_JSON = Pattern.compile("\\s*(\\{\\s*([\"}]|$)|[\\[\"])");

    /// Where a response has what.
    ///
    /// @param result a JSON pointer; empty: the whole body
    /// @param version a JSON pointer, or the name of a header; empty: there is none
    public record Reading(String result, boolean isBase64, String version) {}

    @Override
    public Set<String> variables() {
        return new TreeSet<>(
                Variables.namesIn(path + " " + headers.values() + " " + credentials + " " + body));
    }

    /// Whether its method promises to change nothing.
    public boolean isSafe() {
        return List.of("GET", "HEAD", "OPTIONS", "PROPFIND", "REPORT").contains(method);
    }

    /// The request as the description has it, without its query, which may have a password.
    String title() {
        return method + " " + path.split("\\?", 2)[0];
    }

    /// A field in the body of a form. Its placeholders are encoded when they are filled.
    public static String formField(String name, String value) {
        return Variables.encodeLiterals(name, HttpCall::inUrl)
                + "="
                + Variables.encodeLiterals(value, HttpCall::inUrl);
    }

    /// Sends the request. The version in the response goes into the variables.
    Completion send(
            HttpSession session, Variables variables, long deadlineNanos, ResponseNotes notes) {
        Reply reply;
        try {
            HttpSession.Response response = session.send(request(variables), deadlineNanos);
            Completion outcome = outcome(response, whole -> quoted(whole.status(), whole.body()));
            if (outcome instanceof Completion.Ok && !statuses.meansAbsent(response)) {
                readVersion(response, variables);
            }
            reply = new Reply(outcome, errorKind(response), response, Map.of(), false);
        } catch (IOException e) {
            reply = Reply.of(e);
        }
        return notes.add(1, List.of(reply)).outcome();
    }

    /// What kind of error a response is, if it is one.
    ErrorKind errorKind(HttpSession.Response response) {
        if (mayBeCutOff(response)) {
            return ErrorKind.OTHER;
        }
        return isListedAsOk(response)
                ? ErrorKind.UNEXPECTED_RESPONSE
                : ErrorKind.ofStatus(response.status());
    }

    /// @param quote gives the text of a response for an error
    Completion outcome(
            HttpSession.Response response, Function<HttpSession.Response, String> quote) {
        Supplier<String> quoted = () -> quote.apply(response);
        Optional<String> problem = whyUnreliable(response, quoted);
        if (problem.isPresent()) {
            return new Completion.Unknown(problem.get());
        }
        return switch (statuses.of(response).orElse(null)) {
            case OK -> result(response, quoted);
            case ABSENT -> Completion.saw(null);
            case REFUSED -> new Completion.Refused(Completion.NO_VERSION);
            case FAIL -> new Completion.Failed(quoted.get());
            case null -> new Completion.Unknown(quoted.get());
        };
    }

    /// Why the body cannot be trusted; empty if it can, or if the outcome does not depend on it.
    private Optional<String> whyUnreliable(HttpSession.Response response, Supplier<String> quoted) {
        if (!needsBody(response)) {
            return Optional.empty();
        }
        String encoding = response.headers().getOrDefault("Content-Encoding", "");
        if (!response.body().isEmpty() && COMPRESSION.matcher(encoding).find()) {
            return Optional.of(
                    "HTTP %s has a body in %s, which is not decoded"
                            .formatted(response.status(), encoding));
        }
        return mayBeCutOff(response)
                ? Optional.of(
                        "the response has no Content-Length, and may be cut off: " + quoted.get())
                : Optional.empty();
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
                        || BEGINS_AS_JSON.matcher(response.body()).lookingAt())
                && !isCompleteJson(response.body());
    }

    private static boolean isCompleteJson(String body) {
        try {
            return !Variables.JSON.readTree(body).isMissingNode();
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    HttpSession.Request request(Variables variables) {
        Map<String, String> filled = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.forEach((name, text) -> filled.put(name, variables.fill(text, HttpCall::inHeader)));
        if (!credentials.isEmpty()) {
            filled.put(
                    "Authorization",
                    "Basic " + JsonApi.base64(variables.fill(credentials, Variables::text)));
        }
        filled.putIfAbsent("Accept-Encoding", "identity");
        if (!body.isTextual() || BEGINS_AS_JSON.matcher(body.asText()).lookingAt()) {
            filled.putIfAbsent(CONTENT_TYPE, "application/json");
        } else if (!body.asText().isEmpty()) {
            filled.putIfAbsent(CONTENT_TYPE, "text/plain; charset=utf-8");
        }
        return new HttpSession.Request(
                method,
                variables.fill(path, HttpCall::inUrl),
                filled,
                body(variables, filled.getOrDefault(CONTENT_TYPE, "")));
    }

    private String body(Variables variables, String type) {
        if (!body.isTextual()) {
            return variables.fill(body).toString();
        }
        if (type.contains("json")) {
            return variables.fill(body.asText(), HttpCall::inJson);
        }
        return variables.fill(
                body.asText(), type.contains("urlencoded") ? HttpCall::inUrl : Variables::text);
    }

    private static String inUrl(@Nullable Object value) {
        return URLEncoder.encode(Variables.text(value), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String inHeader(@Nullable Object value) {
        String text = Variables.text(value);
        return text.matches("[ -~]*") ? text : inUrl(text);
    }

    /// The quotes around a text are the user's.
    private static String inJson(@Nullable Object value) {
        String json = Variables.JSON.valueToTree(value).toString();
        return value instanceof String ? json.substring(1, json.length() - 1) : json;
    }

    void readVersion(HttpSession.Response response, Variables variables) {
        if (!reading.version.isEmpty()) {
            variables.put(
                    Variables.VERSION,
                    reading.version.startsWith("/")
                            ? Variables.JSON.convertValue(
                                    parsed(response.body()).at(reading.version), Object.class)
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
                        ? JsonApi.text(result)
                        : Variables.JSON.convertValue(result, Object.class));
    }

    /// A body that is no JSON is a text, and an empty one is missing.
    static JsonNode parsed(String body) {
        try {
            return Variables.JSON.readTree(body);
        } catch (JsonProcessingException e) {
            return TextNode.valueOf(body.stripTrailing());
        }
    }

    static String quoted(int status, String body) {
        String text = ("HTTP " + status + " " + body).replaceAll("\\s+", " ").strip();
        return text.length() > MOST_QUOTED ? text.substring(0, MOST_QUOTED) + "…" : text;
    }
}
