package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.virtual.agent.ChildJvm;
import dev.ordeal.virtual.agent.Simulation;
import dev.ordeal.virtual.agent.VirtualNode;
import dev.ordeal.virtual.kernel.LinuxProgram;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs each test of the [NodeLifeContract] in a simulation of its own, as a program beside the nodes.
@Tag("landing")
final class VirtualClusterIT {
    private static List<String> tests() {
        return Stream.of(NodeLifeContract.class.getMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .sorted()
                .toList();
    }

    @Test
    void nodesEndAndStartAsOnOtherClusters(@TempDir Path directory) throws IOException {
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);
        List<String> jvm = ChildJvm.command(List.of(), ChildJvm.classPath(), getClass().getName());

        String printed = Command.run(new ProcessBuilder(jvm).directory(directory.toFile())).said();

        assertThat(printed).contains(tests().stream().map(test -> "passed " + test).toList());
    }

    public static void main(String[] arguments) throws InterruptedException {
        LinuxProgram.begins();
        for (String test : tests()) {
            Simulation simulation = new Simulation(1);
            VirtualNode tester = simulation.node("tester");
            tester.surroundings.output(System.out::println, System.out::println);
            tester.main(ChildJvm.classPath(), Inside.class.getName(), test);
            simulation.run(Duration.ofSeconds(30).toNanos());
        }
        Runtime.getRuntime().halt(0);
    }

    /// Private, so that JUnit does not run it outside.
    private static final class Inside extends NodeLifeContract {
        @Override
        protected LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
            return LinuxCluster.create(spec, scheduler, LinuxCluster.Addresses.OWN);
        }

        @SuppressWarnings({"UnusedMethod", "EffectivelyPrivate"}) // the simulation calls it
        public static void main(String[] arguments) throws ReflectiveOperationException {
            String test = arguments[0];
            NodeLifeContract.class
                    .getMethod(test, Path.class)
                    .invoke(new Inside(), Path.of(test, "nodes").toAbsolutePath());
            System.out.println("passed " + test);
            Runtime.getRuntime().halt(0);
        }
    }
}
