package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.Simulation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the options of a run reach the system that starts its nodes, also through a plan.
final class OptionsOfNodesTest {
    private final ClassLoader usualLoader = Thread.currentThread().getContextClassLoader();

    public static final class Cached extends NeverStarted {
        private Map<String, String> values = Map.of();

        @Override
        public String name() {
            return "cached";
        }

        @Override
        public List<SystemOption> options() {
            return List.of(
                    SystemOption.number("pages", 64, "The pages in the cache of cached."),
                    SystemOption.number("ways", 2, "The ways of the cache of cached."));
        }

        @Override
        public TestedSystem withOptions(Map<String, String> chosen) {
            Cached other = new Cached();
            other.values = chosen;
            return other;
        }
    }

    /// Each test calls it, because `@BeforeEach` has another thread.
    private void loadTheSystem(Path jar) throws IOException {
        Path services = Files.createDirectories(jar.resolve("META-INF/services"));
        Files.writeString(services.resolve(TestedSystem.class.getName()), Cached.class.getName());
        URL[] places = {jar.toUri().toURL()};
        Thread.currentThread().setContextClassLoader(new URLClassLoader(places, usualLoader));
    }

    @AfterEach
    void forgetTheSystem() {
        Thread.currentThread().setContextClassLoader(usualLoader);
    }

    private static String plan(Map<String, String> options) {
        RunSpec spec =
                new TestSpec("cached", ClusterKind.PROCESS)
                        .clients(3)
                        .rate(10)
                        .keys(1)
                        .options(options)
                        .spec();
        return PlanJson.write(Scenario.of(spec, Simulation.calm(spec)));
    }

    @Test
    void aSystemGetsTheChosenAndTheUsualValuesOfItsOwnOptions(@TempDir Path jar)
            throws IOException {
        loadTheSystem(jar);
        Scenario scenario = PlanJson.read(plan(Map.of("pages", "8", "of-another", "1")));
        Cached system = (Cached) LiveClusters.spec(scenario, Path.of("nodes")).system();
        assertThat(system.values).isEqualTo(Map.of("pages", "8", "ways", "2"));
    }

    @Test
    void aPlanWithoutOptionsHasOnlyTheFieldsThatOlderVersionsRead(@TempDir Path jar)
            throws IOException {
        loadTheSystem(jar);
        assertThat(plan(Map.of())).contains("\"fsync\": true").doesNotContain("options");
    }
}
