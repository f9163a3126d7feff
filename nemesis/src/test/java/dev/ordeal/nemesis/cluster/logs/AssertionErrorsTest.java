package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AssertionErrorsTest {
    private static List<AssertionErrors.Found> findAll(String log) {
        List<String> lines = new ArrayList<>();
        List<AssertionErrors.Found> errors = new ArrayList<>();
        for (String line : log.lines().toList()) {
            lines.add(NodeLog.shown(line));
            AssertionErrors.findAtEnd(lines, line).ifPresent(errors::add);
        }
        return errors;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.lang.AssertionError\n\tat a.Log.cut(Log.java:7)\n\tat a.Log.run(Log.java:3)",
                "SEVERE: a task failed\njava.lang.AssertionError: gap\n\tat Log.cut(Log.java:7)",
                "12:00 ERROR a.Pool: failed java.lang.AssertionError: gap\n\tat a.Log.cut(Log.java:7) ~[a.jar:?]",
                "java.lang.AssertionError: expected\n  1\nbut was\n  2\n\tat app//a.Log.cut(Log.java:7)",
                "a.Stop: x\n\tat a.B.c(B.java:1)\nCaused by: java.lang.AssertionError\n\t... 4 more",
                "a.Stop: x\n\tat a.B.c(B.java:1)\n\tSuppressed: java.lang.AssertionError\n\t\tat a.Log.<init>(Log.java:7)",
                "[stderr] java.lang.AssertionError: gap\n[stderr] \tat a.Log.cut(Log.java:7)",
                "\033[31mjava.lang.AssertionError\033[0m\n\tat a.Log.cut(Unknown Source)",
                "{\"level\":\"ERROR\",\"stack_trace\":\"java.lang.AssertionError: no \\\"x\\\"\\n\\tat a.Log.cut(Log.java:7)\\n\"}",
                "{\"throwable\":{\"className\":\"java.lang.AssertionError\",\"message\":null,\"stepArray\":[{}]}}",
                "Traceback (most recent call last):\n  File \"log.py\", line 7, in cut\n    assert a\nAssertionError",
                "{\"exc\": \"Traceback (most recent call last):\\n  File \\\"log.py\\\", line 7, in cut\\nAssertionError: gap\"}",
                "AssertionError [ERR_ASSERTION]: gap\n\n1 !== 2\n\n    at cut (/app/log.js:7:3)"
            })
    void anErrorWithItsStackIsFoundOnce(String log) {
        assertThat(findAll(log)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.lang.AssertionError: gap\nINFO started",
                "INFO we retry on java.lang.AssertionError\nINFO listening at Server.bind(8000)",
                "WARN the peer had an AssertionError\njava.io.IOException: closed\n\tat a.B.c(B.java:1)",
                "java.io.IOException: the peer said java.lang.AssertionError: gap\n\tat a.B.c(B.java:1)",
                "INFO fatal: java.lang.AssertionError\n\"main\" #1\n\tat a.B.c(B.java:1)",
                "java.lang.AssertionError\na.Timeout: late\n\tat a.B.c(B.java:1)",
                "a.NoAssertionError: x\n\tat a.B.c(B.java:1)",
                "{\"msg\":\"no java.lang.AssertionError\",\"trace\":\"java.io.IOException\\n\\tat a.B.c(B.java:1)\"}",
                "Traceback (most recent call last):\n  File \"a.py\", line 7, in b\n    except AssertionError:\nKeyError: 1",
                "counted errors:\nAssertionError: 0"
            })
    void aMentionIsNotFound(String log) {
        assertThat(findAll(log)).isEmpty();
    }

    @Test
    void aCauseKnowsTheExceptionThatWrapsIt() {
        String log =
                """
                ERROR a task failed
                java.util.concurrent.CompletionException: java.lang.AssertionError: gap
                \tat a.Pool.run(Pool.java:1)
                Caused by: java.lang.AssertionError: gap
                \tat a.Log.cut(Log.java:7)
                """;

        assertThat(findAll(log)).containsExactly(new AssertionErrors.Found(3, 1, null));
    }
}
