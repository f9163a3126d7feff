package dev.ordeal.workloads.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.CheckFamily;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.nemesis.client.Operation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a workload or a check in another jar is found through `META-INF/services`.
final class OtherJarsTest {
    /// A workload with only reads and writes.
    public static final class Toy implements Workload {
        @Override
        public String name() {
            return "toy";
        }

        @Override
        public String description() {
            return "one register";
        }

        @Override
        public List<String> checks() {
            return List.of("linearizable register");
        }

        @Override
        public Operation next(String key, String fresh, OperationMix mix, RandomGenerator random) {
            return random.nextBoolean() ? Operation.read(key) : Operation.write(key, fresh);
        }

        @Override
        public Operation change(String key, String fresh) {
            return Operation.write(key, fresh);
        }
    }

    @Test
    void findsWorkloadsOfOtherJarsAfterTheBuiltInOnes(@TempDir Path jar) throws IOException {
        withService(
                jar,
                Workload.class,
                Toy.class,
                () -> {
                    assertThat(Workload.all())
                            .extracting(Workload::name)
                            .startsWith("register", "append", "kv", "sus")
                            .endsWith("toy");
                    assertThat(Workload.named("toy")).containsInstanceOf(Toy.class);
                });
        assertThat(Workload.named("toy")).isEmpty();
    }

    /// Has a check for each name that begins with `at most`. It only counts the operations.
    public static final class Sizes implements CheckFamily {
        @Override
        public Optional<Check> named(String name) {
            if (!name.startsWith("at most ")) {
                return Optional.empty();
            }
            return Optional.of(
                    Check.of(
                            name,
                            (run, bounds) ->
                                    Finding.undecided(name, run.history().size() + " operations")));
        }
    }

    @Test
    void findsChecksOfOtherJars(@TempDir Path jar) throws IOException {
        RunRecord empty =
                new RunRecord(Histories.empty(), List.of(), List.of(), Expectations.none());

        withService(
                jar,
                CheckFamily.class,
                Sizes.class,
                () ->
                        assertThat(
                                        new Judge()
                                                .check("at most 3", empty, Bounds.defaults())
                                                .verdict()
                                                .sentence())
                                .isEqualTo("0 operations"));
        assertThat(new Judge().knows("at most 3")).isFalse();
    }

    /// Runs the assertions while the class path has a jar with this service.
    private static void withService(
            Path jar, Class<?> service, Class<?> provider, Runnable assertions) throws IOException {
        Path services = Files.createDirectories(jar.resolve("META-INF/services"));
        Files.writeString(services.resolve(service.getName()), provider.getName() + "\n");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader others = new URLClassLoader(new URL[] {jar.toUri().toURL()}, before)) {
            thread.setContextClassLoader(others);
            assertions.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
