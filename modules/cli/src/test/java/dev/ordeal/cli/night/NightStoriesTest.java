package dev.ordeal.cli.night;

import static dev.ordeal.cli.night.StoredNights.FIRST;
import static dev.ordeal.cli.night.StoredNights.SECOND;
import static dev.ordeal.cli.night.StoredNights.TITLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.KnownEntries;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.NightOutcome;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.StoredJson;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the stories of nights that [BugStoryIT] does not tell.
final class NightStoriesTest {
    private static final List<String> BOTH = List.of(FIRST, SECOND);
    private static final List<String> NONE = List.of();
    private static final String SECOND_LISTED =
            "known:\n  %s: {issue: 'the \"17\"', until: 2027-12-31}\n".formatted(SECOND);

    @TempDir Path results;

    private Night latest() {
        return Night.latest(results, 1).getFirst();
    }

    @Test
    void idsThatWereFirstSeenOnDifferentNightsStayTwoBugsWithTwoTitles() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.play("2027-02-01", List.of(FIRST), NONE);
        nights.play("2027-02-02", BOTH, NONE);
        List<String> titles = latest().bugs().stream().map(Bug::title).toList();
        assertThat(latest().bugs())
                .extracting(Bug::ids, Bug::state)
                .containsExactly(
                        tuple(List.of(SECOND), State.NEW), tuple(List.of(FIRST), State.KNOWN));
        assertThat(titles).doesNotHaveDuplicates().contains(TITLE);

        nights.play("2027-02-03", BOTH, NONE);
        assertThat(latest().bugs()).extracting(Bug::title).hasSameElementsAs(titles);
    }

    @Test
    void aListedIdDoesNotCoverTheOtherOne() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.play("2027-02-01", BOTH, NONE);
        nights.configure(SECOND_LISTED);

        assertThat(nights.play("2027-02-02", BOTH, NONE))
                .contains("partly listed", "because known does not list " + FIRST);
        assertThat(latest().exitCode()).isOne();

        List<String> missing = KnownEntries.suggest(latest()).orElseThrow().lines();
        nights.configure(SECOND_LISTED + String.join("\n", missing));
        assertThat(nights.play("2027-02-03", BOTH, NONE)).contains("listed until 2027-03-04");
        assertThat(latest().exitCode()).isZero();
    }

    @Test
    void anIdThatIsFixedFailsTheJobOnlyIfItReturns() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.play("2027-02-01", BOTH, NONE);
        nights.configure(SECOND_LISTED);

        nights.play("2027-02-02", List.of(SECOND), List.of(FIRST));
        assertThat(latest().bugs())
                .extracting(Bug::title, Bug::state, Bug::failsJob, bug -> bug.example().id())
                .containsExactly(tuple(TITLE, State.KNOWN, false, SECOND));

        nights.play("2027-02-03", BOTH, NONE);
        assertThat(latest().exitCode()).isOne();
    }

    @Test
    void theNotesSpeakOfABugOnceAndOnlyIfNoRunHasShownIt() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.play("2027-02-01", BOTH, NONE);

        nights.play("2027-02-02", List.of(FIRST), NONE);
        assertThat(latest().notes()).isEmpty();

        nights.play("2027-02-03", NONE, NONE);
        assertThat(latest().notes())
                .singleElement()
                .asString()
                .contains(FIRST + " (" + TITLE + ") was not seen, but stays open");
    }

    @Test
    void aNightLeavesTheBugsOfAnotherSuiteAlone() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.play("2027-02-01", BOTH, NONE);
        nights.switchSuite("other");

        assertThat(nights.play("2027-02-02", NONE, NONE)).doesNotContain(FIRST, SECOND);
        assertThat(Signatures.read(results).listBugsExcept(latest().signatures()))
                .extracting(Bug::title, Bug::ids)
                .containsExactly(tuple(TITLE, BOTH));
    }

    @Test
    void aNightSaysThatAChangedVerdictFailsItsJob() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.changeVerdict("r1: set was valid, and is violated");
        nights.play("2027-02-01", NONE, NONE);

        assertThat(NightOutcome.of(latest()).job())
                .startsWith("The job failed with exit code 1")
                .contains("r1: set was valid, and is violated");
    }

    @Test
    void aMemoryOfFormat7LearnsFromItsNightsWhichIdsAreOneBug() throws Exception {
        StoredNights nights = new StoredNights(results);
        nights.play("2027-02-01", BOTH, NONE);
        nights.play("2027-02-02", NONE, BOTH);
        Path file = results.resolve("signatures.json");
        ObjectNode memory = (ObjectNode) StoredJson.JSON.readTree(file.toFile());
        memory.put("formatVersion", 7).remove("latest");
        StoredJson.JSON.writeValue(file.toFile(), memory);

        assertThat(nights.play("2027-02-03", List.of(SECOND), NONE))
                .contains("BACK  %s  %s".formatted(FIRST, TITLE), "it was gone on 2027-02-02");
    }
}
