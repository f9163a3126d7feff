package dev.ordeal.lab.cli.scoreboard;

import dev.ordeal.checker.Finding;
import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.scoreboard.Hunt;
import dev.ordeal.lab.scoreboard.Recipe;
import dev.ordeal.lab.scoreboard.Row;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Searches for a planted bug on local processes or in containers. It makes one run after the other, each with the next seed and
/// with the [Recipe] of the bug. Without a planted bug it uses all recipes in turn.
///
/// @param results the folder for records; only the record of a run with a violation is kept
/// @param ignored the names of checks that do not judge the runs
record ClusterHunt(ClusterKind kind, Path results, List<String> ignored) implements Hunt {
    @Override
    public Row hunt(@Nullable Bug bug, boolean planted, Duration budget, @Nullable Row before)
            throws InterruptedException {
        String id = bug == null ? Row.CORRECT : bug.id();
        String onlySimulated = planted ? Recipe.of(id).onlySimulated() : null;
        if (onlySimulated != null) {
            return Row.notHunted(id, onlySimulated);
        }
        long began = System.nanoTime();
        long firstSeed = before == null || before.seed() == null ? 1 : before.seed();
        LongFunction<Recipe> recipes = seed -> planted ? Recipe.of(id) : Recipe.inTurn(seed);
        List<List<Finding>> runs = new ArrayList<>();
        new Search(kind)
                .within(budget)
                .run(
                        index ->
                                recipes.apply(firstSeed + index)
                                        .scenario(kind, bug, firstSeed + index),
                        this::run,
                        violated -> {
                            runs.add(violated);
                            return violated.isEmpty();
                        });
        long lastSeed = firstSeed + runs.size() - 1;
        return runs.getLast().isEmpty()
                ? Row.notFound(id, planted, runs.size(), since(began))
                : Row.found(
                        id,
                        planted,
                        runs.getLast(),
                        recipes.apply(lastSeed).workload(),
                        lastSeed,
                        runs.size(),
                        since(began));
    }

    private static double since(long beganNanos) {
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    /// Makes one run, and returns the findings with a violation.
    private List<Finding> run(Scenario scenario, Executor executor) {
        Session session =
                Session.begin(
                        scenario.ignoring(ignored),
                        results,
                        SessionOptions.DEFAULT.adapting(ClusterHunt::possible));
        List<Finding> violated = executor.record(session).judgement().violated();
        if (violated.isEmpty()) {
            session.directory().delete();
        }
        return violated;
    }

    /// Leaves out faults that this kind of cluster cannot inject. The others may be enough to find the bug.
    private static Scenario possible(Scenario scenario, Cluster cluster) {
        return scenario.withStrikes(
                scenario.plan().strikes().stream()
                        .filter(strike -> cluster.whyUnsupported(strike.fault()).isEmpty())
                        .toList());
    }
}
