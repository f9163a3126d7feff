package dev.ordeal.cli.night;

import static dev.ordeal.cli.night.StoredNights.FIRST;
import static dev.ordeal.cli.night.StoredNights.SECOND;
import static dev.ordeal.cli.night.StoredNights.TITLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows a bug with two ids through its nights. Each morning, the index and the night's page in a browser must agree with the terminal,
/// the summary and the JUnit XML.
@Tag("landing")
final class BugStoryIT {
    private static final List<String> BOTH = List.of(FIRST, SECOND);
    private static final List<String> NONE = List.of();
    private static final String UNLISTED =
            "The job failed with exit code 1, because 1 open bug is not listed under known.";

    /// The cards of the bugs that the banner counts.
    private static final String CARDS = "section:not(#other-bugs) .bug:not(.earlier *):has(h3)";

    @TempDir Path results;
    @TempDir Path profile;

    /// What all outputs of a night must say.
    ///
    /// @param listing the words beside the state; empty if there are none
    /// @param since the date on the first line of the card
    private record Morning(State state, String listing, String since, String headline, String job) {
        boolean fails() {
            return job.startsWith("The job failed");
        }
    }

    @Test
    void aBugWithTwoIdsIsNewKnownGoneBackListedAndExpired() throws Exception {
        StoredNights nights = new StoredNights(results);
        try (BrowserTab tab = Browser.installed().tab(profile)) {
            nights.play("2027-02-01", NONE, NONE);
            compare(
                    tab,
                    nights.play("2027-02-02", BOTH, NONE),
                    new Morning(
                            State.NEW,
                            "",
                            "2027-02-02",
                            "1 new bug, seen since revision r2027-02-02",
                            "The job failed with exit code 1, because 1 bug is new."));

            Morning open =
                    new Morning(
                            State.KNOWN,
                            "not listed",
                            "2027-02-02",
                            "No new bug, but the job failed; 1 known bug is still open",
                            UNLISTED);
            compare(tab, nights.play("2027-02-03", List.of(SECOND), NONE), open);
            // All runs are valid, but the night has had room to repeat only one id.
            compare(tab, nights.play("2027-02-04", NONE, List.of(FIRST)), open);
            assertThat(tab.texts(".reason").getFirst()).contains("No run showed " + SECOND);
            compare(
                    tab,
                    nights.play("2027-02-05", NONE, List.of(SECOND)),
                    new Morning(
                            State.GONE,
                            "",
                            "2027-02-05",
                            "Nothing new: no violation, and 1 bug is gone",
                            "The job passed."));

            assertThat(nights.play("2027-02-06", NONE, NONE)).doesNotContain(FIRST, SECOND);
            tab.open(results.resolve("index.html"), 1400);
            assertThat(tab.texts(CARDS)).isEmpty();
            assertThat(tab.texts(".earlier .id")).isEqualTo(BOTH);
            assertThat(tab.texts(".earlier dd").getFirst()).contains("night 2027-02-05");

            compare(
                    tab,
                    nights.play("2027-02-07", List.of(SECOND), NONE),
                    new Morning(
                            State.BACK,
                            "not listed",
                            "2027-02-07",
                            "1 bug is back",
                            "The job failed with exit code 1, because 1 bug is back."));
            compare(
                    tab,
                    nights.play("2027-02-08", List.of(FIRST), NONE),
                    new Morning(State.KNOWN, "not listed", "2027-02-07", open.headline, UNLISTED));

            nights.configure(readKnownEntries(tab));
            compare(tab, nights.play("2027-03-10", BOTH, NONE), listedUntil("2027-03-10"));
            compare(
                    tab,
                    nights.play("2027-03-11", BOTH, NONE),
                    new Morning(
                            State.EXPIRED,
                            "listing expired on 2027-03-10",
                            "2027-02-07",
                            "No new bug, but the job failed; the listing of 1 bug expired on 2027-03-10",
                            "The job failed with exit code 1, because the listing of 1 bug expired on 2027-03-10."));

            nights.configure("known:\n" + readKnownEntries(tab));
            compare(tab, nights.play("2027-03-12", BOTH, NONE), listedUntil("2027-04-10"));
        }
    }

    private static Morning listedUntil(String date) {
        return new Morning(
                State.KNOWN,
                "listed until " + date,
                "2027-02-07",
                "Nothing new: 1 known bug is still open",
                "The job passed.");
    }

    private static String readKnownEntries(BrowserTab tab) throws Exception {
        return String.join("", tab.texts(".known-entries pre"));
    }

    /// Compares all outputs of the latest night, and leaves its page open.
    private void compare(BrowserTab tab, String terminal, Morning expected) throws Exception {
        Night night = Night.latest(results, 1).getFirst();
        Path folder = Night.folder(results, night.night());
        assertThat(night.exitCode()).isEqualTo(expected.fails() ? 1 : 0);
        assertThat(terminal)
                .containsPattern(
                        "(?m)^%s +%s  %s \\(.*%s\\)"
                                .formatted(expected.state, FIRST, TITLE, expected.listing))
                .containsPattern("related: %s +%s ".formatted(expected.state, SECOND))
                .contains("violations: 1 %s (2 related ids)".formatted(expected.state.word()));
        assertThat(folder.resolve("summary.md"))
                .content()
                .contains(
                        expected.job,
                        "| %s | `%s` | %s".formatted(TITLE, FIRST, expected.state.word()))
                .contains("`%s` | %s |".formatted(SECOND, expected.state.word()));
        assertThat(folder.resolve("junit.xml"))
                .content()
                .containsOnlyOnce("name=\"%s (%s, %s)\"".formatted(TITLE, FIRST, SECOND))
                .contains("failures=\"%s\"".formatted(expected.fails() ? 1 : 0));

        tab.open(results.resolve("index.html"), 390);
        comparePage(tab, terminal, expected);
        tab.open(folder.resolve("index.html"), 1400);
        comparePage(tab, terminal, expected);
    }

    private static void comparePage(BrowserTab tab, String terminal, Morning expected)
            throws Exception {
        assertThat(tab.texts("h1")).containsExactly(expected.headline);
        assertThat(tab.texts(".banner .summary").getFirst()).endsWith(expected.job);
        assertThat(tab.texts(CARDS + " .title")).containsExactly(TITLE);
        assertThat(tab.texts(CARDS + " .id")).isEqualTo(BOTH);
        assertThat(String.join(" ", tab.texts(CARDS + " .badge")))
                .isEqualTo((expected.state.word() + " " + expected.listing).strip());
        assertThat(tab.texts(CARDS + " dd b").getFirst()).contains("night " + expected.since);
        assertThat(tab.texts(".reason"))
                .hasSize(expected.fails() ? 1 : 0)
                .allMatch(terminal::contains);
        String entries = readKnownEntries(tab);
        if (expected.fails()) {
            assertThat(entries).contains(BOTH);
            assertThat(terminal).contains(entries);
        } else {
            assertThat(entries).isEmpty();
        }
        assertThat(tab.texts("main").getFirst()).doesNotContain("[object", "undefined", "null");
    }
}
