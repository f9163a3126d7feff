package dev.ordeal.lab.scoreboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.sim.Simulated;
import dev.ordeal.workloads.workload.Workload;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("nightly")
final class RecipeTest {
    /// The number of seeds for each bug. A search of ten minutes on real clusters has time for fewer.
    private static final int RUNS = 40;

    static Stream<Bug> bugs() {
        return Bugs.ALL.stream()
                .filter(bug -> Recipe.of(bug.id()).onlySimulated() == null)
                // In simulation, the conditions duplicate requests, not a strike.
                .filter(bug -> !bug.id().equals("retry-twice"));
    }

    /// Checks of what clients and nodes recorded must find the bug, because real clusters have no check of invariants.
    @ParameterizedTest
    @MethodSource("bugs")
    void recipeFindsItsBugWithoutInvariants(Bug bug) {
        Recipe recipe = Recipe.of(bug.id());
        assertThat(LongStream.rangeClosed(1, RUNS))
                .anyMatch(seed ->
                        Simulated.run(recipe.scenario(ClusterKind.SIM, bug, seed))
                                .judgement()
                                .violated()
                                .stream()
                                .anyMatch(finding -> !finding.check().equals("invariants")));
    }

    @Test
    void correctServicePassesEveryRecipe() {
        for (long seed = 1; seed <= Recipe.possible().size(); seed++) {
            Recipe recipe = Recipe.inTurn(seed);
            assertThat(
                            Simulated.run(recipe.scenario(ClusterKind.SIM, null, seed))
                                    .judgement()
                                    .violated())
                    .as("%s, seed %s", recipe, seed)
                    .isEmpty();
        }
    }

    @Test
    void everyBugHasARecipe() {
        assertThat(Recipe.bugs()).containsAll(Bugs.ALL.stream().map(Bug::id).toList());
    }

    @Test
    void workloadsAndFaultsOfRecipesExist() {
        for (String bug : Recipe.bugs()) {
            Recipe recipe = Recipe.of(bug);
            assertThat(Workload.named(recipe.workload())).as(bug).isPresent();
            if (recipe.onlySimulated() == null) {
                assertThat(Faults.parse(recipe.faults())).as(bug).doesNotHaveDuplicates();
            } else {
                assertThat(recipe.onlySimulated()).as(bug).startsWith("needs ");
            }
        }
    }
}
