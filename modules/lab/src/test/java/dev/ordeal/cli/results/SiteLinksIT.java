package dev.ordeal.cli.results;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.NewJvm;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import dev.ordeal.results.site.ResultsSite;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs real nights on top of those of an earlier release, and follows every link of their pages in a browser.
final class SiteLinksIT {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
    private static final String SECRET = "Zq7vK2mXw9Lp4Rt8";
    private static final String NIGHT = "nights/2027-02-01/index.html";
    private static final String SUITE =
            """
            campaigns:
              "calm & <quiet> #1": {run: register, system: store/ordeal.yaml, cluster: virtual, time: 3s, rate: 20, runs: 1, nodes: 1}
              search: {explore: register, system: store/ordeal.yaml, faults: partition, runs: 1, shrink: 0s}
            """;

    @TempDir static Path project;
    @TempDir Path scratch;

    private static Path results() {
        return project.resolve("results");
    }

    @BeforeAll
    static void runANight() throws Exception {
        var _ = Browser.installed();
        copy(
                HOME.resolve("modules/lab/src/test/resources/released/a182eaa1/night"),
                results(),
                file -> true);
        assertThat(ordeal("init", "--example", "store")).endsWith("exit code 0");
        // The store logs a secret. Each node also uses keys of its own, so that the first try with
        // several nodes is violated.
        Path server = project.resolve("store/server.py");
        Files.writeString(
                server,
                "print('the door opens with "
                        + SECRET
                        + "', flush=True)\n"
                        + Files.readString(server)
                                .replace(
                                        "return ask(others[\"n1\"], request, 1)",
                                        "return ask(others[\"n1\"], {**request, \"key\": key + flags.id}, 1)"));
        Path description = project.resolve("store/ordeal.yaml");
        Files.writeString(
                description,
                Files.readString(description) + "\nenvironment: {DB_PASSWORD: " + SECRET + "}\n");
        Files.writeString(project.resolve("suite.yaml"), SUITE);
        assertThat(ordeal("nightly", "suite.yaml", "--date", "2027-02-01", "--revision", "r7"))
                .endsWith("exit code 1");
    }

    private static String ordeal(String... arguments) throws Exception {
        return NewJvm.ordeal(project, List.of(arguments));
    }

    @Test
    void fromFilesEverythingIsOneClickAwayAndLeadsBack() throws Exception {
        Map<String, Set<String>> links = crawl(results().toUri());

        List<String> pages =
                files(results()).stream()
                        .map(Path::toString)
                        .filter(file -> file.endsWith(".html"))
                        .toList();
        assertThat(links)
                .containsOnlyKeys(pages)
                .containsKeys(NIGHT, "nights/2026-12-01/index.html");
        assertThat(pages).anyMatch(page -> page.startsWith("searches/"));
        for (String page : pages) {
            assertThat(links.get("index.html")).contains(page);
            assertThat(links.get(page)).as(page).contains("index.html");
            if (page.startsWith("runs/") || page.startsWith("searches/")) {
                assertThat(links.get(NIGHT)).contains(page);
                assertThat(links.get(page)).as(page).contains(NIGHT);
            }
            if (page.startsWith("runs/")) {
                for (String file : List.of("history.jsonl", "plan.json", "nodes/n1/node.log")) {
                    assertThat(links.get(page)).contains(page.replace("report.html", file));
                }
            }
        }
    }

    @Test
    void theServerShowsEveryLinkedFile() throws Exception {
        try (ResultsServer server = new ResultsServer(results(), 0)) {
            assertThat(targets(crawl(server.url())))
                    .anyMatch(file -> file.endsWith("/node.log"))
                    .anyMatch(file -> file.endsWith("/finding.md"));
        }
    }

    @Test
    void aPublishedCopyHasTheLogsButNoSecretAndNoDeadLink() throws Exception {
        Path artifact = scratch.resolve("artifact");
        assertThat(ordeal("results", "publish", artifact.toString())).endsWith("exit code 0");

        assertThat(targets(crawl(artifact.toUri())))
                .contains(NIGHT)
                .anyMatch(file -> file.endsWith("/finding.md"));
        for (Path file : files(artifact)) {
            assertThat(artifact.resolve(file)).content(ISO_8859_1).doesNotContain(SECRET);
            if (file.endsWith("report.html")) {
                assertThat(artifact.resolve(file)).content().contains("the door opens with ***");
            }
        }
    }

    @Test
    void deletedRunsLeaveNoDeadLink() throws Exception {
        ResultsSite site = new ResultsSite(scratch.resolve("pruned"));
        copy(results(), site.results(), file -> true);
        site.delete(site.refresh(Set.of()));

        assertThat(targets(crawl(site.results().toUri())))
                .contains(NIGHT)
                .noneMatch(file -> file.startsWith("runs/"));
    }

    /// Opens each page that the index leads to, at both widths, and returns the files that each links to.
    private Map<String, Set<String>> crawl(URI root) throws Exception {
        Map<String, Set<String>> links = new TreeMap<>();
        Deque<String> open = new ArrayDeque<>(List.of(root + "index.html"));
        Set<String> seen = new TreeSet<>(open);
        try (BrowserTab tab = Browser.installed().tab(scratch.resolve("profile"))) {
            while (!open.isEmpty()) {
                URI address = URI.create(open.remove());
                String file = root.relativize(address).getPath();
                assertThat(root.relativize(address).isAbsolute())
                        .as("%s leaves the site", address)
                        .isFalse();
                if (!file.endsWith(".html")) {
                    assertReadable(address);
                    continue;
                }
                for (int width : links.containsKey(file) ? List.of(1400) : List.of(1400, 390)) {
                    for (JsonNode link : visit(tab, address, width)) {
                        links.computeIfAbsent(file, page -> new TreeSet<>())
                                .add(root.relativize(URI.create(link.asText())).getPath());
                        if (!link.asText()
                                        .startsWith(
                                                address.toString().replaceFirst("#.*", "") + "#")
                                && seen.add(link.asText())) {
                            open.add(link.asText());
                        }
                    }
                }
            }
        }
        return links;
    }

    /// Checks a page and the links within it, and returns the addresses of all its links.
    private static JsonNode visit(BrowserTab tab, URI address, int width) throws Exception {
        tab.open(address, width);
        if (address.getFragment() != null) {
            assertThat(tab.texts(":target")).as(address.toString()).hasSize(1);
        }
        tab.evaluate(
                "document.querySelectorAll('details').forEach((folded) => { folded.open = true; })");
        assertThat(tab.findCutOff()).as("cut off in %s", address).isEmpty();
        for (JsonNode hash :
                tab.evaluate(
                        "[...new Set([...document.querySelectorAll('a[href^=\"#\"]:not(.row:nth-child(n + 9) a)')].map((link) => link.hash))]")) {
            // A link in a list is gone once another one has changed the view.
            tab.evaluate(
                    "(document.querySelector('a[href=%1$s]') || {click: () => { location.hash = %1$s; }}).click()"
                            .formatted(hash));
            tab.await(describeArrival(hash));
        }
        return tab.evaluate("[...document.links].map((link) => link.href)");
    }

    /// Returns the condition that holds after a link within a page was followed: to an operation, to a view, or to a part.
    private static String describeArrival(JsonNode hash) {
        if (hash.asText().startsWith("#operation-")) {
            return "'#operation-' + page.choice.operation?.index === " + hash;
        }
        return hash.asText().contains("=")
                ? "location.hash.startsWith('#from=')"
                : "document.getElementById(decodeURIComponent(%s.slice(1)))".formatted(hash);
    }

    private static void assertReadable(URI address) throws IOException {
        URLConnection connection = address.toURL().openConnection(Proxy.NO_PROXY);
        try (InputStream content = connection.getInputStream()) {
            assertThat(content.readAllBytes()).as(address.toString()).isNotEmpty();
        }
        if (address.getScheme().equals("http")) {
            assertThat(connection.getContentType())
                    .as(address.toString())
                    .matches("text/(plain|html).*|application/json");
        }
    }

    private static List<String> targets(Map<String, Set<String>> links) {
        return links.values().stream().flatMap(Set::stream).toList();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).map(directory::relativize).toList();
        }
    }

    private static void copy(Path from, Path to, Predicate<Path> isWanted) throws IOException {
        for (Path file : files(from).stream().filter(isWanted).toList()) {
            Files.createDirectories(to.resolve(file).getParent());
            Files.copy(from.resolve(file), to.resolve(file));
        }
    }
}
