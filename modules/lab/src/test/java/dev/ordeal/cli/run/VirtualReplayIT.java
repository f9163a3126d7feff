package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Replays a run in virtual time as a user does: later, in another directory and another shell.
@Timeout(600)
final class VirtualReplayIT {
    private static final String SECRET = "open-sesame";
    private static final String RUN = "store/results/latest";

    @TempDir private static Path folder;

    /// A workload that only a plugin has.
    public static final class Writes implements Workload {
        @Override
        public String name() {
            return "writes";
        }

        @Override
        public String description() {
            return "only writes";
        }

        @Override
        public List<String> checks() {
            return List.of("linearizable register");
        }

        @Override
        public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
            return change(key, fresh);
        }

        @Override
        public Operation change(String key, String fresh) {
            return Operation.write(key, fresh);
        }
    }

    @BeforeAll
    static void record() throws Exception {
        Requirements.whyNot().ifPresent(Assumptions::abort);
        assertThat(NewJvm.ordeal(folder, List.of("init", "--example", "store")))
                .endsWith("exit code 0");
        Path store = folder.resolve("store");
        replace("ordeal.yaml", "inherit: none", "inherit: [TOKEN]");
        replace("ordeal.yaml", "{register:", "{writes:");
        replace("server.py", "\nlock = ", "\ntime.sleep(len(os.environ['TOKEN']) / 100)\nlock = ");
        String file = Writes.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(store.resolve("plugin/" + file).getParent());
        Files.copy(Path.of("target/test-classes", file), store.resolve("plugin/" + file));
        Files.writeString(
                Files.createDirectories(store.resolve("plugin/META-INF/services"))
                        .resolve(Workload.class.getName()),
                Writes.class.getName());
        String run =
                "run writes --plugins plugin --system ordeal.yaml --cluster virtual --nodes 1 --time 2s --rate 20 --seed 1";
        assertThat(NewJvm.ordeal(store, Map.of("TOKEN", SECRET), List.of(run.split(" "))))
                .endsWith("exit code 0");
    }

    private static void replace(String name, String text, String other) throws IOException {
        Path file = folder.resolve("store").resolve(name);
        assertThat(file).content().contains(text);
        Files.writeString(file, Files.readString(file).replace(text, other));
    }

    private static String replay(String token, String... options) throws Exception {
        Map<String, String> variables =
                Map.of(
                        "TOKEN",
                        token,
                        "PATH",
                        "/nowhere:" + System.getenv("PATH"),
                        "ONE_MORE",
                        "1");
        return NewJvm.ordeal(
                folder,
                variables,
                Stream.concat(Stream.of("replay", RUN), Stream.of(options)).toList());
    }

    @Test
    void itFindsItsDescriptionAndPluginsAndIsTheSame() throws Exception {
        assertThat(replay(SECRET))
                .contains("the replay is the same as the recorded run")
                .endsWith("exit code 0");
    }

    @Test
    void itNamesWhatDiffersAndKeepsNoValue() throws Exception {
        replace("client.py", "\nimport ", "\nimport  ");
        try {
            assertThat(replay("other"))
                    .contains(
                            "differs from operation 0 on",
                            "variables (TOKEN); changed programs and files (client.py)");
        } finally {
            replace("client.py", "\nimport  ", "\nimport ");
        }
        assertThat(folder.resolve(RUN + "/inputs.json"))
                .content()
                .contains("TOKEN")
                .doesNotContain(SECRET);
    }

    @Test
    void pluginsOfSomebodyElsesRecordAreNotLoaded() throws Exception {
        Path copy = Files.createDirectory(folder.resolve("foreign"));
        Files.copy(folder.resolve(RUN + "/plan.json"), copy.resolve("plan.json"));
        Files.writeString(
                copy.resolve("origin.json"),
                Files.readString(folder.resolve(RUN + "/origin.json"))
                        .replaceFirst("[0-9a-f]{64}", "0"));

        assertThat(NewJvm.ordeal(folder, List.of("replay", "foreign/plan.json")))
                .contains("name them with --plugins")
                .endsWith("exit code 254");
    }

    @Test
    void aCommandRunsOnTheNodeAtThatTime() throws Exception {
        String script =
                "exec 3<>/dev/tcp/n1/8000 && printf '%s at %s|' $HOSTNAME $(date +%S.%1N); exit 7";

        assertThat(replay(SECRET, "--at", "1.5s", "--exec", "n1", "--", "bash", "-c", script))
                .contains("at 1.500 s, n1 runs; up to here the replay is the same")
                .endsWith("n1 at 01.5|exit code 7");
    }

    @Test
    void aCommandWithAPidGetsTheRealProcess() throws Exception {
        assertThat(replay(SECRET, "--at", "#3", "--exec", "n1", "--", "cat", "/proc/{pid}/cmdline"))
                .contains("server.py")
                .endsWith("exit code 0");
    }

    @Test
    void aWrongNodeOrTimeIsRefused() throws Exception {
        assertThat(replay(SECRET, "--at", "1s", "--exec", "n2", "--", "true"))
                .contains("choose from n1")
                .endsWith("exit code 254");
        assertThat(replay(SECRET, "--at", "99s", "--exec", "n1", "--", "true"))
                .contains("the run ends before 99.000 s")
                .endsWith("exit code 254");
    }
}
