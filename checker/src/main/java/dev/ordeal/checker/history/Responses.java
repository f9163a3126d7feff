package dev.ordeal.checker.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How an application responded to the requests of one operation. The history has this in the line of the completion, as `http` and
/// `errorKind`.
///
/// @param status of the response that decided the outcome; 0 if that request got none
/// @param all one for each HTTP request, in their order; empty for SQL, and if the line has no `http`
/// @param errorKind null if the operation has no error, or its client does not tell the kind
/// @param retryAfterSeconds the `Retry-After` of the deciding response; 0 if it has none
/// @param nextPage if the result is a list with further pages that were not read, the `pages` of a description that would read them; otherwise empty
/// @param missingCursor the field or header that `pages` names, if the first page had rows and lacked it; otherwise empty
public record Responses(
        int status,
        List<Response> all,
        @Nullable ErrorKind errorKind,
        int retryAfterSeconds,
        String nextPage,
        String missingCursor) {
    public static final Responses NONE = new Responses(0, List.of(), null, 0, "", "");

    /// The step of the requests of a log-in.
    public static final int LOGIN = 0;

    private static final String HTTP = "http";
    static final String ERROR_KIND = "errorKind";
    private static final String STATUS = "status";
    private static final String ALL = "responses";
    private static final String RETRY_AFTER = "retryAfter";
    private static final String NEXT_PAGE = "nextPage";
    private static final String MISSING_CURSOR = "missingCursor";

    /// The response to one request. A step has several if it follows redirects, reads pages, polls, or is sent again after a log-in.
    ///
    /// @param step of the flow, from 1, or [#LOGIN]
    /// @param copy 2 for the second copy of `twice`, otherwise 1
    /// @param status 0 if there was no response
    public record Response(int step, int copy, int status) {}

    public Responses {
        all = List.copyOf(all);
    }

    /// Whether the application says that the object of the request does not exist.
    public boolean isNotFound() {
        return status == 404 || status == 410;
    }

    /// Many applications answer so if the object of a request was deleted. A proxy or an overloaded server has other statuses.
    public boolean isInternalError() {
        return status == 500;
    }

    public Responses with(@Nullable ErrorKind kind) {
        return new Responses(status, all, kind, retryAfterSeconds, nextPage, missingCursor);
    }

    /// The fields for a line. The list of responses is left out if the status says it all.
    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (errorKind != null) {
            fields.put(ERROR_KIND, errorKind.word());
        }
        if (all.isEmpty()) {
            return fields;
        }
        Map<String, Object> http = new LinkedHashMap<>(Map.of(STATUS, status));
        if (!all.equals(only(status))) {
            http.put(ALL, all);
        }
        if (retryAfterSeconds > 0) {
            http.put(RETRY_AFTER, retryAfterSeconds);
        }
        if (!nextPage.isEmpty()) {
            http.put(NEXT_PAGE, nextPage);
        }
        if (!missingCursor.isEmpty()) {
            http.put(MISSING_CURSOR, missingCursor);
        }
        fields.put(HTTP, http);
        return fields;
    }

    private static List<Response> only(int status) {
        return List.of(new Response(1, 1, status));
    }

    /// Removes our fields from those of a line. A field of the same name that has another form is somebody else's, and stays.
    static Responses takeFrom(Map<String, @Nullable Object> fields) {
        ErrorKind kind =
                Stream.of(ErrorKind.values())
                        .filter(each -> each.word().equals(fields.get(ERROR_KIND)))
                        .findFirst()
                        .orElse(null);
        if (kind != null) {
            fields.remove(ERROR_KIND);
        }
        if (!(fields.get(HTTP) instanceof Map<?, ?> http)
                || !(http.get(STATUS) instanceof Number status)
                || !Set.of(STATUS, ALL, RETRY_AFTER, NEXT_PAGE, MISSING_CURSOR)
                        .containsAll(http.keySet())) {
            return NONE.with(kind);
        }
        fields.remove(HTTP);
        return new Responses(
                status.intValue(),
                http.get(ALL) instanceof List<?> listed
                        ? listed.stream().map(Responses::response).toList()
                        : only(status.intValue()),
                kind,
                number(http, RETRY_AFTER),
                http.get(NEXT_PAGE) instanceof String place ? place : "",
                http.get(MISSING_CURSOR) instanceof String cursor ? cursor : "");
    }

    private static Response response(Object fields) {
        return new Response(number(fields, "step"), number(fields, "copy"), number(fields, STATUS));
    }

    private static int number(Object object, String name) {
        return object instanceof Map<?, ?> fields && fields.get(name) instanceof Number number
                ? number.intValue()
                : 0;
    }
}
