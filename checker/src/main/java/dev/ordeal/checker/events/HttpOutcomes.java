package dev.ordeal.checker.events;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.RunPhase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The HTTP operations of a run, each with its status and with how it relates to the faults. The reads of checks are left out.
public final class HttpOutcomes {
    /// The history has a fault from when it is in force, and injecting it into real nodes takes time.
    private static final long INJECTION_NANOS = 1_000_000_000L;

    private static final long RECOVERY_NANOS = 2_000_000_000L;

    /// Begins the error of a response to which two entries of the description give different meanings.
    public static final String CONFLICT = "the response matches both ";

    public enum Period {
        /// Before the first fault. Later ones may have left something behind, such as a dead connection in a pool.
        WITHOUT_FAULT,
        DURING_FAULT,
        AFTER_FAULT
    }

    /// One operation.
    ///
    /// @param status of its error if it has one, otherwise the deciding one; 0 without a response
    /// @param isError whether its description gives that response no regular meaning
    /// @param step of a flow at which the error came, or [Responses#LOGIN]; -1 for the first step, or without an error
    public record HttpOutcome(int operation, int status, boolean isError, int step, Period period) {
        /// `HTTP 500`, or `no response`.
        public String statusText() {
            return status == 0 ? "no response" : "HTTP " + status;
        }
    }

    private final History history;
    private final long loadNanos;

    /// For the beginning of each fault, the latest end of all that have begun by then.
    private final NavigableMap<Long, Long> faultEnds = new TreeMap<>();

    private HttpOutcomes(History history) {
        this.history = history;
        loadNanos = history.enteredNanos(RunPhase.LOAD);
        Map<Object, Long> lifted = new HashMap<>();
        history.nemesis(FaultLifted.class)
                .forEach(event ->
                        lifted.put(event.fault().strike(), event.timeNanos() + RECOVERY_NANOS));
        for (FaultInjected event : history.nemesis(FaultInjected.class).toList()) {
            long earliest = event.timeNanos() > loadNanos ? loadNanos : Long.MIN_VALUE;
            faultEnds.merge(
                    Math.max(event.timeNanos() - INJECTION_NANOS, earliest),
                    lifted.getOrDefault(event.fault().strike(), Long.MAX_VALUE),
                    Math::max);
        }
        long latest = Long.MIN_VALUE;
        for (Map.Entry<Long, Long> fault : faultEnds.entrySet()) {
            latest = Math.max(latest, fault.getValue());
            fault.setValue(latest);
        }
    }

    /// In the order of the operations; none if no line has `http`.
    public static List<HttpOutcome> in(History history) {
        List<Integer> operations =
                IntStream.range(0, history.size())
                        .filter(i -> isOfHttp(history.responses(i)))
                        .filter(i -> !history.f(i).startsWith(Operation.OF_CHECK))
                        .boxed()
                        .toList();
        if (operations.isEmpty()) {
            return List.of();
        }
        HttpOutcomes outcomes = new HttpOutcomes(history);
        return operations.stream()
                .filter(i -> !outcomes.waitsForTheStart(i))
                .map(outcomes::of)
                .toList();
    }

    /// An operation in SQL may log in first.
    private static boolean isOfHttp(Responses responses) {
        return responses.all().stream()
                .anyMatch(response ->
                        response.step() != Responses.LOGIN
                                || response.status() == 0
                                || response.status() >= 400);
    }

    /// A proxy or a server may accept requests before what is behind it has started, so the runner repeats its first ones.
    private boolean waitsForTheStart(int i) {
        ErrorKind kind = history.responses(i).errorKind();
        return history.invokedNanos(i) < loadNanos
                && (kind == ErrorKind.NOT_SERVED
                        || kind == ErrorKind.GRAPHQL_ERROR
                        || kind == ErrorKind.OTHER);
    }

    private HttpOutcome of(int i) {
        Responses responses = history.responses(i);
        Responses.Response last = responses.all().getLast();
        if (isError(responses)) {
            return new HttpOutcome(i, responses.status(), true, place(last), period(i));
        }
        // One copy of a request may crash the server while the other succeeds.
        return responses.all().stream()
                .filter(response ->
                        response.status() >= 500 && response.status() != responses.status())
                .filter(response -> hasTwoCopies(responses, response.step()))
                .findFirst()
                .map(copy -> new HttpOutcome(i, copy.status(), true, place(copy), period(i)))
                .orElseGet(() -> new HttpOutcome(i, responses.status(), false, -1, period(i)));
    }

    /// A compare-and-set may fail although each of its responses is a regular one.
    private static boolean isError(Responses responses) {
        return switch (responses.errorKind()) {
            case null -> false;
            case REFUSED_HALFWAY -> false;
            case REJECTED, UNEXPECTED_RESPONSE, GRAPHQL_ERROR, NOT_SERVED -> true;
            case OTHER -> responses.status() == 0;
        };
    }

    private static boolean hasTwoCopies(Responses responses, int step) {
        return responses.all().stream()
                .anyMatch(response -> response.step() == step && response.copy() == 2);
    }

    private static int place(Responses.Response response) {
        return response.step() == 1 ? -1 : response.step();
    }

    private Period period(int i) {
        Map.Entry<Long, Long> begun = faultEnds.floorEntry(history.endedNanos(i));
        if (begun == null) {
            return Period.WITHOUT_FAULT;
        }
        return history.invokedNanos(i) <= begun.getValue()
                ? Period.DURING_FAULT
                : Period.AFTER_FAULT;
    }
}
