package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/// Runs usual mistakes with threads, and their correct twins, as users would: with the usual number of seeds.
@Tag("nightly")
final class RacesTest {
    @TempDir private Path folder;

    private List<Throwable> run(Class<?> type, String method) {
        List<Throwable> thrown = new ArrayList<>();
        List<Event> seeds =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", folder.toString())
                        .selectors(selectMethod(type.getName() + "#" + method))
                        .execute()
                        .testEvents()
                        .finished()
                        .list();
        assertThat(seeds).isNotEmpty();
        for (Event event : seeds) {
            event.getRequiredPayload(TestExecutionResult.class)
                    .getThrowable()
                    .ifPresent(thrown::add);
        }
        return thrown;
    }

    @ParameterizedTest
    @CsvSource({
        "lostUpdate, data race: count of Mistakes",
        "arrayElement, data race: .*int",
        "checkThenAct, expected: 1\\s+but was: 2",
        "sharedHashMap, data race: .*HashMap",
        "sharedArrayList, data race: .*ArrayList",
        "lazyInitialization, data race: instance of Mistakes.Lazy",
        "doubleCheckedLocking, data race: instance of Mistakes.Settings",
        "deadlock, deadlock: every thread waits",
        "missedSignal, deadlock: every thread waits",
        "compoundOnVolatile, expected: 2\\s+but was: 1",
        "iterationWhileModified, data race: .*ArrayList",
        "plainFlag, data race: ready of Mistakes.Letter",
        "abaInAStack, not to be equal to:\\s+2",
        "wrongLock, data race: count of Mistakes"
    })
    void aMistakeIsFoundWithinTheUsualSeeds(String method, String kind) {
        // A failure of the tool is no AssertionError.
        assertThat(run(Mistakes.class, method))
                .singleElement()
                .isInstanceOf(AssertionError.class)
                .extracting(Throwable::getMessage)
                .asString()
                .containsPattern(kind)
                .doesNotContain("UNDECIDED");
        assertThat(run(Correct.class, method)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "forkAndJoin()",
                "streamsInParallel()",
                "executors()",
                "timers()",
                "futures()",
                "threadsOfTheUser()",
                "barriersAndHandovers()",
                "locksAndHandles()",
                "whatMapsHandOn()",
                "ordealsOfTheUser(dev.ordeal.junit.Ordeal)"
            })
    void correctProgramsAreNotAccused(String method) {
        assertThat(run(OrderedPrograms.class, method)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"pursesLockedInBothOrders, deadlock", "loopOnAPlainFlag, data race: stops"})
    void aMistakeThatFewSchedulesShowIsFoundToo(String method, String found) {
        assertThat(run(Mistakes.class, method))
                .singleElement()
                .extracting(Throwable::getMessage)
                .asString()
                .contains(found);
    }

    @Test
    void bothLinesOfARaceAndTheInterleavingAreNamed() {
        assertThat(run(Mistakes.class, "plainFlag"))
                .singleElement()
                .extracting(Throwable::getMessage)
                .asString()
                .contains("data race: ready of Mistakes.Letter is accessed by two threads")
                .containsPattern("changes it at Mistakes.Letter.post\\(Mistakes.java:\\d+\\)")
                .containsPattern("reads it at Mistakes.Letter.read\\(Mistakes.java:\\d+\\)")
                .contains("-Dordeal.seed=");
    }
}
