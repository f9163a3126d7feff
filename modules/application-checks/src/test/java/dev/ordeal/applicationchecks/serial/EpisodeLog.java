package dev.ordeal.applicationchecks.serial;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Writes serial episodes into a history, as the runner does.
final class EpisodeLog {
    static final long SECOND = 1_000_000_000L;

    private final HistoryInMemory log = new HistoryInMemory();
    private int episodes;
    private long nextProcess;
    private long beginNanos;

    long nanos;
    String key = "";
    boolean hadAbort;

    /// @param status 0 for no response
    record Reply(int status, @Nullable Object body) {
        static Reply of(int status) {
            return new Reply(status, null);
        }
    }

    /// A check without exceptions, which waits for no late work.
    static SerialCheck check(
            List<SerialCheck.Request> requests,
            List<String> reads,
            SerialCheck.@Nullable Rows rows) {
        return new SerialCheck(
                requests, List.of(), reads, List.of(), false, false, false, List.of(), Map.of(),
                rows);
    }

    /// Begins an episode on a fresh key.
    void begin() {
        begin(SerialKeys.key(episodes));
    }

    void begin(String episodeKey) {
        key = episodeKey;
        nanos += SECOND;
        beginNanos = nanos;
    }

    /// @param server may send other requests before it replies, which then overlap this one
    void send(String f, @Nullable Object argument, Supplier<Reply> server) {
        long process = nextProcess++;
        log.invoke(
                ++nanos,
                process,
                f,
                key,
                argument == null ? new Result.Unknown() : new Result.Value(argument),
                null,
                null,
                0);
        Reply reply = server.get();
        boolean isDone = reply.status / 100 == 2;
        log.responded(
                ++nanos,
                process,
                new Responses(
                        reply.status,
                        List.of(new Responses.Response(1, 1, reply.status)),
                        isDone ? null : ErrorKind.ofStatus(reply.status),
                        0,
                        "",
                        ""));
        if (isDone) {
            log.ok(nanos, process, f, key, new Result.Value(reply.body), History.NO_VERSION);
        } else {
            log.info(nanos, process, f, key, "HTTP " + reply.status);
        }
    }

    /// Ends the fault of the current episode.
    void lift() {
        log.nemesis(
                new NemesisEvent.FaultLifted(
                        ++nanos,
                        new NemesisEvent.FaultRef(
                                episodes + 1, "hold", "hold message", "message", ""),
                        List.of()));
    }

    void end(Purpose purpose, boolean wasStruck, Runnable reads) {
        long readsNanos = ++nanos;
        reads.run();
        log.nemesis(
                new EpisodeRecord(
                                episodes++,
                                purpose.label(),
                                key,
                                wasStruck ? "a fault" : "",
                                wasStruck,
                                EpisodeRecord.Ending.COMPLETED,
                                "",
                                beginNanos,
                                beginNanos,
                                readsNanos,
                                readsNanos,
                                readsNanos,
                                ++nanos,
                                hadAbort)
                        .event());
    }

    History history() {
        return log.exactHistory();
    }
}
