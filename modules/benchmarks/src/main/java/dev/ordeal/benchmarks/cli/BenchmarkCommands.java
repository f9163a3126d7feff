package dev.ordeal.benchmarks.cli;

import dev.ordeal.cli.terminal.CommandSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The commands that only a clone has: `real-bugs`, and the subcommands of `bench` that measure Ordeal itself.
public final class BenchmarkCommands implements CommandSource {
    @Override
    public Map<String, Supplier<Object>> commands() {
        return Map.of("real-bugs", BoardCommand::new);
    }

    @Override
    public Map<String, List<Class<?>>> subcommands() {
        return Map.of(
                "bench",
                List.of(
                        NodeBench.class,
                        RunnerBench.class,
                        RestartBench.class,
                        StartBench.class,
                        JudgeBench.class,
                        SimBench.class,
                        ExploreBench.class,
                        NightsBench.class,
                        HourBench.class,
                        WorkBench.class));
    }

    @Override
    public Map<String, String> listedAfter() {
        return Map.of("real-bugs", "planted-bugs");
    }

    @Override
    public boolean isInternal() {
        return true;
    }

    @Override
    public Map<String, String> campaigns() {
        return Map.of("board", "real-bugs");
    }
}
