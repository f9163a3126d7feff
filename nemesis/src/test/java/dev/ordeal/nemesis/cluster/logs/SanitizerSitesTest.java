package dev.ordeal.nemesis.cluster.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.failure.SanitizerReports;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The logs are those of small programs that were built with gcc 12, clang 14 and Go 1.26.
final class SanitizerSitesTest {
    private static final String GO_RACE = "data race in main.(*Store).get and main.(*Store).put";
    private static final String GO_MAP_RACE =
            "data race in main.(*Store).add and main.(*Store).find";

    private static List<String> read(String name) throws IOException {
        try (InputStream log =
                SanitizerSitesTest.class.getResourceAsStream("sanitizers/" + name + ".txt")) {
            return new String(Objects.requireNonNull(log).readAllBytes(), UTF_8).lines().toList();
        }
    }

    private static List<String> findSites(List<String> lines) {
        CrashSites sites = new CrashSites(lines, line -> false);
        return IntStream.range(0, lines.size())
                .filter(index -> SanitizerReports.isFirstLine(lines.get(index)))
                .mapToObj(index -> sites.ofLine(index, lines.get(index)).inWords())
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    gcc-race            | data race in get (store.c) and put (store.c)
                    clang-race-reversed | data race in get (store.c) and put (store.c)
                    clang-locks         | lock-order-inversion in backward (store.c) and forward (store.c)
                    gcc-locks-reversed  | lock-order-inversion in backward (store.c) and forward (store.c)
                    clang-freed         | heap-use-after-free in append (store.c)
                    gcc-leak            | detected memory leaks in remember (store.c)
                    clang-uninitialized | use-of-uninitialized-value in decide (store.c)
                    clang-overflow      | undefined behaviour in grow (store.c)
                    gcc-overflow        | undefined behaviour in store.c: signed integer overflow: 2 + 2147483647 cannot be represented in type 'int'
                    """)
    void aReportIsNamedByTheInnermostFunctionsOfTheProgram(String log, String site)
            throws IOException {
        assertThat(findSites(read(log))).containsExactly(site);
    }

    @ParameterizedTest
    @ValueSource(strings = {"go-races", "go-races-reversed"})
    void aRaceInGoHasOneSiteWhicheverAccessCameFirst(String log) throws IOException {
        assertThat(findSites(read(log))).containsExactly(GO_RACE, GO_MAP_RACE);
    }

    @Test
    void aPrefixOfALoggerDoesNotChangeTheSite() throws IOException {
        List<String> lines = read("go-races").stream().map("12:00:01 [store] "::concat).toList();

        assertThat(findSites(lines)).containsExactly(GO_RACE, GO_MAP_RACE);
    }

    @Test
    void aLineOfAnotherThreadDoesNotChangeTheSite() throws IOException {
        List<String> lines = new ArrayList<>(read("go-races"));
        lines.add(3, "INFO elected");

        assertThat(findSites(lines)).containsExactly(GO_RACE, GO_MAP_RACE);
    }

    @Test
    void aRaceExplainsOnlyTheExitCodeOfItsDetector() throws IOException {
        CrashSites sites = new CrashSites(read("gcc-race").subList(0, 27), line -> false);

        assertThat(sites.explainEnd("exit code 66", 27, 0).site().error()).isEqualTo("data race");
        assertThat(sites.explainEnd("exit code 139", 27, 0).site().error()).contains("SIGSEGV");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "look for WARNING: DATA RACE",
                "WARNING: DATA RACE is what the detector prints",
                "built with ThreadSanitizer: yes",
                "WARNING: ThreadSanitizer: memory layout is incompatible, possibly due to high-entropy ASLR.",
                "==7==WARNING: ASan doesn't fully support makecontext/swapcontext functions",
                "recovered in main.go:12:3: runtime error: index out of range"
            })
    void otherLinesBeginNoReport(String line) {
        assertThat(SanitizerReports.isFirstLine(line)).isFalse();
    }
}
