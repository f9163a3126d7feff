package dev.ordeal.results.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Opens pages in a real browser.
public record Browser(Path program) {
    public static final Browser NONE = new Browser(Path.of(""));

    /// A page after its scripts have run.
    ///
    /// @param errors the lines of the console
    public record Opened(String dom, List<String> errors) {}

    /// The installed browser; a test that needs one is skipped if there is none.
    public static Browser installed() {
        Optional<Path> found =
                Stream.of(
                                System.getenv()
                                        .getOrDefault("PATH", "")
                                        .split(Pattern.quote(File.pathSeparator), -1))
                        .flatMap(dir ->
                                Stream.of(
                                                "chromium",
                                                "chromium-browser",
                                                "google-chrome",
                                                "google-chrome-stable")
                                        .map(name -> Path.of(dir, name)))
                        .filter(Files::isExecutable)
                        .findFirst();
        assumeTrue(found.isPresent(), "no Chromium or Chrome on the PATH");
        return new Browser(found.orElseThrow());
    }

    /// Starts the browser for a test that clicks and types.
    public BrowserTab tab(Path profile) throws Exception {
        return new BrowserTab(
                command(profile, "--remote-debugging-port=0", "about:blank")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
    }

    private ProcessBuilder command(Path profile, String... arguments) {
        ProcessBuilder builder =
                new ProcessBuilder(
                        program.toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        "--user-data-dir=" + profile);
        builder.command().addAll(List.of(arguments));
        return builder;
    }

    /// Opens a page from its file.
    ///
    /// @param fragment the end of the address, such as `#runs`; or empty
    public Opened open(Path page, String fragment) throws IOException, InterruptedException {

        Path dom = page.resolveSibling("dom.html");
        Path log = page.resolveSibling("browser.log");
        Process process =
                command(
                                page.resolveSibling("profile"),
                                "--window-size=1320,2000",
                                "--virtual-time-budget=5000",
                                "--enable-logging=stderr",
                                "--v=0",
                                "--dump-dom",
                                page.toUri() + fragment)
                        .redirectOutput(dom.toFile())
                        .redirectError(log.toFile())
                        .start();
        if (!process.waitFor(120, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
            throw new AssertionError("the browser did not finish: " + Files.readString(log));
        }
        String drawn = Files.readString(dom);
        assertThat(drawn)
                .as("the browser exited with %s: %s", process.exitValue(), Files.readString(log))
                .contains("data-drawn=\"true\"");
        return new Opened(
                drawn,
                Files.readString(log).lines().filter(line -> line.contains(":CONSOLE")).toList());
    }
}
