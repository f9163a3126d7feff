package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stored plans contain only the generator of their demands. If this test fails, they would get other operations.
final class GeneratedDemandsTest {
    @Test
    void everyWorkloadGeneratesTheDemandsOfStoredPlans() {
        var kinds =
                List.of(
                        new OwnLoad.Kind("get", 1, false, Map.of()),
                        new OwnLoad.Kind(
                                "put", 3, true, Map.of("n", new OwnLoad.Drawn.Between(1, 9))));
        Workload described =
                new DescribedWorkload(
                        "operations",
                        new OwnLoad(List.of(), kinds, List.of(), Duration.ZERO, null),
                        2);

        assertThat(
                        Stream.concat(Workload.all().stream(), Stream.of(described))
                                .map(workload -> workload.name() + " " + digest(workload)))
                .contains(
                        "register df4fe48d",
                        "append cf0ddb5f",
                        "kv 43a6918d",
                        "sus 5cf13a27",
                        "set f4884355",
                        "queue d51effe1",
                        "lock 273d29b3",
                        "ids b996d20",
                        "counter cbd78fd8",
                        "bank f2a594e",
                        "watch e63a4eb1",
                        "list-append 2109d74f",
                        "rw-register a68c734d",
                        "operations 6c0bf63b");
    }

    private static String digest(Workload workload) {
        List<String> keys = List.of(workload.key(1), workload.key(2));
        String json =
                Stream.of(Texts.values())
                        .filter(texts -> texts == Texts.PLAIN || workload.longestText() > 0)
                        .map(texts ->
                                PlanJson.JSON
                                        .valueToTree(
                                                new GeneratedDemands.Generator(keys, texts, 7)
                                                        .generate(workload))
                                        .toString())
                        .collect(Collectors.joining());
        return Integer.toHexString(json.hashCode());
    }
}
