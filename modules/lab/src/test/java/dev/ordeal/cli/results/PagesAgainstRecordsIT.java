package dev.ordeal.cli.results;

import static dev.ordeal.cli.results.RecordFiles.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.ordeal.NewJvm;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records runs, searches and nights, and compares what their pages show in a real browser with their files.
final class PagesAgainstRecordsIT {
    private static final String WITH_FAULTS =
            "run register --cluster sim --nodes 3 --faults partition,kill,pause --time 20s --rate 30 --seed 1";

    @TempDir private Path project;

    private BrowserTab tab;

    @BeforeEach
    void startBrowser() throws Exception {
        tab = Browser.installed().tab(project.resolve("profile"));
    }

    @AfterEach
    void stopBrowser() {
        if (tab != null) {
            tab.close();
        }
    }

    @Test
    void aViolatedRunWithAllKindsOfFaults() throws Exception {
        // The audit samples the states of the nodes, and would miss a kill of the default length.
        String terminal = ordeal(WITH_FAULTS + " --bug local-read --pace 5s,1s");

        assertThat(auditLatest().checkNodeStates())
                .contains("leader", "deposed leader", "follower", "paused", "not running");
        List<String> commands = tab.texts(".next pre");
        assertThat(commands).hasSize(3).allMatch(terminal::contains);
        assertThat(latest().resolve("finding.md"))
                .content()
                .contains(commands)
                .contains("local-read");
        assertThat(tab.texts(".banner").getFirst()).contains("local-read");
    }

    @Test
    void realProcessesThatAreAllKilled() throws Exception {
        ordeal(
                "run register --cluster process --nodes 3 --faults kill:all,partition --time 8s --rate 30 --seed 1");

        assertThat(auditLatest().checkNodeStates()).contains("leader", "not running");
    }

    @Test
    void aRunThatAnIncidentHasCutShort() throws Exception {
        ordeal(WITH_FAULTS);
        RecordFiles whole = new RecordFiles(latest());
        JsonNode lastStrike = whole.inPhase("strike").toList().getLast();
        cutShort(whole, whole.findLift(lastStrike) - 1);
        assertThat(ordeal("check results/latest")).endsWith("exit code 2");

        auditLatest().checkNodeStates();
        tab.open(project.resolve("results/index.html"), 1400);
        assertThat(tab.texts(".runs .remark")).containsExactly("⚠ incident");
    }

    /// Makes the latest record end at this time, as if the Docker engine had gone away.
    private void cutShort(RecordFiles files, long nanos) throws IOException {
        String incident =
                """
                {"time":%s,"process":"nemesis","type":"info","f":"incident","value":{"kind":"engine-lost","from":%s,"to":%1$s,"sentence":"the Docker engine went away"}}\
                """
                        .formatted(nanos, nanos - 500_000_000);
        keepLines(
                latest().resolve("history.jsonl"),
                line -> line.path("time").asLong() <= nanos,
                List.of(incident));
        for (String node : files.events.keySet()) {
            for (String file : List.of("events.jsonl", "applied.jsonl")) {
                keepLines(
                        latest().resolve("nodes").resolve(node).resolve(file),
                        line -> files.timeOf(line) <= nanos,
                        List.of());
            }
        }
        Files.delete(latest().resolve("record.json"));
        Files.delete(latest().resolve("verdict.json"));
    }

    private static void keepLines(Path file, Predicate<JsonNode> isKept, List<String> appended)
            throws IOException {
        Stream<String> kept =
                RecordFiles.readLines(file).stream().filter(isKept).map(JsonNode::toString);
        Files.write(file, Stream.concat(kept, appended.stream()).toList());
    }

    @Test
    void aLongRunSaysThatItShowsAPartUntilItHasLoadedAll() throws Exception {
        ordeal(
                "run register --cluster sim --nodes 3 --faults partition --time 30s --rate 2000 --seed 1");
        RecordFiles files = new RecordFiles(latest());
        ReportAudit audit = new ReportAudit(tab, latest().resolve("report.html").toUri(), files);

        tab.open(audit.report(), 1400);
        assertThat(tab.texts("#found").getFirst()).contains("The list has only ");
        audit.checkCounts();
        audit.checkOperations(15_000_000_000L, 15_100_000_000L);
    }

    @Test
    void aSearch() throws Exception {
        ordeal("init --example store");
        String terminal =
                ordeal(
                        "explore register --system store/ordeal.yaml --faults partition --tries 3 --shrink 0s --seed 1");
        Path search = list(project.resolve("results/searches")).getFirst();

        tab.open(search.resolve("index.html"), 1400);
        assertThat(terminal).contains("Tries: " + tab.texts("#tiles dd").getFirst() + " in ");
        assertThat(tab.texts("header .next pre")).hasSize(2).allMatch(terminal::contains);
        checkLinksOfAllPages();
    }

    @Test
    void nightsInWhichABugGoesAndComesBack() throws Exception {
        // Each class of damage is a bug of its own, so the planted bug must do only one class.
        JsonNode signatures = runNight(2, ", bug: term-reset").path("signatures");
        List<JsonNode> ids = signatures.valueStream().map(seen -> seen.path("id")).toList();
        runNight(3, "");
        tab.open(project.resolve("results/index.html"), 1400);
        assertThat(tab.texts("#signatures .bug").getFirst()).isEqualTo("None.");
        assertThat(tab.texts("#gone dd").getFirst()).contains("night 2027-01-03");

        for (int day : List.of(4, 5)) {
            JsonNode night = runNight(day, ", bug: term-reset");
            assertThat(night.path("signatures"))
                    .extracting(seen -> seen.path("id"))
                    .containsExactlyElementsOf(ids);
            tab.open(project.resolve("results/nights/2027-01-0%s/index.html".formatted(day)), 1400);
            assertThat(tab.texts(day == 4 ? "#back h3" : "#known h3"))
                    .singleElement()
                    .asString()
                    .contains(ids.getFirst().asText(), "planted: term-reset");
            assertThat(tab.texts(".banner .summary").getFirst())
                    .startsWith(night.at("/campaigns/0/runs") + " runs");
        }
        tab.open(project.resolve("results/index.html"), 1400);
        List<Path> runs = list(project.resolve("results/runs"));
        assertThat(tab.texts(".matched").getFirst()).startsWith(runs.size() + " runs");
        assertThat(tab.texts(".runs .remark"))
                .filteredOn("shrunk copy"::equals)
                .hasSameSizeAs(
                        runs.stream().filter(run -> run.toString().contains("-shrunk-")).toList());
        checkLinksOfAllPages();
    }

    private JsonNode runNight(int day, String options) throws Exception {
        Files.writeString(
                project.resolve("suite.yaml"),
                """
                gone_after: 1
                campaigns:
                  sim: {run: register, cluster: sim, nodes: 3, faults: ["partition,kill"], time: 4s, rate: 30, runs: 2, ignore: [invariants]%s}
                """
                        .formatted(options));
        ordeal("nightly suite.yaml --date 2027-01-0%s --revision r%1$s".formatted(day));
        return JSON.readTree(
                project.resolve("results/nights/2027-01-0%s/nightly.json".formatted(day)).toFile());
    }

    /// Compares the operations, counts, strikes and links of the latest run with its files.
    private ReportAudit auditLatest() throws Exception {
        RecordFiles files = new RecordFiles(latest());
        ReportAudit audit =
                new ReportAudit(tab, project.resolve("results/latest/report.html").toUri(), files);
        audit.checkOperations(0, files.endNanos);
        audit.checkCounts();
        audit.checkDisturbances();
        checkLinks(audit.report(), 1400);
        checkLinksOfAllPages();
        return audit;
    }

    /// Opens each page from disk on a phone, and from a server that has the results under a sub-path.
    private void checkLinksOfAllPages() throws Exception {
        HttpServer server =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        project,
                        SimpleFileServer.OutputLevel.NONE);
        server.start();
        try (Stream<Path> files = Files.walk(project.resolve("results"))) {
            URI served = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
            for (Path page : files.filter(file -> file.toString().endsWith(".html")).toList()) {
                checkLinks(page.toUri(), 390);
                checkLinks(served.resolve(project.toUri().relativize(page.toUri())), 1400);
            }
        } finally {
            server.stop(0);
        }
    }

    private void checkLinks(URI page, int width) throws Exception {
        tab.open(page, width);
        tab.evaluate(
                "document.querySelectorAll('details').forEach((folded) => { folded.open = true; })");
        assertThat(tab.findCutOff()).as("cut off in %s", page).isEmpty();
        List<String> targets = new ArrayList<>();
        tab.evaluate("[...new Set([...document.links].map((link) => link.href.split('#')[0]))]")
                .forEach(link -> targets.add(link.asText()));
        assertThat(targets)
                .as(page.toString())
                .anyMatch(target -> target.endsWith("/results/index.html"));
        for (String target : targets) {
            try (InputStream content =
                    URI.create(target).toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                assertThat(content.read()).as(target).isNotNegative();
            }
        }
    }

    private Path latest() throws IOException {
        return project.resolve("results/latest").toRealPath();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private String ordeal(String arguments) throws Exception {
        return NewJvm.ordeal(project, List.of(arguments.split(" ", -1)));
    }
}
