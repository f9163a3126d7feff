package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.nodes.MessageDiagramTest;
import dev.ordeal.results.report.rows.TimelineRowsTest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Uses the timeline with mouse and keyboard in a real browser, if one is installed.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TimelinePageIT {
    private static final String ROWS = ".trace .row .text";
    private static final String CANVAS = "#operations canvas";
    private static final String MARKUP = "</script><img src=x>";

    private @Nullable BrowserTab started;

    @BeforeAll
    void start(@TempDir Path profile) throws Exception {
        started = Browser.installed().tab(profile);
    }

    @AfterAll
    void stop() {
        if (started != null) {
            started.close();
        }
    }

    private BrowserTab open(Path folder, int width) throws Exception {
        TimelineRowsTest.log(folder, "n2", 901_000_000, List.of(MARKUP));
        Files.writeString(
                folder.resolve("nodes/n2/disk.jsonl"),
                "{\"at\":902500000,\"call\":\"fsync\",\"file\":\"wal\"}");
        String html = HtmlReport.of(MessageDiagramTest.run(folder, MessageDiagramTest.MESSAGES));
        BrowserTab tab = Objects.requireNonNull(started);
        tab.open(Files.writeString(folder.resolve("page.html"), html), width);
        return tab;
    }

    private static double x(BrowserTab tab, double seconds) throws Exception {
        return tab.evaluate(
                        "page.scale(document.querySelector('%s').clientWidth)(%s)"
                                .formatted(CANVAS, seconds * 1e9))
                .asDouble();
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 390})
    void everythingFollowsAChosenOperationOrRange(int width, @TempDir Path folder)
            throws Exception {
        BrowserTab tab = open(folder, width);
        assertThat(
                        tab.evaluate(
                                        "document.querySelector('#cause').getBoundingClientRect().bottom")
                                .asInt())
                .isLessThan(900);
        assertThat(tab.texts(ROWS))
                .contains("[held by a cut until 1.5003 s] copy x v2")
                .doesNotContain("idle");

        tab.drag(CANVAS, x(tab, 0.55), x(tab, 0.7), 10);
        assertThat(tab.texts(ROWS))
                .containsExactly(
                        "still in force: partition leader (n1 | n2 n3): took effect", "idle");

        tab.click("#timeline .buttons button");
        int lane = tab.evaluate("page.operations[1].lane").asInt();
        tab.drag(CANVAS, x(tab, 0.902), x(tab, 0.902), 15 + 22 * lane);
        assertThat(tab.texts(ROWS))
                .containsSubsequence(
                        "#1 begins: write x = v2",
                        "set x v2",
                        MARKUP,
                        "<img src=x onerror=alert(1)>",
                        "fsync wal",
                        "#1 ends: ok")
                .doesNotContain("idle");
        assertThat(tab.texts("img")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 390})
    void rowsAreFilteredByTextServiceAndKind(int width, @TempDir Path folder) throws Exception {
        BrowserTab tab = open(folder, width);
        tab.press("/", "C", "o", "p", "y");
        assertThat(tab.texts(".trace .who")).containsExactly("n2 → n1", "n2 → n3");

        tab.evaluate("document.querySelector('#by-service').focus()");
        tab.press("ArrowDown", "ArrowDown", "ArrowDown", "ArrowDown");
        assertThat(tab.texts(".trace .who")).containsExactly("n2 → n3");

        tab.click("#show-message");
        assertThat(tab.texts(ROWS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 390})
    void theKeyboardChoosesAnOperationAndEscapeShowsTheWholeRun(int width, @TempDir Path folder)
            throws Exception {
        BrowserTab tab = open(folder, width);
        tab.click("#only-evidence");
        tab.press("Tab", "Tab", "Enter");
        tab.await("page.choice.operation");
        assertThat(tab.texts(ROWS))
                .containsExactly("#0 begins: write x = v1", "#0 ends: ok", MARKUP);
        tab.press("Escape");
        assertThat(tab.texts(ROWS)).contains("idle", "#0 ends: ok");
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 390})
    void aSearchFindsWholeWordsAndListsBothEndsOfAnOperation(int width, @TempDir Path folder)
            throws Exception {
        BrowserTab tab = open(folder, width);
        tab.click("#find");
        tab.type("y unk");
        assertThat(tab.texts(ROWS)).hasSize(2);
        tab.type("nown");
        assertThat(tab.texts(ROWS))
                .containsExactly(
                        "#3 begins: write y = v3", "#3 ends: unknown: no answer within 1 s");

        tab.press("Enter");
        tab.await("page.choice.operation");
        assertThat(tab.texts(".chosen").getFirst())
                .contains("through n1", ", ended ", "no answer within 1 s");
        assertThat(tab.texts(ROWS)).contains(MARKUP);

        tab.evaluate("history.back()");
        tab.await("document.querySelector('#find').value === 'y unknown'");
    }

    @Test
    void aClickOnAStrikeZoomsToItAndTheAddressKeepsTheView(@TempDir Path folder) throws Exception {
        BrowserTab tab = open(folder, 1400);
        List<String> wholeRun = tab.texts(".range");
        tab.click("#faults .zooms rect");
        tab.press("/");
        tab.type("write");
        List<String> zoomed = tab.texts(".range, #found, .trace .row");
        assertThat(zoomed).doesNotContainAnyElementsOf(wholeRun);
        assertThat(zoomed.get(1)).contains("match in this time; ", " in the whole run");

        tab.click("#timeline a[href='#trace']");
        tab.open(URI.create(tab.evaluate("location.href").asText()), 1400);

        assertThat(tab.texts(".range, #found, .trace .row")).isEqualTo(zoomed);
    }

    @Test
    void aTapShowsWhatHoveringDoes(@TempDir Path folder) throws Exception {
        BrowserTab tab = open(folder, 390);
        assertThat(tab.texts("#faults svg text"))
                .filteredOn(text -> text.endsWith(" s"))
                .hasSizeGreaterThan(1);

        tab.tap("#faults .zooms rect");

        assertThat(tab.texts("#tip:not([hidden]) b"))
                .singleElement()
                .asString()
                .contains("partition leader");
        assertThat(tab.findCutOff()).isEmpty();
    }

    @Test
    void aHundredThousandMessagesMakeABoundedPageThatSaysWhatItLeftOut(@TempDir Path folder)
            throws IOException {
        String late =
                "{\"sent\":1900000000,\"from\":\"n2\",\"fromPort\":1,\"to\":\"n3\",\"toPort\":2,\"bytes\":160,\"text\":\"%s\"}\n"
                        .formatted("<".repeat(160));
        TimelineRowsTest.log(folder, "n1", 0, Collections.nCopies(1_000, "語<".repeat(200)));
        String page =
                HtmlReport.of(
                        MessageDiagramTest.run(
                                folder, MessageDiagramTest.MESSAGES + late.repeat(99_992)));
        assertThat(page.getBytes(StandardCharsets.UTF_8).length).isLessThan(5_000_000);
        assertThat(page)
                .contains(
                        "\"text\":\"copy x v2\"",
                        " of 100,000 messages, those furthest",
                        " of 1,000 log lines",
                        "log lines are only in nodes/n1/node.log");
    }

    @Test
    void aSystemWithOnlyLogsGetsItsStatesLinesAndClocks(@TempDir Path folder) throws Exception {
        LoggedRun run = new LoggedRun(folder).withStaleRead().withFastClock();
        run.log(250, "n1", MARKUP);
        run.report("virtual", "linearizable register");
        BrowserTab tab = Objects.requireNonNull(started);
        tab.open(run.directory.report(), 1400);
        assertThat(tab.texts("#cause .states td"))
                .containsSubsequence("n2 during #2", "not logged as leader, applied index 1");
        assertThat(tab.texts(".excerpt code")).containsSubsequence("leads in term 1", MARKUP);
        assertThat(tab.texts("#clocks text")).contains("n2", "+50.0 ms");
        assertThat(tab.texts(".notice")).isEmpty();
    }

    @Test
    void ofClockFaultsWhoseLabelsWouldCollideTheLargestHasOne(@TempDir Path folder)
            throws Exception {
        LoggedRun run = new LoggedRun(folder).withStaleRead();
        Map<Long, Long> offsetMillis = Map.of(1000L, 50L, 1020L, 900L, 1040L, 70L, 3000L, 20L);
        offsetMillis.forEach((at, millis) -> {
            run.strike(at, "clock", "fast", "n2");
            run.nemesis(
                    at + 9,
                    "strike-impact",
                    "'id':%s,'clockRate':6.0,'clockOffsetNanos':%s000000".formatted(at, millis));
        });
        run.report("virtual", "linearizable register");
        BrowserTab tab = Objects.requireNonNull(started);
        tab.open(run.directory.report(), 1400);
        tab.click("#timeline .buttons button");

        assertThat(tab.texts("#clocks text"))
                .filteredOn(text -> text.startsWith("+"))
                .containsExactly("+900 ms", "+20.0 ms");
    }

    @Test
    void aChosenOutcomeLeavesOnlyItsOperationsAndStaysInTheAddress(@TempDir Path folder)
            throws Exception {
        BrowserTab tab = open(folder, 1400);
        tab.evaluate("document.querySelector('#by-outcome').focus()");
        tab.press("ArrowDown", "ArrowDown", "ArrowDown");
        String[] unknown = {"#3 begins: write y = v3", "#3 ends: unknown: no answer within 1 s"};
        assertThat(tab.texts(ROWS))
                .filteredOn(row -> !row.startsWith("still in force"))
                .containsExactly(unknown);

        tab.open(URI.create(tab.evaluate("location.href").asText()), 1400);
        assertThat(tab.texts("#found").getFirst()).startsWith("1 operation and 0 other rows");
    }
}
