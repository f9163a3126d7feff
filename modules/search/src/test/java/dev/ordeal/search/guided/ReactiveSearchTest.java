package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Specs;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.search.store.StorePlanner;
import dev.ordeal.search.store.TryKind;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches a store whose tries are not run: a test says what each has shown.
@Tag("landing")
final class ReactiveSearchTest {
    private static final String RARE_LINE = "log drops its peers";
    private static final long RARE_NANOS = 3 * SECOND;

    private final Space space = Specs.toSearchSpace(Specs.ofRegisters("etcd", 3));
    private final GuidedPlans search = new GuidedPlans(space);
    private final List<Journal.Line> lines = new ArrayList<>();

    private TryKind kindOf(int index) {
        return ((StorePlanner) search.planner).kindOf(index);
    }

    /// Makes tries that all show 100 usual lines.
    ///
    /// @param showsRareLine by the index and the kind of a try
    private void run(int tries, BiPredicate<Integer, TryKind> showsRareLine) {
        while (search.tries() < tries) {
            Map<Feature, Long> shown = new LinkedHashMap<>();
            IntStream.range(0, 100)
                    .forEach(line -> shown.put(Feature.Kind.EVENT.of("log usual " + line), 5L));
            if (showsRareLine.test(search.tries(), kindOf(search.tries()))) {
                shown.put(Feature.Kind.EVENT.of(RARE_LINE), RARE_NANOS);
            }
            Observation seen =
                    new Observation(
                            ExitCode.VALID, "", "", 1, SECOND, shown, TestMeasurements.NONE);
            lines.add(
                    new Journal.Line(
                            search.delta(seen),
                            List.of(),
                            null,
                            SyscallCounter.Counts.NONE,
                            List.of(),
                            List.of(),
                            /* isPlanUnknown= */ false));
            search.learn(lines.getLast());
        }
    }

    private List<Scenario> planGeneration(Class<? extends TryKind> kind) {
        return IntStream.range(search.tries(), (int) search.size())
                .filter(index -> kind.isInstance(kindOf(index)))
                .mapToObj(search::plan)
                .toList();
    }

    private static boolean awaitsRareLine(Strike strike) {
        return strike.trigger() != null && strike.trigger().event().equals(RARE_LINE);
    }

    @Test
    void aLineThatOnlyAScriptedTryHasShownGetsReactions() {
        run(19, (index, kind) -> index == 1);

        assertThat(kindOf(1)).isInstanceOf(TryKind.Probed.class);
        assertThat(planGeneration(TryKind.Reactive.class))
                .flatMap(Scenario::strikes)
                .anyMatch(ReactiveSearchTest::awaitsRareLine);
    }

    @Test
    void aTryOfTheFirstPassIsContinuedFromItsRareLine() {
        List<Scenario> originals = new ArrayList<>();
        run(
                19,
                (index, kind) ->
                        kind instanceof TryKind.Experiments
                                && originals.isEmpty()
                                && originals.add(search.plan(index)));
        Scenario original = originals.getFirst();

        assertThat(planGeneration(TryKind.FollowUp.class))
                .isNotEmpty()
                .allSatisfy(plan -> {
                    assertThat(plan.spec().seed()).isEqualTo(original.spec().seed());
                    assertThat(listEarlyStrikes(plan)).isEqualTo(listEarlyStrikes(original));
                    assertThat(listEarlyArrivals(plan)).isEqualTo(listEarlyArrivals(original));
                    assertThat(plan.laterRounds())
                            .filteredOn(round -> !round.purpose().isEmpty())
                            .isEqualTo(
                                    original.laterRounds().stream()
                                            .filter(round -> round.atNanos() <= RARE_NANOS)
                                            .toList());
                    assertThat(plan.strikes()).isNotEqualTo(original.strikes());
                })
                .flatMap(Scenario::strikes)
                .anyMatch(strike -> awaitsRareLine(strike) && strike.atNanos() < RARE_NANOS);
    }

    private static List<Strike> listEarlyStrikes(Scenario plan) {
        return plan.strikes().stream()
                .filter(strike -> strike.atNanos() < RARE_NANOS && !awaitsRareLine(strike))
                .toList();
    }

    private static List<Arrival> listEarlyArrivals(Scenario plan) {
        return plan.plan().arrivals().stream().filter(it -> it.atNanos() < RARE_NANOS).toList();
    }

    @Test
    void aLineOfTheProbedTryIsFollowedUpOnceAnotherTryHasShownItAlsoAfterResuming(
            @TempDir Path folder) {
        run(
                19,
                (index, kind) ->
                        index == 1
                                || (index > 4 && index < 12 && kind instanceof TryKind.Reactive));
        GuidedPlans resumed = new GuidedPlans(space);
        try (Journal journal = Journal.begin(folder, space.base(), null)) {
            lines.forEach(journal::append);
            journal.replay(space, folder, resumed::learn);
        }

        assertThat(planGeneration(TryKind.FollowUp.class)).isNotEmpty();
        for (int index = 19; index < search.size(); index++) {
            assertThat(resumed.plan(index)).isEqualTo(search.plan(index));
        }
    }
}
