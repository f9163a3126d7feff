package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.nemesis.system.LogRules;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class NativeCrashesTest {
    private static final Predicate<String> FAILURES =
            LogRules.anyOf(LogRules.USUAL.failures()).asPredicate();

    private static final String ASSERTION =
            "store: src/log.c:212: append: Assertion `n > 0' failed.\n";
    private static final String UNDEFINED = "log.c:13:12: runtime error: division by zero\n";

    private static final String USE_AFTER_FREE =
            """
            ==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x6020 at pc 0x7fc1
            WRITE of size 3 at 0x6020 thread T0
                #0 0x7fc1 in __interceptor_memcpy ../../src/libsanitizer/interceptors.inc:827
                #1 0x55a9 in store::Log<std::pair<int, int> >::at(char, int) const /app/log.cc:4:9
                #2 0x55a9 in main /app/main.cc:15

            freed by thread T0 here:
                #0 0x55a9 in compact /app/log.cc:90
            ==7==ABORTING
            """;

    private static CrashSites.End explain(String log, int code) {
        List<String> lines = log.lines().toList();
        return new CrashSites(lines, FAILURES).explainEnd("exit code " + code, lines.size(), 0);
    }

    static Stream<Arguments> crashes() {
        return Stream.of(
                arguments(
                        "ERROR no peer\n" + ASSERTION,
                        134,
                        ASSERTION.strip(),
                        "failed assertion in append (log.c): n > 0"),
                arguments(
                        "Assertion failed: n > 0 (src/log.c: append: 212)",
                        134,
                        "Assertion failed: n > 0 (src/log.c: append: 212)",
                        "failed assertion in append (log.c): n > 0"),
                arguments(
                        """
                        9:M 05 Jan 2027 15:28:58.963 # === ASSERTION FAILED ===
                        9:M 05 Jan 2027 15:28:58.963 # ==> db.c:530 'de != NULL' is not true
                        redis-server *:6379(dbAdd+0x22)[0x55bf]
                        """,
                        134,
                        "db.c:530 'de != NULL' is not true, in dbAdd",
                        "failed assertion in dbAdd (db.c): de != NULL"),
                arguments(
                        """
                        9:M 05 Jan 2027 15:29:02.778 # Redis 7.0.15 crashed by signal: 11, si_code: 2
                        EIP:
                        /lib/x86_64-linux-gnu/libc.so.6(+0x16d4a)[0x7f29]

                        Backtrace:
                        /lib/x86_64-linux-gnu/libc.so.6(+0x3c050)[0x7f29]
                        /app/module.so(+0x11d0)[0x7f29]
                        redis-server *:6379(call+0xdb)[0x5611]
                        """,
                        139,
                        "crashed by signal: 11, in module.so+0x11d0",
                        "exit code 139 (SIGSEGV) in module.so+0x11d0"),
                arguments(
                        """
                        ./store(on_signal+0x25)[0x55da]
                        /lib/x86_64-linux-gnu/libc.so.6(+0x3c050)[0x7f5c]
                        ./store(_ZN5store3Log6appendEm+0x126)[0x55da]
                        """,
                        139,
                        "crashed in store::Log::append",
                        "exit code 139 (SIGSEGV) in store::Log::append"),
                arguments(
                        """
                        F0105 12:00:00.000001  17 log.cc:88] Check failed: term <= last (3 vs. 2)
                        *** Check failure stack trace: ***
                            @     0x7f10  google::LogMessage::Fail()
                            @     0x55a0  store::Log::Append()
                        """,
                        134,
                        "log.cc:88] Check failed: term <= last (3 vs. 2), in store::Log::Append",
                        "failed assertion in store::Log::Append (log.cc): term <= last"),
                arguments(
                        "12:00 [ERROR] Assertion failure: /src/page.cc:77:n_recs",
                        134,
                        "Assertion failure: /src/page.cc:77:n_recs",
                        "failed assertion in page.cc: Assertion failure: page.cc:77:n_recs"),
                arguments(
                        "terminate called after throwing an instance of 'std::runtime_error'\n  what():  no entry",
                        134,
                        "terminate called after throwing an instance of 'std::runtime_error': no entry",
                        "std::runtime_error: no entry"),
                arguments(
                        USE_AFTER_FREE,
                        1,
                        "ERROR: AddressSanitizer: heap-use-after-free, in store::Log::at (log.cc:4)",
                        "heap-use-after-free in store::Log::at (log.cc)"),
                arguments(
                        ASSERTION
                                + "==7==ERROR: AddressSanitizer: ABRT on unknown address 0x74\n    #0 0x7fec in __GI_raise raise.c:26",
                        1,
                        ASSERTION.strip(),
                        "failed assertion in append (log.c): n > 0"),
                arguments(
                        """
                        WARNING: ThreadSanitizer: data race (pid=29)
                          Read of size 4 at 0x5555 by thread T1:
                            #0 bump /app/log.c:10 (store+0x1300)
                        """,
                        66,
                        "WARNING: ThreadSanitizer: data race, in bump (log.c:10)",
                        "data race in bump (log.c)"),
                arguments(
                        """
                        thread 'main' panicked at src/log.rs:2:100:
                        no entry
                        thread 'main' panicked at /rustc/59/library/core/src/panicking.rs:225:5:
                        panic in a function that cannot unwind
                        """,
                        134,
                        "thread 'main' panicked at src/log.rs:2:100: no entry",
                        "panic in src/log.rs: no entry"));
    }

    @ParameterizedTest(name = "{3}")
    @MethodSource("crashes")
    void aCrashIsNamedByItsFirstMessageHoweverLongItsReportIs(
            String log, int code, String headline, String site) {
        String dump =
                IntStream.range(0, 100)
                        .mapToObj(i ->
                                "\nERROR in region "
                                        + (char) ('A' + i % 26)
                                        + (char) ('a' + i / 26))
                        .collect(Collectors.joining());
        for (String report : List.of(log, log + dump)) {
            CrashSites.End end = explain(report, code);

            assertThat(end.reason()).isEqualTo(headline);
            assertThat(end.site().inWords()).isEqualTo(site);
        }
    }

    @Test
    void aWarningExplainsOnlyAnEndThatFollowsItAtOnce() {
        assertThat(explain(UNDEFINED, 1).site().inWords())
                .isEqualTo("undefined behaviour in log.c: division by zero");
        assertThat(explain(UNDEFINED + "no quorum", 1).site().inWords())
                .isEqualTo("exit code 1: no quorum");
    }

    @Test
    void theCrashOfAChildExplainsNeitherAKillNorALaterCrash() {
        assertThat(explain(ASSERTION, 137).site().frame()).isEmpty();
        assertThat(explain(ASSERTION + USE_AFTER_FREE, 1).site().error())
                .isEqualTo("heap-use-after-free");
    }

    @Test
    void theSiteOfTheLastWordsStaysAnAlias() {
        assertThat(explain(ASSERTION + "end of the report", 134).site().alias())
                .isEqualTo(new FailureSite("", "exit code 134 (SIGABRT)", "", "end of the report"));
    }

    @Test
    void aReportInTheLogOfARunningNodeHasItsSite() {
        List<String> lines = USE_AFTER_FREE.lines().toList();

        assertThat(new CrashSites(lines, FAILURES).ofLine(0, lines.getFirst()).inWords())
                .isEqualTo("heap-use-after-free in store::Log::at (log.cc)");
    }
}
