package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.workloads.workload.JavaTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestFingerprintsTest {
    static final class Settings {
        static String mode = "";

        private Settings() {}
    }

    static final class User {
        boolean isCached;
        final Set<String> options = new LinkedHashSet<>();
        final List<Object> cycle = new ArrayList<>();
        final AtomicLong ids = new AtomicLong();
        transient long startedNanos;
        @TempDir @Nullable Path temporary;

        SystemOrdeal describe(Ordeal ordeal, String bugs) {
            Path folder = ordeal.folder();
            return ordeal.system(
                    TestServer.of(
                            "store", node -> Launch.of("store", bugs, Settings.mode, "" + folder)));
        }

        SystemOrdeal describeWithTemporary(Ordeal ordeal) {
            return ordeal.system(
                    TestServer.of("store", node -> Launch.of("store", "" + temporary)));
        }
    }

    private static Map<String, String> take(String folder, String bugs, Consumer<User> change) {
        User user = new User();
        user.options.addAll(List.of("a", "b"));
        user.cycle.add(user.cycle);
        change.accept(user);
        Ordeal ordeal = new Ordeal(1, Path.of(folder), null, /* alone= */ false);
        return TestFingerprints.ofRun(user.describe(ordeal, bugs), List.of(user), ordeal.folder());
    }

    private static List<String> findDifferences(String bugs, Consumer<User> change) {
        Map<String, String> usual = take("target/seed-1", "", user -> {});
        return JavaTest.findDifferences(
                TestFingerprints.parse(TestFingerprints.format(usual)),
                take("/tmp/elsewhere", bugs, change));
    }

    @Test
    void whatDoesNotDescribeTheTestMakesNoDifference() {
        assertThat(
                        findDifferences(
                                "",
                                user -> {
                                    user.options.remove("a");
                                    user.options.add("a");
                                    user.ids.incrementAndGet();
                                    user.startedNanos = 7;
                                    user.temporary = Path.of("/tmp/junit");
                                }))
                .isEmpty();
    }

    @Test
    void aCapturedValueDiffers() {
        assertThat(findDifferences("keeps-first", user -> {})).containsExactly("the system");
    }

    @Test
    void aFieldDiffersEvenIfNothingHasCapturedIt() {
        assertThat(findDifferences("", user -> user.isCached = true))
                .containsExactly("the field " + User.class.getName() + ".isCached");
    }

    @Test
    void aStaticVariableOfAnotherTestClassDiffers() {
        try {
            assertThat(findDifferences("", user -> Settings.mode = "cached"))
                    .containsExactly("the field " + Settings.class.getName() + ".mode");
        } finally {
            Settings.mode = "";
        }
    }

    @Test
    void aTemporaryDirectoryDiffersIfTheServerCanReadIt() {
        User user = new User();
        SystemOrdeal test =
                user.describeWithTemporary(
                        Ordeal.forRecall(new SystemName("User", "describe", 1, null)));
        Map<String, String> without = TestFingerprints.ofRun(test, List.of(user), null);
        user.temporary = Path.of("/tmp/junit");

        assertThat(
                        JavaTest.findDifferences(
                                without, TestFingerprints.ofRun(test, List.of(user), null)))
                .contains("the field " + User.class.getName() + ".temporary");
    }
}
