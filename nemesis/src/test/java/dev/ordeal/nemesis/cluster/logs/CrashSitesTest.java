package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.LogRules;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CrashSitesTest {
    private static final Predicate<String> FAILURES =
            LogRules.anyOf(LogRules.USUAL.failures()).asPredicate();
    private static final String TRACE =
            "java.io.EOFException: at byte 7\n    at store.Log.open(Log.java:3)";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    working;TRACE                          | 1   | java.io.EOFException in store.Log.open
                    TRACE;INFO closing;Exiting with code 1 | 1   | java.io.EOFException in store.Log.open
                    FATAL no log;TRACE;INFO port closed    | 1   | java.io.EOFException in store.Log.open
                    TRACE;the disk is full                 | 3   | exit code 3: REASON
                    TRACE;FATAL no quorum;shutting down    | 3   | exit code 3: REASON
                    TRACE                                  | 139 | exit code 139 (SIGSEGV)
                    working                                | 134 | exit code 134 (SIGABRT): REASON
                    """)
    void onlyTheTraceThatExplainsAnEndIsItsSite(String log, int code, String site) {
        List<String> lines = log.replace("TRACE", TRACE).replace(';', '\n').lines().toList();

        assertThat(
                        new CrashSites(lines, FAILURES)
                                .ofEnd("exit code " + code, "REASON", lines.size())
                                .inWords())
                .isEqualTo(site);
    }
}
