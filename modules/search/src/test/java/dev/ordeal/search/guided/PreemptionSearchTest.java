package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Specs;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.virtual.kernel.places.PlaceName;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
final class PreemptionSearchTest {
    private static final int TRIES = 30;
    private static final String AT_LOCK = "place main.update: atomic #1";
    private static final String AT_CALL = "place main.update: call main.format #1";
    private static final String ONE_THREAD = "sh has only one thread";

    /// Runs a search whose surveys see these places, and returns the events of the preemptions in each try that has any.
    private static List<List<String>> listPreemptions(GuidedPlans search, String... places) {
        List<List<String>> tries = new ArrayList<>();
        while (search.tries() < TRIES) {
            Scenario plan = search.plan(search.tries());
            List<String> events =
                    plan.strikes().stream()
                            .filter(strike -> strike.fault() == CallFault.PREEMPT)
                            .map(Strike::trigger)
                            .map(trigger -> Objects.requireNonNull(trigger).event())
                            .toList();
            Map<Feature, Long> seen = new LinkedHashMap<>();
            if (events.contains(PlaceName.ANY)) {
                seen.put(Feature.Kind.NO_PLACES.of(ONE_THREAD), Features.NO_TIME);
                List.of(places)
                        .forEach(place -> seen.put(Feature.Kind.PLACE.of(place), Features.NO_TIME));
            }
            if (!events.isEmpty()) {
                tries.add(events);
            }
            search.learn(
                    search.delta(
                            new Observation(
                                    ExitCode.VALID, "", "", 1, 0, seen, TestMeasurements.NONE)),
                    /* syscalls= */ 1_000);
        }
        return tries;
    }

    private static GuidedPlans searchStore() {
        return new GuidedPlans(Specs.toSearchSpace(Specs.ofRegisters("etcd", 3)));
    }

    @Test
    void aFifthOfTheTriesPreemptAtTheSurveyedPlacesAndPreferLocks() {
        List<List<String>> tries = listPreemptions(searchStore(), AT_LOCK, AT_CALL);

        assertThat(tries).hasSizeBetween(2, TRIES / 5);
        assertThat(tries.getFirst()).containsExactly(PlaceName.ANY);
        List<String> events = tries.stream().flatMap(List::stream).toList();
        assertThat(events).containsOnly(PlaceName.ANY, AT_LOCK, AT_CALL);
        assertThat(events).filteredOn(AT_LOCK::equals).hasSizeGreaterThan(2 * events.size() / 3);
    }

    @Test
    void aProgramWithoutPlacesGetsOnlyTheSurveyAndTheReason() {
        GuidedPlans search = searchStore();

        assertThat(listPreemptions(search)).containsExactly(List.of(PlaceName.ANY));
        assertThat(search.experiments.account().remarksOn(Account.Topic.NO_PLACES))
                .containsExactly(ONE_THREAD);
    }

    @Test
    void aLongSurveyIsPaidFromTheShareOfThePreemptions() {
        String[] places =
                IntStream.rangeClosed(1, 500)
                        .mapToObj(number -> new PlaceName("main.update", "call", number).event())
                        .toArray(String[]::new);

        assertThat(listPreemptions(searchStore(), places)).containsExactly(List.of(PlaceName.ANY));
    }

    @Test
    void anApplicationIsPreemptedUnlessItToleratesNoPauses(@TempDir Path directory)
            throws IOException {
        assertThat(listPreemptions(searchShop(directory, "{}"), AT_LOCK))
                .hasSizeBetween(2, TRIES / 5);
        for (String fault : List.of("preempt", "pause")) {
            Path other = Files.createDirectory(directory.resolve(fault));
            assertThat(Specs.describeShop(other, "{" + fault + ": false}", Set.of()).preempts())
                    .isFalse();
        }
    }

    private static GuidedPlans searchShop(Path directory, String tolerates) throws IOException {
        return new GuidedPlans(Specs.describeShop(directory, tolerates, Set.of(Space.Part.RATE)));
    }
}
