package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/// Uses jars that earlier releases compiled, in processes of its own: one service for each port, and tests with JUnit.
@Tag("landing")
@Timeout(300)
final class ReleasedJarIT {
    @TempDir Path folder;

    private static Path jar(String release) {
        return Path.of("src/test/resources/released", release, "pages/pages.jar").toAbsolutePath();
    }

    private String ordeal(String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("--plugins", jar("437e636e").toString()));
        all.addAll(List.of(arguments));
        return NewJvm.ordeal(folder, all);
    }

    @Test
    void bringsACommand() throws Exception {
        assertThat(ordeal("greet")).isEqualTo("hello from another jar\nexit code 0");
    }

    @Test
    void bringsAFormat() throws Exception {
        Path file =
                Files.writeString(
                        folder.resolve("history"),
                        "client;function;key;value\n1;write;x;1\n2;write;x;2\n1;read;x;1\n");
        assertThat(ordeal("check", file.toString(), "--model", "register"))
                .contains("VIOLATED: ", "stale read of x")
                .endsWith("exit code 1");
    }

    @Test
    void bringsASystemAWorkloadACheckAndAFault() throws Exception {
        assertThat(
                        ordeal(
                                "run",
                                "visits",
                                "--system",
                                "visitors",
                                "--faults",
                                "doze",
                                "--time",
                                "5s"))
                .contains("VALID: ", "visited", "doze: ")
                .endsWith("exit code 0");
    }

    /// The pages name these bugs. `StoreTest` runs in real time, where the kind of violation is a matter of chance. Races are not
    /// looked for in jars, so `VisitsTest` fails by its assertion.
    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "437e636e, MemoTest, VIOLATED: stale read of memo",
        "437e636e, StoreTest, VIOLATED: [a-z ]+ of k",
        "e6e91d45, VisitsTest, expected: <2> but was: <1>"
    })
    void itsTestsFindTheirBugs(String release, String name, String found) throws Exception {
        assertThat(NewJvm.withJar(jar(release), folder, Tests.class, "com.example." + name))
                .contains(" finished, failed: [")
                .containsPattern(found)
                .endsWith("exit code 0");
    }

    /// Runs the tests of a class, and prints how they ended.
    static final class Tests {
        public static void main(String[] names) throws ClassNotFoundException {
            var tests =
                    EngineTestKit.engine("junit-jupiter")
                            .selectors(selectClass(Class.forName(names[0])))
                            .execute()
                            .testEvents();
            List<Throwable> failed =
                    tests.failed().stream()
                            .flatMap(event -> event.getPayload(TestExecutionResult.class).stream())
                            .flatMap(result -> result.getThrowable().stream())
                            .toList();
            System.out.println(tests.finished().count() + " finished, failed: " + failed);
        }
    }
}
