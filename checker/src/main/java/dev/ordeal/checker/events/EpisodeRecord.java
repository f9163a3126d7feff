package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What happened in one episode of a plan. The history gets it as an event when the episode is over. All times are those of the history.
///
/// @param number its place in the plan, counted from 0, which is also the id of its strike minus 1
/// @param fault its fault and trigger in words; empty if it has none
/// @param reached whether that fault came and took effect
/// @param problem why it did not end as planned; empty if it did
/// @param requestsNanos when its first request was due, after those that prepare the key
/// @param recoveryNanos when its requests had ended and its fault was lifted
/// @param afterNanos when the system had recovered
/// @param readsNanos when its reads were due
/// @param hadAbort whether a database aborted a transaction meanwhile, after a deadlock or a serialization failure. Only races note that
public record EpisodeRecord(
        int number,
        String purpose,
        String key,
        String fault,
        boolean reached,
        Ending ending,
        String problem,
        long beginNanos,
        long requestsNanos,
        long recoveryNanos,
        long afterNanos,
        long readsNanos,
        long endNanos,
        boolean hadAbort) {
    public enum Ending {
        COMPLETED,
        /// The operations that open its key were not answered, so it sent no request.
        NOT_OPENED,
        /// The system did not recover from its fault, so the load ended.
        NOT_RECOVERED,
        /// The load ended for another reason.
        CUT_SHORT
    }

    public NemesisEvent event() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("number", number);
        fields.put("purpose", purpose);
        fields.put("key", key);
        fields.put("struck", fault);
        fields.put("reached", reached);
        fields.put("ending", ending.name().toLowerCase(Locale.ROOT));
        fields.put("problem", problem);
        fields.put("begin", beginNanos);
        fields.put("requests", requestsNanos);
        fields.put("recovery", recoveryNanos);
        fields.put("after", afterNanos);
        fields.put("reads", readsNanos);
        if (hadAbort) {
            fields.put("abort", true);
        }
        return OwnEvent.EPISODE.at(endNanos, fields);
    }

    public static List<EpisodeRecord> allIn(History history) {
        return OwnEvent.EPISODE
                .streamIn(history)
                .filter(event -> event.value().containsKey("ending"))
                .map(EpisodeRecord::of)
                .toList();
    }

    private static EpisodeRecord of(NemesisEvent.Own event) {
        Map<String, @Nullable Object> fields = event.value();
        return new EpisodeRecord(
                (int) number(fields.get("number")),
                String.valueOf(fields.get("purpose")),
                String.valueOf(fields.get("key")),
                String.valueOf(fields.get("struck")),
                Boolean.TRUE.equals(fields.get("reached")),
                Arrays.stream(Ending.values())
                        .filter(ending ->
                                ending.name()
                                        .equalsIgnoreCase(String.valueOf(fields.get("ending"))))
                        .findFirst()
                        .orElse(Ending.CUT_SHORT),
                String.valueOf(fields.get("problem")),
                number(fields.get("begin")),
                number(fields.get("requests")),
                number(fields.get("recovery")),
                number(fields.get("after")),
                number(fields.get("reads")),
                event.timeNanos(),
                Boolean.TRUE.equals(fields.get("abort")));
    }

    private static long number(@Nullable Object field) {
        return field instanceof Number number ? number.longValue() : 0;
    }

    /// All operations that began in it.
    public List<Operation> operations(History history) {
        return between(history, beginNanos, endNanos);
    }

    /// Its first request, and those that were planned for the time of its fault.
    public List<Operation> requests(History history) {
        return between(history, requestsNanos, recoveryNanos);
    }

    public List<Operation> reads(History history) {
        return between(history, readsNanos, endNanos);
    }

    private static List<Operation> between(History history, long fromNanos, long toNanos) {
        return history.operations().stream()
                .filter(operation ->
                        operation.invokedNanos() >= fromNanos
                                && operation.invokedNanos() <= toNanos)
                .toList();
    }
}
