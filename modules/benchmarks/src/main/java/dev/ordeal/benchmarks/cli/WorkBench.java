package dev.ordeal.benchmarks.cli;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.ordeal.lab.scoreboard.OurService;
import dev.ordeal.lab.swarm.UsualWork;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `./ordeal bench work`: measures the work of our service in simulated runs, which `./ordeal sim` compares with that of the tested
/// one.
@Command(
        name = "work",
        description = {
            "Measures how much work our service does in simulated runs: elections, messages, failed operations, time without responses.",
            "The output is the content of usual-work.json in the module lab. ordeal sim compares each service with it."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class WorkBench implements Callable<Integer> {
    @Spec private CommandSpec command;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "20000",
            description = "The number of runs of each workload. Default: ${DEFAULT-VALUE}.")
    private long seeds;

    @Override
    public Integer call() throws InterruptedException, JsonProcessingException {
        Map<String, UsualWork> work = new LinkedHashMap<>();
        for (Workload workload : OurService.workloads()) {
            work.put(workload.name(), OurService.work(coverage(workload)));
        }
        command.commandLine()
                .getOut()
                .println(JSON.writerWithDefaultPrettyPrinter().writeValueAsString(work));
        return 0;
    }

    private List<Map<String, Long>> coverage(Workload workload) throws InterruptedException {
        List<Map<String, Long>> coverage = new ArrayList<>();
        new Search(ClusterKind.SIM)
                .atMost(seeds)
                .run(
                        index -> Draw.of(workload, index + 1, null, null).scenario(),
                        run -> coverage.add(run.outcome().inSwarm().counts()));
        return coverage;
    }
}
