package dev.ordeal.benchmarks.realbugs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.benchmarks.realbugs.ExploredResult.Hunt;
import dev.ordeal.descriptions.yaml.YamlSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ApplicationBugsTest {
    @TempDir Path folder;

    @ParameterizedTest
    @EnumSource
    void descriptionIsValidAndNamesNoFault(Application application) throws IOException {
        Path description = application.writeFiles(folder);

        assertThat(new YamlSource().named(description.toString())).isPresent();
        assertThat(description).content().doesNotContain("tolerates", "faults");
    }

    @Test
    void lostFlowCountsOnlyForTheBugThatCausedIt() throws IOException {
        String lost = "1 nodes, no flow is lost: lost";
        String startWithoutFlows = "Welcome to Node-RED\n[info] Creating new flow file\n";
        Path log = Files.createDirectories(folder.resolve("nodes/red")).resolve("node.log");

        Files.writeString(log, startWithoutFlows);
        assertThat(bug("node-red-2679").explains(lost, folder)).isTrue();
        assertThat(bug("node-red-2683").explains(lost, folder)).isFalse();

        Files.writeString(log, startWithoutFlows.repeat(2));
        assertThat(bug("node-red-2679").explains(lost, folder)).isFalse();
        assertThat(bug("node-red-2683").explains(lost, folder)).isTrue();
        assertThat(bug("node-red-2683").explains(lost + ", with a power failure", folder))
                .isFalse();
    }

    @Test
    void tableShowsMissesAlarmsAndWhatWasNotSearched() {
        Hunt miss = new Hunt(1, false, 90, 7, List.of("2 nodes, nodes: exit"), 3);
        Hunt find = new Hunt(1, true, 20, 1, List.of(), 0);

        assertThat(
                        ApplicationTable.section(
                                new Board("this machine", List.of())
                                        .withExplored(
                                                new ExploredResult(
                                                        "ioredis-800", List.of(miss), find))))
                .contains("| 4.16.0 | not found in 90 s, 7 tries (3 without a verdict) |")
                .contains("| 4.16.1 | **ALARM** after 20 s, 1 try | 1 |")
                .contains("| 5.8.3 | not searched | 5.9.0 | not searched |");
    }

    private static ExploredBug bug(String id) {
        return ApplicationBugs.ALL.stream()
                .filter(bug -> bug.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
