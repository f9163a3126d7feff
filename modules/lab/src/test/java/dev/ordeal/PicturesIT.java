package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Makes the pictures of the manual from today's pages; `-Drewrite` writes them. Pixels depend on the browser and its fonts, so the
/// picture of a report counts as stale if its text has changed.
final class PicturesIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final Path PICTURES = HOME.resolve("docs/pictures");
    private static final Path STORED = HOME.resolve("modules/lab/src/test/resources/pictures");
    private static final boolean REWRITES = System.getProperty("rewrite") != null;
    private static final int WIDTH = 1000;
    private static final int TABLE_WIDTH = 1280;

    @TempDir private Path folder;

    private BrowserTab tab;

    @BeforeEach
    void startBrowser() throws Exception {
        tab = Browser.installed().tab(folder.resolve("profile"));
        tab.hideScrollbars();
    }

    @AfterEach
    void stopBrowser() {
        if (tab != null) {
            tab.close();
        }
    }

    @Test
    void theLostWriteOfTheRaftGuide() throws Exception {
        openReport("raft");

        takeReportPicture("raft-report", ".banner", "#evidence figure");
        takeReportPicture("timeline", "#timeline", "#faults");
        tab.click("#evidence a[href='#operation-431']");
        tab.await("page.choice.operation?.index === 431");
        tab.evaluate("scrollTo(0, 0)");
        takeReportPicture("timeline-operations", "#trace", "#trace");
    }

    @Test
    void theStaleReadOfTheReadme() throws Exception {
        openReport("stale-read");

        takeReportPicture("stale-read", ".banner", "#evidence figure");
        mark(".banner", "#cause", "#evidence figure", "#evidence .order", "#node-lines");
        takeReportPicture("first-screen", ".banner", "#node-lines");
    }

    @Test
    void theRaceOfTheTracker() throws Exception {
        openReport("tracker");

        takeReportPicture("race", ".banner", "#requests");
    }

    /// These pages show the time of each run, so their text is not compared.
    @Test
    void twoGoodNightsAndOneWithABug() throws Exception {
        runNight("2027-01-02", "", 0);
        runNight("2027-01-03", "", 0);
        runNight("2027-01-04", ", bug: local-read, ignore: invariants", 1);

        tab.open(folder.resolve("results/index.html"), TABLE_WIDTH);
        takePicture("results", "header", "#runs");
        tab.open(folder.resolve("results/nights/2027-01-04/index.html"), WIDTH);
        takePicture("night", "header", "main");
    }

    private void runNight(String date, String options, int exitCode) throws Exception {
        Files.writeString(
                folder.resolve("suite.yaml"),
                """
                name: my-store
                campaigns:
                  partitions and crashes:
                    {run: register, cluster: sim, nodes: 3, faults: ["partition,kill", pause], time: 4s, rate: 30, runs: 2%s}
                """
                        .formatted(options));
        runOrdeal(exitCode, "nightly", "suite.yaml", "--date", date);
    }

    /// Unpacks a stored run, and lets today's Ordeal write its report.
    private void openReport(String name) throws Exception {
        Path run = folder.resolve(name);
        unpack(STORED.resolve(name + ".zip"), run);
        runOrdeal(1, "check", name);
        tab.open(run.resolve("report.html"), WIDTH);
    }

    private void runOrdeal(int exitCode, String... arguments) throws Exception {
        assertThat(NewJvm.ordeal(folder, List.of(arguments))).endsWith("exit code " + exitCode);
    }

    private static void unpack(Path zip, Path target) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(zip);
                Stream<Path> files = Files.walk(archive.getPath("/"))) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(file.toString().substring(1)));
            }
        }
    }

    /// Puts a number at the top right corner of each element, from 1, as in the table below the picture.
    private void mark(String... selectors) throws Exception {
        for (int i = 0; i < selectors.length; i++) {
            tab.evaluate(
                    """
                    (() => {
                      const box = document.querySelector(`%s`).getBoundingClientRect(), mark = document.createElement("b");
                      mark.textContent = %s;
                      mark.style.cssText = `position: absolute; left: ${box.right - 40}px; top: ${scrollY + box.top + 6}px; width: 32px; z-index: 9;
                        border-radius: 16px; background: #1c2128; color: white; font: 700 18px/32px sans-serif; text-align: center`;
                      document.body.append(mark);
                    })()\
                    """
                            .formatted(selectors[i], i + 1));
        }
    }

    private void takeReportPicture(String name, String first, String last) throws Exception {
        takePicture(name, first, last);
        String text = tab.textBetween(first, last) + "\n";
        Path stored = STORED.resolve(name + ".txt");
        if (REWRITES) {
            Files.writeString(stored, text);
        }
        assertThat(stored).as("make %s.png again with -Drewrite", name).hasContent(text);
    }

    private void takePicture(String name, String first, String last) throws Exception {
        byte[] png = tab.screenshot(first, last);
        Path picture = PICTURES.resolve(name + ".png");
        if (REWRITES) {
            Files.write(picture, png);
        }
        assertThat(picture).isNotEmptyFile();
    }
}
