package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A user upgrades from `7f742185`, with a night that has found an exception, a segmentation fault and a broken invariant, and with
/// regression files of both crashes. The stored files lack the pages, the logs, and all that describes the machine that wrote them.
@Tag("nightly")
final class ReleasedCrashesIT extends StoredProjectTests {
    private static final List<String> IDS = List.of("76674c5d24", "6e49c760b2", "d75d142f48");

    /// The runs that break the rule of the last id also have a stale read, for which that release had no id.
    private static final String STALE_READ = "745d4eb842";

    private static final String NEXT_NIGHT = "nightly suite.yaml --date 2026-12-02 --revision two";

    ReleasedCrashesIT() {
        super("7f742185");
    }

    private Path shop() {
        return project().resolve("shop");
    }

    private String inShop(String arguments) throws Exception {
        return NewJvm.ordeal(shop(), List.of(arguments.split(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exception.json", "signal.json"})
    void aKeptCrashIsStillThere(String file) throws Exception {
        assertThat(inShop("retest " + file))
                .contains("VIOLATED: still there, in the replay")
                .endsWith("exit code 1");
    }

    @Test
    void theNextNightKnowsEachBugAndListsBothNights() throws Exception {
        assertThat(inShop(NEXT_NIGHT + " --results night"))
                .contains(IDS.stream().map("KNOWN "::concat).toList())
                .containsOnlyOnce("NEW")
                .contains("NEW   " + STALE_READ);

        assertThat(shop().resolve("night/index.html"))
                .content()
                .contains("2026-12-01", "2026-12-02", "20270105-091031");
    }

    @Test
    void listedIdsMatchWithoutAnyStoredResults() throws Exception {
        StringBuilder known = new StringBuilder("fail_on: unlisted\nknown:\n");
        for (String id : Stream.concat(IDS.stream(), Stream.of(STALE_READ)).toList()) {
            known.append("  \"%s\": {issue: open, until: 2099-01-01}\n".formatted(id));
        }
        Files.writeString(shop().resolve("suite.yaml"), known, StandardOpenOption.APPEND);

        assertThat(inShop(NEXT_NIGHT + " --results empty"))
                .contains(IDS.stream().map("KNOWN "::concat).toList())
                .endsWith("exit code 0");
    }
}
