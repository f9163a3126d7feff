package dev.ordeal.nemesis.client;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Collects the [Responses] of one operation on its client's thread. The runner reads it when the operation ends, also if the client hangs.
public final class ResponseLog {
    private final List<Responses.Response> all = new ArrayList<>();
    private int status;
    private int retryAfterSeconds;
    private String nextPage = "";
    private String missingCursor = "";
    private @Nullable ErrorKind errorKind;
    private boolean isUnreadable;
    private boolean hasUnframedValue;

    /// Notes a request, on which the outcome now rests. Returns its number.
    ///
    /// @param step and `copy` as in [Responses.Response]
    public synchronized int sent(int step, int copy) {
        all.add(new Responses.Response(step, copy, 0));
        decidedBy(0, 0, "");
        errorKind = null;
        isUnreadable = false;
        return all.size() - 1;
    }

    public synchronized void received(int request, int status) {
        Responses.Response pending = all.get(request);
        all.set(request, new Responses.Response(pending.step(), pending.copy(), status));
    }

    /// Notes the response on which the outcome rests so far.
    public synchronized void decidedBy(int status, int retryAfterSeconds, String nextPage) {
        this.status = status;
        this.retryAfterSeconds = retryAfterSeconds;
        this.nextPage = nextPage;
    }

    public synchronized void missedCursor(String place) {
        missingCursor = place;
    }

    public synchronized void failedWith(ErrorKind kind) {
        errorKind = kind;
    }

    /// Notes that the last response was a success in which the description found no result.
    public synchronized void noteUnreadable() {
        isUnreadable = true;
    }

    public synchronized boolean isUnreadable() {
        return isUnreadable;
    }

    /// Notes that a value was read from a body that ended with its connection, and that would look whole if it were cut off.
    public synchronized void noteUnframedValue() {
        hasUnframedValue = true;
    }

    public synchronized boolean hasUnframedValue() {
        return hasUnframedValue;
    }

    /// The responses so far. Only an operation that has failed or is unknown has a kind of error.
    public synchronized Responses responses(Completion outcome) {
        boolean hasError =
                outcome instanceof Completion.Failed || outcome instanceof Completion.Unknown;
        return new Responses(
                status,
                all,
                hasError ? Objects.requireNonNullElse(errorKind, ErrorKind.OTHER) : null,
                retryAfterSeconds,
                nextPage,
                missingCursor);
    }
}
