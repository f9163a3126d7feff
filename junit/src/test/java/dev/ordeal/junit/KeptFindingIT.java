package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/// A file of `ordeal keep` among the resources of a user's test.
@Timeout(600)
final class KeptFindingIT {
    private static final Path STORE =
            Path.of(System.getProperty("ordeal.home"), "modules/lab/src/test/resources/explored");

    @TempDir private static Path directory;

    static final class Store {
        @OrdealTest(seeds = 1)
        void survivesRestarts(Ordeal ordeal) {
            ordeal.system(directory.resolve("ordeal.yaml")).cluster("process").run();
        }
    }

    @Test
    void itIsRetestedOnItsOwnClusterWithTheSystemOfTheTest() throws IOException {
        for (String name : List.of("store.py", "client.py", "ordeal.yaml")) {
            Files.writeString(
                    directory.resolve(name),
                    Files.readString(STORE.resolve(name))
                            .replace("inherit: none", "environment: {SAVE: rename}")
                            .replace(
                                    "listener =",
                                    "if values: os.write(2, b'panic: restarted\\n')\nlistener ="));
        }
        List<Event> failures =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", directory.toString())
                        .selectors(
                                DiscoverySelectors.selectMethod(
                                        Store.class, "survivesRestarts", Ordeal.class.getName()))
                        .execute()
                        .testEvents()
                        .failed()
                        .list();

        assertThat(failures)
                .singleElement()
                .asString()
                .contains("plan restart: VIOLATED: still there, in the replay", "panic: restarted");
        assertThat(
                        directory.resolve(
                                "dev.ordeal.junit.KeptFindingIT.Store.survivesRestarts/plan-restart/latest/plan.json"))
                .content()
                .contains("\"cluster\": \"virtual\"");
    }
}
