package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.model.Model;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.Systems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A test whose parts do not fit together, or do not fit its cluster, is refused before any node starts.
final class IncompleteTestsTest {
    private static final TestServer SERVER =
            TestServer.of(
                    "never",
                    node -> {
                        throw new AssertionError("a node was started");
                    });

    private static final TestClient<String> CLIENT =
            TestClient.of(node -> "")
                    .operation("read", (store, op) -> null)
                    .action("write", (store, op) -> {});

    private static final Model<Long> MODEL =
            Model.of("anything", 0L, (state, call) -> Optional.of(state));

    private static Consumer<SystemOrdeal> mistake = test -> {};

    static final class Users {
        @OrdealTest(seeds = 1)
        void mistaken(Ordeal ordeal) {
            mistake.accept(ordeal.system(SERVER));
        }

        @OrdealTest(seeds = 1)
        void fails(Ordeal ordeal) {
            throw new IllegalStateException("no database here");
        }

        void isNoTest(Ordeal ordeal) {
            ordeal.system(SERVER).client(CLIENT).run();
        }
    }

    private static Arguments refused(String message, Consumer<SystemOrdeal> test) {
        return Arguments.of(message, test);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                refused("never has no client", SystemOrdeal::run),
                refused(
                        "needs the operation \"add\", but",
                        test -> test.client(CLIENT).workload("set").explore(Duration.ofMinutes(1))),
                refused("was described, but never run", test -> test.client(CLIENT)),
                refused(
                        "nothing checks the test's own operations",
                        test -> test.client(CLIENT.action("touch", (store, op) -> {})).run()),
                refused(
                        "the workload set needs the operation \"add\"",
                        test -> test.client(CLIENT).workload("set").run()),
                refused(
                        "needs the operation \"put\"",
                        test ->
                                test.client(CLIENT)
                                        .linearizable(MODEL)
                                        .operations(draw -> draw.operation("put"))
                                        .run()),
                refused(
                        "only read",
                        test ->
                                test.client(CLIENT)
                                        .linearizable(MODEL)
                                        .operations(draw -> draw.operation("read"))
                                        .run()),
                refused(
                        "cannot be checked as \"serializable\"",
                        test -> test.client(CLIENT).claim("serializable").run()),
                refused(
                        "cannot be checked as \"serialisable\"",
                        test ->
                                test.client(CLIENT)
                                        .workload("list-append")
                                        .claim("serialisable")
                                        .run()),
                refused(
                        "already a check named \"progress\"",
                        test -> test.check("progress", history -> {})),
                refused(
                        "already a fault named \"kill\"",
                        test -> test.fault("kill", FaultStep.kill())),
                refused(
                        "partition one is not possible",
                        test -> test.client(CLIENT).faults("partition:one").run()),
                refused(
                        "kill leader is not possible",
                        test -> test.client(CLIENT).faults("kill:leader").run()),
                refused(
                        "explore(…) needs the cluster simulation",
                        test ->
                                test.client(CLIENT)
                                        .cluster("process")
                                        .explore(Duration.ofMinutes(1))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void isRefusedWithItsCause(String message, Consumer<SystemOrdeal> test, @TempDir Path folder) {
        mistake = test;
        assertThat(UserTests.run(Users.class, "mistaken", folder, Map.of())).contains(message);
    }

    @Test
    void aPlanCanOnlyCallATest() {
        String prefix = "test:" + Users.class.getName();
        assertThatThrownBy(() -> Systems.named(prefix + "#isNoTest"))
                .hasMessageContaining("no method with @OrdealTest");
        assertThatThrownBy(() -> Systems.named(prefix + "#fails"))
                .hasMessageContaining("no database here");
        assertThatThrownBy(() -> Systems.named("test:com.example.Gone#test"))
                .hasMessageContaining("--plugins");
    }
}
