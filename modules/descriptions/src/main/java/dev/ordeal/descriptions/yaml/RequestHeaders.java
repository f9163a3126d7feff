package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.operations.Variables;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// The keys `headers` and `basic_auth`, of one request or of all.
///
/// @param credentials `USER:PASSWORD`; empty: there are none
record RequestHeaders(Map<String, String> byName, String credentials) {
    static final RequestHeaders NONE = new RequestHeaders(Map.of(), "");
    private static final String AUTHORIZATION = "Authorization";

    static RequestHeaders read(Section section) {
        Map<String, String> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        byName.putAll(section.map("headers", RequestHeaders::header));
        String credentials =
                section.section("basic_auth").map(RequestHeaders::credentials).orElse("");
        if (byName.containsKey(AUTHORIZATION)) {
            section.refuse(
                    "basic_auth",
                    "basic_auth sets the header Authorization: leave one of them out");
        }
        return new RequestHeaders(byName, credentials);
    }

    static String header(Section headers, String name) {
        String value = headers.text(name);
        if (!name.matches("[\\w.-]+") || value.chars().anyMatch(Character::isISOControl)) {
            headers.problem(
                    name,
                    "a header name must consist of letters, digits and dashes, and its value must be a single line");
        } else if (name.matches("(?i)content-length|transfer-encoding")) {
            headers.problem(name, name + " is computed from the body: leave it out");
        }
        return value;
    }

    private static String credentials(Section auth) {
        String credentials = auth.text("user") + ":" + auth.optionalText("password").orElse("");
        auth.nothingElse();
        return credentials;
    }

    /// These common headers without those that need other variables. So a log-in is sent without the token that it is about to get.
    RequestHeaders limitedTo(Collection<String> variables) {
        Map<String, String> usable = new LinkedHashMap<>(byName);
        usable.values().removeIf(text -> !variables.containsAll(Variables.namesIn(text)));
        return new RequestHeaders(
                usable, variables.containsAll(Variables.namesIn(credentials)) ? credentials : "");
    }

    /// These common headers with those of a request. An empty one removes the common one.
    RequestHeaders overriddenBy(RequestHeaders own) {
        Map<String, String> merged = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        merged.putAll(byName);
        if (!credentials.isEmpty()) {
            merged.put(AUTHORIZATION, "");
        }
        own.byName.forEach((name, text) ->
                merged.merge(name, text, (common, other) -> other.isEmpty() ? null : other));
        boolean hasOwn = !own.credentials.isEmpty() || own.byName.containsKey(AUTHORIZATION);
        return new RequestHeaders(merged, hasOwn ? own.credentials : credentials);
    }
}
