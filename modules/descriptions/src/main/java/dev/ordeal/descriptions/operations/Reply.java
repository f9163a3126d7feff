package dev.ordeal.descriptions.operations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.ResponseLog;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What became of one request of a flow.
///
/// @param errorKind meaningless if it was done or refused
/// @param response null: there was none
/// @param isExpired whether the server turned it away for want of a session
/// @param nextPage as in [Responses]
record Reply(
        Completion outcome,
        ErrorKind errorKind,
        HttpSession.@Nullable Response response,
        Map<String, Object> kept,
        boolean isExpired,
        String nextPage) {
    static Reply of(IOException failure) {
        String why =
                Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName());
        return new Reply(
                failure instanceof ConnectException
                        ? new Completion.Failed(why)
                        : new Completion.Unknown(why),
                ErrorKind.OTHER,
                null,
                Map.of(),
                false,
                "");
    }

    /// The same response with an unknown outcome, and without what it kept.
    Reply unknown(String why) {
        return new Reply(new Completion.Unknown(why), errorKind, response, Map.of(), false, "");
    }

    Reply naming(String otherPage) {
        return new Reply(outcome, errorKind, response, kept, isExpired, otherPage);
    }

    /// Tells the log that the outcome of the operation now rests on this reply.
    void decide(ResponseLog log) {
        log.decidedBy(status(), response == null ? 0 : response.retryAfterSeconds(), nextPage);
        boolean isRegular =
                outcome instanceof Completion.Ok || outcome instanceof Completion.Refused;
        log.failedWith(isRegular ? ErrorKind.OTHER : errorKind);
        if (hasUnframedValue()) {
            log.noteUnframedValue();
        }
    }

    /// A JSON object, list or string shows where it ends, but a number or a plain text does not.
    private boolean hasUnframedValue() {
        if (response == null
                || !response.isCloseDelimited()
                || !(outcome instanceof Completion.Ok(Result.Value(Object value), long version))
                || value == null) {
            return false;
        }
        JsonNode body = HttpCall.parsed(response.body());
        boolean isString =
                body.isTextual() && !body.textValue().equals(response.body().stripTrailing());
        return !body.isContainerNode() && !isString;
    }

    /// The kind of error if a flow stops here. Among several requests, one without a response shows that the application did not serve it.
    ErrorKind errorKindInFlow() {
        return errorKind == ErrorKind.OTHER ? ErrorKind.NOT_SERVED : errorKind;
    }

    boolean isAbsentBy(Statuses statuses) {
        return response != null
                && outcome instanceof Completion.Ok
                && statuses.meansAbsent(response);
    }

    /// The result, if that is a list.
    Optional<List<?>> rows() {
        return outcome instanceof Completion.Ok ok
                        && ok.seen() instanceof Result.Value(List<?> rows)
                ? Optional.of(rows)
                : Optional.empty();
    }

    /// The copy that decides a step. A refusal does not if the other copy is unknown, because that one may be the reason for it.
    static Reply deciding(List<Reply> copies) {
        return copies.stream()
                .reduce((first, second) -> second.rank() > first.rank() ? second : first)
                .orElseThrow();
    }

    private int rank() {
        return switch (outcome) {
            case Completion.Ok done -> 4;
            case Completion.Unknown unknown -> 3;
            case Completion.Refused refused -> 2;
            case Completion.Failed failed -> isExpired ? 1 : 0;
        };
    }

    /// 0 without a response.
    int status() {
        return response == null ? 0 : response.status();
    }

    /// Whether the request was sent, and either nothing came back, or a proxy said that nothing did.
    boolean isUnanswered() {
        return outcome instanceof Completion.Unknown && List.of(0, 502, 504).contains(status());
    }

    String summary() {
        return switch (outcome) {
            case Completion.Ok done -> "done with HTTP " + status();
            case Completion.Refused refused -> "refused with HTTP " + status();
            case Completion.Failed(String why) -> why;
            case Completion.Unknown(String why) -> why;
        };
    }

    String word() {
        return switch (outcome) {
            case Completion.Ok done -> "ok";
            case Completion.Refused refused -> "refused";
            case Completion.Failed failed -> isExpired ? "expired" : "fail";
            case Completion.Unknown unknown -> "unknown";
        };
    }
}
