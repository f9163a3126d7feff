package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.LogRules;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LastWordsTest {
    private static String reason(String log) {
        return reason(log, Integer.MAX_VALUE);
    }

    private static String reason(String log, int recent) {
        List<String> lines = log.lines().toList();
        return new LastWords(lines, LogRules.anyOf(LogRules.USUAL.failures()).asPredicate())
                .reason(recent);
    }

    @Test
    void theFirstErrorIsToldWithItsDeepestCauseAndNotTheFarewell() {
        String log =
                """
                INFO reading the snapshot
                ERROR Unable to load the database
                java.lang.RuntimeException: cannot replay
                    at Store.load(Store.java:7)
                Caused by: java.io.EOFException: log.7 is empty
                    ... 3 more
                ERROR Unexpected exception
                INFO closing
                ERROR Exiting JVM with code 1
                """;
        assertThat(reason(log))
                .isEqualTo(
                        "ERROR Unable to load the database, caused by java.io.EOFException: log.7 is empty");
    }

    @Test
    void anExceptionGroupIsToldByItsFirstException() {
        String log =
                """
                listening
                  + Exception Group Traceback (most recent call last):
                  |   File "app.py", line 9, in main
                  | ExceptionGroup: unhandled errors in a TaskGroup (1 sub-exception)
                  +-+---------------- 1 ----------------
                    | Traceback (most recent call last):
                    |   File "app.py", line 5, in charge
                    | KeyError: 'order 7'
                    +------------------------------------
                """;
        assertThat(reason(log)).isEqualTo("KeyError: 'order 7'");
    }

    @Test
    void pythonNamesItsExceptionUnderTheTrace() {
        String trace =
                """
                Traceback (most recent call last):
                  File "server.py", line 3, in <module>
                KeyError: 'term'
                """;
        assertThat(reason(trace)).isEqualTo("KeyError: 'term'");
        assertThat(reason("Exception in thread Thread-1:\n" + trace))
                .isEqualTo("Exception in thread Thread-1: KeyError: 'term'");
        assertThat(reason("ERROR start failed\n" + trace + "INFO exiting\n"))
                .isEqualTo("ERROR start failed, caused by KeyError: 'term'");
    }

    @Test
    void aFailureOrALastLineThatSaysMoreFollowsTheFirstError() {
        assertThat(reason("ERROR no snapshot\npanic: index 7\n\ngoroutine 1 [running]:\n"))
                .isEqualTo("ERROR no snapshot; at last: panic: index 7");
        assertThat(reason("ERROR no snapshot\ncannot read my data\n"))
                .isEqualTo("ERROR no snapshot; at last: cannot read my data");
    }

    @Test
    void errorsThatTheProgramOutlivedAreNoReason() {
        assertThat(reason("ERROR 1: n2 is away\nERROR 2: n2 is away\ncannot read my data\n"))
                .isEqualTo("cannot read my data");
        assertThat(reason("ERROR long ago\ncannot read my data\n", 1))
                .isEqualTo("cannot read my data");
    }

    @Test
    void aLongStackTraceLeavesRoomForItsCauseInTheQuotedLines() {
        String log = "ERROR no start\n" + "    at A.b()\n".repeat(30) + "Caused by: Boom\n";
        assertThat(NodeLog.around(log.lines().toList(), reason(log)))
                .hasSize(5)
                .endsWith("Caused by: Boom");
    }

    @Test
    void anIndentedLogIsNoStackTrace() {
        String banner = "==> Starting agent...\n      Version: 'v1'\n\n";
        String error = "2030-01-01T00:00:07.1Z [ERROR] agent: no node ID";

        assertThat(reason(banner + "    " + error + "\n    00:00:07 [INFO] Exit code: code=1\n"))
                .isEqualTo(error);
        assertThat(reason(banner + " WARN no data\n")).isEqualTo("WARN no data");
    }

    @Test
    void otherLibrariesMarkErrorsInOtherWays() {
        assertThat(
                        List.of(
                                "12:00 [error] torn",
                                "[7] [FTL] torn",
                                "F0102 12:00 torn",
                                "7:M 12:00:00.493 # Bad file"))
                .allMatch(error -> reason(error + "\nserver stopped\n").equals(error));
    }

    @Test
    void anEmptyLogHasNoReason() {
        assertThat(reason("")).isEmpty();
    }

    @Test
    void nodeJsNamesItsUncaughtErrorAboveItsVersion() {
        String log =
                """
                listening
                node:events:502
                      throw er; // Unhandled 'error' event
                      ^

                Error: read ETIMEDOUT
                    at TCP.onStreamRead (node:internal/stream_base_commons:218:20) {
                  errno: -110
                }

                Node.js v20.20.2
                """;

        assertThat(reason(log)).isEqualTo("Error: read ETIMEDOUT");
    }
}
