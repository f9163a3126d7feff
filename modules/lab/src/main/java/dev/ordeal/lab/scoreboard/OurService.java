package dev.ordeal.lab.scoreboard;

import dev.ordeal.lab.swarm.UsualWork;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.sim.Coverage;
import dev.ordeal.workloads.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What our own service supports, and how much it works.
public final class OurService {
    /// The events that mean work or waiting. More of the others, such as restarts, is not worse.
    private static final List<String> WORK =
            List.of(
                    "elections",
                    "messages",
                    "entries sent",
                    "requests left open",
                    Coverage.FAILED,
                    Coverage.UNKNOWN,
                    Coverage.SILENCE);

    private OurService() {}

    /// The workloads that it supports.
    public static List<Workload> workloads() {
        Claims claims = Systems.named(RunSpec.DEFAULT_SYSTEM).orElseThrow().claims();
        return Workload.all().stream()
                .filter(workload -> claims.of(workload.name()).isPresent())
                .toList();
    }

    /// Summarizes the coverage of runs.
    public static UsualWork work(List<Map<String, Long>> runs) {
        Map<String, UsualWork.Figure> events = new LinkedHashMap<>();
        for (String event : WORK) {
            double sum = 0;
            double squares = 0;
            long most = 0;
            for (Map<String, Long> run : runs) {
                long times = run.getOrDefault(event, 0L);
                sum += times;
                squares += (double) times * times;
                most = Math.max(most, times);
            }
            double mean = sum / runs.size();
            double deviation = Math.sqrt(squares / runs.size() - mean * mean);
            events.put(event, new UsualWork.Figure(rounded(mean), rounded(deviation), most));
        }
        return new UsualWork(runs.size(), events);
    }

    private static double rounded(double value) {
        return Math.round(100 * value) / 100.0;
    }
}
