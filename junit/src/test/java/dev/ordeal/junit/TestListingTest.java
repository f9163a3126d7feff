package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.ListedTest.Kind;
import dev.ordeal.workloads.workload.TestSelector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/// A listing starts no node: the program of these tests does not exist.
final class TestListingTest {
    private static final String PREFIX = "test:" + Users.class.getName() + "#";

    static final class Users {
        private static SystemOrdeal describe(Ordeal ordeal) {
            return ordeal.system(TestServer.of("store", node -> Launch.of("no-such-program")))
                    .client(
                            TestClient.of(node -> "connection")
                                    .operation("read", (store, op) -> null)
                                    .action("write", (store, op) -> {}));
        }

        @OrdealTest
        void runsAndSearches(Ordeal ordeal) {
            describe(ordeal).run();
            describe(ordeal)
                    .operations(draw -> draw.operation("write"))
                    .check("anything", history -> {})
                    .explore(Duration.ofHours(1));
        }

        @OrdealTest
        void makesItsOwnCalls(Ordeal ordeal) throws Exception {
            ordeal.run(client -> {
                throw new IllegalStateException("a listing must not run this");
            });
        }

        @OrdealTest
        void fails(Ordeal ordeal) {
            throw new IllegalStateException("no database");
        }

        @Disabled
        @OrdealTest
        void isDisabled(Ordeal ordeal) {
            describe(ordeal).run();
        }
    }

    private static void assertHasAllTests(List<ListedTest> tests) {
        assertThat(tests)
                .extracting(
                        ListedTest::system,
                        ListedTest::kind,
                        ListedTest::workload,
                        ListedTest::refusal)
                .containsExactlyInAnyOrder(
                        tuple(PREFIX + "runsAndSearches", Kind.RUN, "register", ""),
                        tuple(PREFIX + "runsAndSearches/2", Kind.SEARCH, "custom", ""),
                        tuple(PREFIX + "makesItsOwnCalls", Kind.WITHOUT_SYSTEM, "", ""),
                        tuple(
                                PREFIX + "fails",
                                Kind.WITHOUT_SYSTEM,
                                "",
                                "it failed with java.lang.IllegalStateException: no database"));
    }

    @Test
    void aBuildListsItsTestsAndReportsThemAsSkipped(@TempDir Path folder) throws IOException {
        EngineTestKit.engine("junit-jupiter")
                .configurationParameter(ListedTest.PROPERTY, folder.toString())
                .selectors(DiscoverySelectors.selectClass(Users.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.aborted(3).succeeded(0).failed(0));
        List<ListedTest> tests =
                Folders.list(folder).stream()
                        .map(file -> StoredJson.find(file, ListedTest.class).orElseThrow())
                        .toList();

        assertHasAllTests(tests);
        assertThat(tests)
                .filteredOn(test -> test.kind() != Kind.WITHOUT_SYSTEM)
                .allSatisfy(test -> {
                    ListedTest.Built built = Objects.requireNonNull(test.built());
                    assertThat(built.module().classPath())
                            .anyMatch(entry -> entry.endsWith("test-classes"));
                    assertThat(built.fingerprints())
                            .isNotEmpty()
                            .isEqualTo(JavaTest.named(test.system()).orElseThrow().fingerprints());
                });
    }

    @Test
    void theCommandLineListsThoseAmongItsPlugins() {
        assertHasAllTests(new Instances().list(TestSelector.parse(Users.class.getName())));
    }

    @Test
    void aSelectorNeedsNoPackageButWholeNames() {
        String system = "test:com.example.LeaseTest$WhenFull#search/2";

        assertThat(List.of("LeaseTest", "com.example.LeaseTest", "LeaseTest$WhenFull#search"))
                .allMatch(text -> TestSelector.parse(text).selects(system));
        assertThat(List.of("Test", "Lease", "LeaseTest#search", "LeaseTest$WhenFull#sea"))
                .noneMatch(text -> TestSelector.parse(text).selects(system));
    }
}
