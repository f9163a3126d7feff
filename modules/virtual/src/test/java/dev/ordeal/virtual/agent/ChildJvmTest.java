package dev.ordeal.virtual.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChildJvmTest {
    /// Sleeps for an hour, which takes no time.
    static final class Sleeper {
        public static void main(String[] arguments) throws InterruptedException {
            Simulation simulation = new Simulation(1);
            simulation
                    .node("n1")
                    .start(
                            "main",
                            () -> {
                                try {
                                    Thread.sleep(3_600_000);
                                } catch (InterruptedException e) {
                                    throw new IllegalStateException(e);
                                }
                            });
            simulation.run(Long.MAX_VALUE);
            System.out.println("hours: " + simulation.world.nanos() / 3_600_000_000_000L);
        }
    }

    @Test
    void theOptionsOfTheCallerPrevail() {
        SimulatingJvm.assumeInstalled();
        List<String> command =
                ChildJvm.command(
                        List.of("-XX:TieredStopAtLevel=4", "-XX:+UseParallelGC"),
                        ChildJvm.classPath(),
                        "Main");
        assertThat(command)
                .containsSubsequence("-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=4", "-cp")
                .contains("-XX:+UseParallelGC")
                .doesNotContain("-XX:+UseSerialGC")
                .endsWith("Main");
    }

    private static Path jdk(Path folder, String version) throws IOException {
        Path home = folder.resolve(version);
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        assertThat(Files.createFile(java).toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return home;
    }

    @Test
    void onlyAJdk25IsTakenEvenIfAnotherIsChosen(@TempDir Path folder) throws IOException {
        String older = jdk(folder, "24.0.2").toString();
        String unknown = jdk(folder, "26").toString();
        String best = jdk(folder, "25.0.1").toString();

        assertThat(ChildJvm.find(Map.of("ORDEAL_JAVA_HOME", best, "JAVA_HOME", older)))
                .contains(Path.of(best));
        assertThat(
                        ChildJvm.find(
                                        Map.of(
                                                "ORDEAL_JAVA_HOME",
                                                unknown,
                                                "JAVA_HOME",
                                                older,
                                                "JAVA25_HOME",
                                                best))
                                .orElseThrow())
                .isNotIn(Path.of(unknown), Path.of(older));
    }

    @Test
    void anHourPassesInAMoment() throws Exception {
        SimulatingJvm.assumeInstalled();
        List<String> command =
                ChildJvm.command(
                        List.of("-Xshare:auto"), ChildJvm.classPath(), Sleeper.class.getName());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(printed).isEqualTo("hours: 1\n");
        assertThat(process.waitFor()).isZero();
    }
}
