package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ordeal.search.guided.ExploredStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

@Tag("landing")
final class UndecidedChaosIT {
    @TempDir Path folder;

    static final class Users {
        @OrdealTest(seeds = 1)
        void byDefault(Ordeal ordeal) throws IOException {
            Path directory = Files.createDirectories(ordeal.folder().resolve("store"));
            ordeal.system(
                            ExploredStore.in(
                                    directory,
                                    "environment: {SAVE: rename}",
                                    "checks: {silent: [sh, -c, 'exit 2']}"))
                    .faults("none")
                    .time(Duration.ofSeconds(1))
                    .rate(20)
                    .run();
        }

        @OrdealTest(seeds = 1, undecided = OrdealTest.Undecided.ABORTS)
        void onRequest(Ordeal ordeal) throws IOException {
            byDefault(ordeal);
        }
    }

    @ParameterizedTest
    @CsvSource({"byDefault, FAILED", "onRequest, ABORTED"})
    void anUndecidedRunFailsUnlessItMayAbort(String method, TestExecutionResult.Status status) {
        TestExecutionResult result =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", folder.toString())
                        .selectors(selectMethod(Users.class, method, Ordeal.class.getName()))
                        .execute()
                        .testEvents()
                        .finished()
                        .list()
                        .getFirst()
                        .getRequiredPayload(TestExecutionResult.class);

        assertThat(result.getStatus()).isEqualTo(status);
        assertThat(result.getThrowable().orElseThrow()).hasMessageContaining("UNDECIDED");
    }
}
