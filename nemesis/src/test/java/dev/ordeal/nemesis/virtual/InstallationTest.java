package dev.ordeal.nemesis.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Download;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InstallationTest {
    @TempDir private Path folder;

    private static class Store implements TestedSystem {
        @Override
        public String name() {
            return "store";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 8000));
        }

        @Override
        public Launch launch(Placement placement) {
            throw new UnsupportedOperationException("each test has its own");
        }

        @Override
        public Client open(Placement placement, long process) {
            throw new UnsupportedOperationException("no node runs");
        }
    }

    private record Cached(
            Path folder, String version, String licence, String contents, boolean present)
            implements Download {}

    private static final class DownloadedStore extends Store implements Downloaded, SelfContained {
        private final Path cache;

        DownloadedStore(Path cache) {
            this.cache = cache;
        }

        @Override
        public Download download() {
            return new Cached(cache, "1", "", "", true);
        }
    }

    private List<Object> seenBy(String user) throws IOException {
        Path home = Files.createDirectories(folder.resolve(user));
        Path cache = home.resolve("cache");
        String jar = Files.createFile(home.resolve("ordeal.jar")).toString();
        Launch launch = Launch.of("sh", cache + "/start", jar).env("LIBRARIES", cache + "/lib");
        Map<String, String> users = Map.of(user, "x", "PATH", home + ":/bin", "STORE_LOG", "all");
        Installation installation = Installation.of(new DownloadedStore(cache), launch, jar, users);

        assertThat(installation.folders().values()).containsExactlyInAnyOrder(cache, home);
        assertThat(installation.inherited()).containsEntry("STORE_LOG", "all");
        return List.of(
                installation.command(launch.command()),
                installation.variables(launch.environment()),
                installation.folders().keySet());
    }

    @Test
    void aSelfContainedSystemStartsAlikeForEachUser() throws IOException {
        assertThat(seenBy("one")).isEqualTo(seenBy("another"));
    }

    @Test
    void theUsersOwnCopyOfItsProgramIsStillTaken() throws IOException {
        assertThat(Files.createFile(folder.resolve("sh")).toFile().setExecutable(true)).isTrue();
        Map<String, String> users = Map.of("PATH", folder + ":/bin");

        assertThat(
                        Installation.of(new DownloadedStore(folder), Launch.of("sh"), "", users)
                                .inherited())
                .containsAllEntriesOf(users);
    }

    @Test
    void anyOtherSystemGetsAllVariablesButThoseOfTheSession() throws IOException {
        Map<String, String> users = Map.of("VIRTUAL_ENV", "/env", "TERM", "xterm", "TZ", "CET");

        assertThat(Installation.of(new Store(), Launch.of("sh"), "", users).inherited())
                .containsEntry("VIRTUAL_ENV", "/env")
                .containsEntry("TZ", "UTC")
                .containsKey("OPENSSL_ia32cap")
                .doesNotContainKey("TERM");
    }

    @Test
    void aSystemThatNamesItsVariablesGetsNoOthers() throws IOException {
        TestedSystem system =
                new TestedSystem() {
                    @Override
                    public String name() {
                        return "mine";
                    }

                    @Override
                    public List<Port> ports() {
                        return List.of();
                    }

                    @Override
                    public Launch launch(Placement node) {
                        return Launch.of("sh");
                    }

                    @Override
                    public Client open(Placement node, long process) {
                        throw new UnsupportedOperationException();
                    }

                    @Override
                    public Optional<List<String>> inheritedVariables() {
                        return Optional.of(List.of("TOKEN"));
                    }
                };
        Map<String, String> one =
                Variables.of(system, Map.of("TOKEN", "t", "PATH", "/bin", "HOME", "/a"), "sh");

        assertThat(one)
                .containsEntry("TOKEN", "t")
                .isEqualTo(
                        Variables.of(
                                system,
                                Map.of("TOKEN", "t", "PATH", "/none:/bin", "EDITOR", "vi"),
                                "sh"));
    }

    @Test
    void theCommandLineOfMavenDoesNotReachAProgram() {
        Map<String, String> ofTest = Map.of("TOKEN", "t", "MAVEN_CMD_LINE_ARGS", "test");
        Map<String, String> ofReplay =
                Map.of("TOKEN", "t", "MAVEN_CMD_LINE_ARGS", "test -Dordeal.plan=plan.json");

        assertThat(Variables.withoutSession(ofTest))
                .containsKey("TOKEN")
                .isEqualTo(Variables.withoutSession(ofReplay));
    }
}
