package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Upgrades of ZooKeeper, and of our Raft service in containers.
@Tag("soak")
@Tag("docker")
@Timeout(1800)
final class RealUpgradesIT {

    private static final String VALID = "exit code 0";
    private static final String VIOLATED = "exit code 1";

    @TempDir private Path folder;

    private String ordeal(String line) throws Exception {
        // As the launcher does. The revisions of our service are those of this checkout.
        String home = "\"-Dordeal.home=" + System.getProperty("ordeal.home") + '"';
        return NewJvm.ordeal(
                folder, Map.of("JDK_JAVA_OPTIONS", home), List.of((line + " --seed 1").split(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "virtual"})
    void zooKeeper356LosesTheWritesOf3414(String cluster) throws Exception {
        String run =
                "run set --upgrade-from 3.4.14 --nodes 1 --time 10s --rate 10 --cluster "
                        + cluster
                        + " --system zookeeper@";

        assertThat(ordeal(run + "3.5.6")).contains("needs the upgrade").endsWith(VIOLATED);
        assertThat(ordeal(run + "3.5.7")).endsWith(VALID);
    }

    @Test
    void ourServiceUpgradesInContainersUnderPartitionsAndKills() throws Exception {
        assertThat(
                        ordeal(
                                "run register --cluster docker --upgrade-from 2361dd8d --faults partition,kill --time 40s --nodes 3 --rate 20"))
                .endsWith(VALID);
    }
}
