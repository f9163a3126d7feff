package dev.ordeal.applicationchecks.declared;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The requests and queries that the clients of a run send, with their placeholders. Together with the keys and values in the history,
/// they say exactly what was sent. Records store them as JSON.
///
/// @param operations by name, with the setup, the logins and the reads of checks
/// @param logins and `starts`: the names of the operations with `at: session` and `at: start`, in their order
/// @param environment the placeholders that stand for environment variables
/// @param sqlClient a command that runs its last argument in the database; empty if there is none
public record RequestTemplates(
        Map<String, Template> operations,
        List<String> logins,
        List<String> starts,
        List<String> environment,
        boolean sendsCookies,
        long settleMillis,
        String sqlClient) {
    public static final String SETUP = "setup";

    /// `{key}` or `{value:number}`. Other braces are text, and `{{name}}` is the text `{name}`.
    public static final Pattern PLACEHOLDER =
            Pattern.compile(
                    "\\{(?<plain>\\{\\w+})}|\\{(?<name>[A-Za-z]\\w*)(?::(?<form>number|base64))?}");

    /// One operation, which has either steps or statements.
    ///
    /// @param server the name and the port of its service, after `https://` if it speaks TLS
    public record Template(String server, List<Step> steps, List<String> statements) {}

    /// One HTTP request.
    ///
    /// @param credentials `USER:PASSWORD`; empty if it has none
    public record Step(
            String method,
            String target,
            Map<String, String> headers,
            String credentials,
            Body body,
            Reading reading) {}

    /// A text, or a multipart form.
    ///
    /// @param isJsonValue whether a string that is only a placeholder gets the type of its value
    public record Body(String text, boolean isJsonValue, List<Part> parts) {}

    /// A field of a multipart form.
    ///
    /// @param filename empty unless it is a file
    /// @param base64 the content of a file of the user, which is sent in place of the text; otherwise empty
    public record Part(
            String name, String filename, String contentType, String text, String base64) {}

    /// What becomes of a response.
    ///
    /// @param result a JSON pointer
    /// @param refusals texts by which a response with a successful status is a refusal
    /// @param redirects how many are followed
    /// @param remark what else the client does, such as polling; empty if nothing
    public record Reading(
            List<Kept> kept, String result, List<String> refusals, int redirects, String remark) {}

    /// A value that later requests use.
    ///
    /// @param source `JSON`, `HEADER`, `COOKIE` or `BODY`
    /// @param pattern whose only group is the value; empty for all of it
    public record Kept(String name, String source, String place, String pattern) {}
}
