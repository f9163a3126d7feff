package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResultsServerTest {
    @TempDir Path folder;
    private ResultsServer server;

    @BeforeEach
    void start() throws IOException {
        Path results = folder.resolve("results");
        Files.createDirectories(results.resolve("runs"));
        Files.writeString(results.resolve("index.html"), "all runs");
        Files.writeString(folder.resolve("secret"), "secret");
        Files.createSymbolicLink(results.resolve("link"), folder.resolve("secret"));
        Files.createSymbolicLink(results.resolve("up"), folder);
        Files.writeString(folder.resolve("secret.log"), "secret");
        Files.writeString(results.resolve(".hidden.log"), "secret");
        Files.createSymbolicLink(results.resolve("link.log"), folder.resolve("secret"));
        server = new ResultsServer(results, 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /// Sends a request with the token before its path.
    private String request(String line, String host) throws IOException {
        return send(line.replaceFirst(" /", " " + server.url().getPath()), host);
    }

    private String send(String line, String host) throws IOException {
        try (Socket socket = new Socket(server.url().getHost(), server.url().getPort())) {
            String request = line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void onlyThisMachineCanConnect() {
        assertThat(server.url().getHost()).isEqualTo("127.0.0.1");
    }

    @Test
    void withoutTheTokenNothingIsRead() throws IOException {
        String token = server.url().getPath();
        for (String path :
                List.of("/", "/index.html", "/runs/", token.substring(0, 20) + "/index.html")) {
            assertThat(send("GET " + path, "localhost"))
                    .as(path)
                    .contains(" 403 ")
                    .doesNotContain("all runs", token);
        }
        try (ResultsServer another = new ResultsServer(folder, 0)) {
            assertThat(another.url().getPath()).isNotEqualTo(token).hasSize(34);
        }
    }

    @Test
    void filesOfTheFolderAreRead() throws IOException {
        assertThat(request("GET /", "localhost:8000")).contains("200 OK").endsWith("all runs");
        assertThat(request("GET /index.html", "127.0.0.1")).endsWith("all runs");
    }

    @Test
    void logsHistoriesAndMarkdownAreShownAsText() throws IOException {
        for (String name : new String[] {"node.log", "history.jsonl", "finding.md"}) {
            Files.writeString(folder.resolve("results/runs/a+" + name), "<b>größer");
            assertThat(request("GET /runs/a%2B" + name, "localhost"))
                    .contains("text/plain; charset=utf-8", "nosniff", "<b>größer");
        }
    }

    @Test
    void theLatestRunIsReadInItsOwnFolder() throws IOException {
        Path latest = folder.resolve("results/latest");
        assertThat(request("GET /latest/report.html", "localhost")).contains(" 404 ");

        Files.createDirectory(folder.resolve("results/runs/a+b c"));
        Files.createSymbolicLink(latest, Path.of("runs/a+b c"));
        assertThat(request("GET /latest/report.html", "localhost"))
                .contains(" 302 ", server.url().getPath() + "runs/a+b%20c/report.html");

        Files.delete(latest);
        Files.createSymbolicLink(latest, folder);
        assertThat(request("GET /latest/secret.log", "localhost")).contains(" 404 ");
    }

    @Test
    void nothingOutsideTheFolderIsRead() throws IOException {
        for (String path :
                new String[] {
                    "/../secret",
                    "/%2e%2e/secret",
                    "/runs/../../secret",
                    "/..%2fsecret",
                    "//" + folder + "/secret",
                    "/link",
                    "/link.log",
                    "/up/secret.log",
                    "/%2e%2e/secret.log",
                    "/.hidden.log",
                    "/up/secret"
                }) {
            assertThat(request("GET " + path, "localhost"))
                    .as(path)
                    .doesNotContain("200 OK")
                    .doesNotContain("\r\n\r\nsecret");
        }
    }

    @Test
    void nothingIsWritten() throws IOException {
        for (String method : new String[] {"POST", "PUT", "DELETE", "HEAD", "OPTIONS"}) {
            assertThat(request(method + " /index.html", "localhost")).as(method).contains(" 405 ");
        }
    }

    @Test
    void aPageOfAnotherSiteCannotRead() throws IOException {
        assertThat(request("GET /index.html", "evil.example")).contains(" 403 ");
        assertThat(request("GET /index.html", "127.0.0.1.evil.example")).contains(" 403 ");
    }
}
