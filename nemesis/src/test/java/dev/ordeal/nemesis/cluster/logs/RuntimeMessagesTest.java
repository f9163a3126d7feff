package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RuntimeMessagesTest {
    private static boolean isFailure(String line) {
        return RuntimeMessages.beginsWithFailure(line) || RuntimeMessages.hasFatalLevel(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "panic: runtime error: index out of range",
                "2027/01/15 08:00:01 panic: lost a page",
                "[worker 3] fatal error: concurrent map writes",
                "thread 'tokio-runtime-worker' panicked at src/main.rs:4:9:",
                "Exception in thread Thread-3 (serve):",
                "working...Exception in thread \"sync\" java.lang.IllegalStateException",
                "2027-01-15 08:00:01 UTC [7] PANIC:  could not locate a valid checkpoint record",
                "==7==ERROR: AddressSanitizer: heap-use-after-free",
                "Caused by: java.lang.OutOfMemoryError",
                "WARN giving up on java.lang.OutOfMemoryError: Metaspace",
                "May 12 db kernel: Out of memory: Killed process 7",
                "ERROR:  out of memory",
                "FATAL",
                "FATAL: no quorum",
                "12:00 FATAL no quorum",
                "n1 FATAL the INFO file is gone",
                "2027-01-15 08:00:01,120 [main loop] FATAL store.Log - a gap",
                "2027-01-15 08:00:01,120 - store - FATAL - a gap",
                "[2027-01-15 08:00:01] [FATAL] a gap",
                "F, [2027-01-15T08:00:01 #7] FATAL -- : a gap",
                "May 12 08:00:01 db store[7]: FATAL a gap",
                "time=08:00:01 level=FATAL msg=\"a gap\"",
                "{\"msg\": \"there is a gap here\", \"level\": \"FATAL\"}"
            })
    void whatARuntimeOrALoggerPrintsIsAFailure(String line) {
        assertThat(isFailure(line)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INFO setting log.level=INFO (one of DEBUG, INFO, WARN, FATAL)",
                "log levels: FATAL, ERROR, WARN",
                "the lowest level is FATAL for now",
                "threshold: FATAL",
                "stderr_threshold = FATAL (default)",
                "INFO logger raft level=FATAL",
                "{\"level\":\"INFO\",\"threshold\":\"FATAL\"}",
                "INFO policy on out of memory = reject",
                "on out of memory = reject",
                "out of memory policy: reject",
                "behaviour on panic: restart",
                "exit_on_panic: true",
                "panic: false",
                "  panic: restart",
                "INFO config: fatal error: exit",
                "WARN ignoring a non-fatal error: connection reset",
                "built without AddressSanitizer",
                "a handler for Exception in thread pools is installed"
            })
    void aMentionIsNone(String line) {
        assertThat(isFailure(line)).isFalse();
    }
}
