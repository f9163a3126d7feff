package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.results.site.SearchPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Makes each kind of page from a stored night and from a history, and uses them in a browser.
@Tag("landing")
final class StoredPagesIT {
    private static final Path STORED =
            Path.of(
                    System.getProperty("ordeal.home"),
                    "modules/lab/src/test/resources/released/270f23da/programs/night");
    private static final String STALE_READ = "runs/20270104-160326-my-store-register-partition";
    private static final String HISTORY_PAGE = "history.html";

    /// T0 and T1 are a write skew. Meanwhile T2 touches one of their keys, and T3 none. The error of T3 has the name of an outcome.
    private static final String WRITE_SKEW =
            """
            {"time":10,"process":0,"type":"invoke","f":"txn","value":[["append",343,7],["r",347,null]]}
            {"time":11,"process":1,"type":"invoke","f":"txn","value":[["append",347,1],["r",347,null],["r",343,null]]}
            {"time":12,"process":2,"type":"invoke","f":"txn","value":[["r",343,null]]}
            {"time":13,"process":3,"type":"invoke","f":"txn","value":[["append",5,1]]}
            {"time":14,"process":2,"type":"info","f":"txn","error":"timeout"}
            {"time":15,"process":3,"type":"fail","f":"txn","error":"closed for unknown reason"}
            {"time":20,"process":0,"type":"ok","f":"txn","value":[["append",343,7],["r",347,null]]}
            {"time":21,"process":1,"type":"ok","f":"txn","value":[["append",347,1],["r",347,[1]],["r",343,null]]}
            {"time":30,"process":0,"type":"invoke","f":"txn","value":[["r",343,null],["r",347,null]]}
            {"time":31,"process":0,"type":"ok","f":"txn","value":[["r",343,[7]],["r",347,[1]]]}
            """;

    /// Opening a fold may draw further ones.
    private static final String OPEN_FOLDS =
            """
            (() => {
              const closed = document.querySelectorAll("details:not([open]), :is(#requests, .bug, figcaption) [type=checkbox]:not(:checked)");
              closed.forEach((fold) => (fold.localName === "details" ? fold.open = true : fold.click()));
              return closed.length;
            })()\
            """;

    /// The text of the page with that of its pictures, and the attributes that a reader sees or follows.
    private static final String READ_PAGE =
            """
            [...document.querySelectorAll("header, main")].map((part) => part.innerText)
              .concat([...document.querySelectorAll("svg text")].map((text) => text.textContent))
              .concat([...document.querySelectorAll("body *")].flatMap((node) => ["href", "title", "aria-label"].map((name) => node.getAttribute(name) ?? "")))
              .join(" ")\
            """;

    @TempDir static Path results;
    @TempDir static Path profile;
    private static @Nullable BrowserTab started;

    @BeforeAll
    static void makePages() throws Exception {
        started = Browser.installed().tab(profile);
        try (Stream<Path> files = Files.walk(STORED)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = results.resolve(STORED.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        // The stored run has no logs, and Git keeps no empty folders.
        for (String node : List.of("n1", "n2", "n3")) {
            Files.createDirectories(results.resolve(STALE_READ + "/nodes/" + node));
        }
        checkViolated(results.resolve("runs").toString());
        try (Stream<Path> searches = Files.list(results.resolve("searches"))) {
            searches.forEach(search -> SearchPage.read(search).orElseThrow().write(search));
        }
        new ResultsSite(results).refresh(Set.of());
        Path history = Files.writeString(results.resolve("skew.jsonl"), WRITE_SKEW);
        checkViolated(
                history.toString(),
                "--html",
                results.resolve(HISTORY_PAGE).toString(),
                "--model",
                "list-append",
                "--consistency",
                "serializable");
    }

    private static void checkViolated(String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String[] command =
                Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new);
        int exitCode =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(writer)
                        .setErr(writer)
                        .execute(command);
        assertThat(exitCode).as(output.toString()).isEqualTo(1);
    }

    @AfterAll
    static void stop() {
        if (started != null) {
            started.close();
        }
    }

    private static BrowserTab open(String page, int width) throws Exception {
        BrowserTab tab = Objects.requireNonNull(started);
        tab.open(results.resolve(page), width);
        return tab;
    }

    private static List<String> listPages() throws IOException {
        try (Stream<Path> files = Files.walk(results)) {
            return files.map(file -> results.relativize(file).toString())
                    .filter(file -> file.endsWith(".html"))
                    .sorted()
                    .toList();
        }
    }

    /// The tab fails on any error of a script. Campaigns are parts of the page of their night.
    @ParameterizedTest
    @ValueSource(ints = {1400, 390})
    void noFoldOfAnyPageHasAScriptErrorOrAStringifiedObject(int width) throws Exception {
        List<String> pages = listPages();
        assertThat(pages.stream().map(page -> page.replaceFirst("/.*", "")))
                .contains("index.html", HISTORY_PAGE, "runs", "searches", "nights");
        for (String page : pages) {
            BrowserTab tab = open(page, width);
            for (int depth = 0; tab.evaluate(OPEN_FOLDS).asInt() > 0; depth++) {
                assertThat(depth).as(page).isLessThan(10);
            }
            assertThat(tab.evaluate(READ_PAGE).asText())
                    .as(page)
                    .doesNotContain("[object ", "undefined", "NaN", "could not be drawn");
            assertThat(tab.evaluate("document.documentElement.scrollWidth").asInt())
                    .as(page)
                    .isLessThanOrEqualTo(width);
            if (page.startsWith("nights/")) {
                assertThat(tab.texts(".campaign")).isNotEmpty();
            }
            if (page.startsWith("runs/")) {
                assertThat(tab.texts(".figures dd"))
                        .as(page)
                        .isNotEmpty()
                        .noneMatch(text -> text.matches(".*[A-Z]_[A-Z].*"));
            }
        }
    }

    @Test
    void theRequestsHaveTheStaleRead() throws Exception {
        BrowserTab tab = open(STALE_READ + "/report.html", 1400);
        assertThat(tab.texts(".requests th")).contains("#32 read k1 → 96 (ok)");
        assertThat(tab.texts(".requests tr:not([hidden]) summary"))
                .anyMatch(row -> row.startsWith("#32 client → n3"));
    }

    @Test
    void aHistoryShowsEachTransactionOnceAndSaysWhatItMeansAndWhatToDo() throws Exception {
        BrowserTab tab = open(HISTORY_PAGE, 390);
        String evidence = tab.texts("#evidence").getFirst();
        assertThat(evidence)
                .containsOnlyOnce("append 7 to key 343; read key 347 → absent")
                .containsOnlyOnce("append 1 to key 347; read key 347 → [1]; read key 343 → absent")
                .contains(
                        "T0 read key 347 without the 1",
                        "G2-item in the literature, means",
                        "other transactions on these keys meanwhile (1)");
        String command =
                " check " + results.resolve("skew.jsonl") + " --model list-append --consistency ";
        assertThat(tab.texts(".next pre"))
                .satisfiesExactly(
                        repeat -> assertThat(repeat).endsWith(command + "serializable"),
                        weaker -> assertThat(weaker).endsWith(command + "snapshot-isolation"));
        assertThat(
                        tab.evaluate(
                                        "[...document.querySelectorAll('.next pre')].some((box) => box.scrollWidth > box.clientWidth)")
                                .asBoolean())
                .isFalse();
    }

    private static List<String> search(BrowserTab tab, String query) throws Exception {
        tab.click("#find");
        tab.press("Escape");
        tab.type(query);
        return tab.texts(".trace .operation a").stream().distinct().toList();
    }

    @Test
    void theSearchFindsWhatThePageNamesAndTakesOutcomesAsAFilter() throws Exception {
        BrowserTab tab = open(HISTORY_PAGE, 1400);
        assertThat(search(tab, "T1")).containsExactly("T1");
        assertThat(search(tab, "line 9")).containsExactly("T4");
        assertThat(search(tab, "unknown")).containsExactly("T2");
        assertThat(search(tab, "key 7")).isEmpty();
        assertThat(search(tab, "key 5")).containsExactly("T3");
        assertThat(search(tab, "fail clos")).containsExactly("T3");

        open(STALE_READ + "/report.html", 1400);
        String lane = tab.evaluate("page.run.lanes[page.operations[32].lane]").asText();
        assertThat(lane).matches("client \\d+, n3");
        assertThat(search(tab, lane.replace(", n3", ""))).contains("#32").doesNotContain("#12");
        assertThat(search(tab, lane)).contains("#32").doesNotContain("#12");
    }

    @Test
    void backUndoesAClickOnAStrikeAndEscapeInTheSearchBoxKeepsTheZoom() throws Exception {
        BrowserTab tab = open(STALE_READ + "/report.html", 1400);
        List<String> wholeRun = tab.texts(".range");
        tab.click("#faults .zooms rect");
        List<String> zoomed = tab.texts(".range");
        assertThat(zoomed).isNotEqualTo(wholeRun);

        search(tab, "write");
        tab.press("Escape");
        assertThat(tab.evaluate("document.querySelector('#find').value").asText()).isEmpty();
        assertThat(tab.texts(".range")).isEqualTo(zoomed);

        tab.evaluate("history.back()");
        tab.await(
                "document.querySelector('.range').textContent === '%s'"
                        .formatted(wholeRun.getFirst()));
        tab.click("#evidence a[href^='#operation-']");
        tab.await("document.activeElement.id === 'trace'");
    }
}
