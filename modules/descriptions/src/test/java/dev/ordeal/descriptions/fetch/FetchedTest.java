package dev.ordeal.descriptions.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.descriptions.fetch.PinnedFiles.Pin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Downloads from a registry on this machine. Whatever fails, the cache never has a part of a version.
final class FetchedTest {
    private static final String HELLO =
            "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824";
    private static final Pin A = new Pin("maven:org.some:a:1.0", 5, HELLO);
    private static final Pin B = new Pin("maven:org.some:b:2.0", 5, HELLO);

    @TempDir private Path folder;

    private final Map<String, String> files = new ConcurrentHashMap<>();
    private final AtomicInteger asked = new AtomicInteger();
    private HttpServer registry;

    @BeforeEach
    void start() throws IOException {
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext(
                "/",
                exchange -> {
                    asked.incrementAndGet();
                    String file = files.get(exchange.getRequestURI().getPath());
                    boolean cut = file != null && file.startsWith("cut:");
                    byte[] body =
                            file == null ? new byte[0] : file.replace("cut:", "").getBytes(UTF_8);
                    exchange.sendResponseHeaders(
                            file == null ? 404 : 200,
                            cut ? 100 : body.length == 0 ? -1 : body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        registry.start();
    }

    @AfterEach
    void stop() {
        registry.stop(0);
    }

    private Fetched fetched() {
        URI address = URI.create("http://127.0.0.1:" + registry.getAddress().getPort() + "/");
        PinnedFiles pinned =
                new PinnedFiles(
                        address.resolve("m/"),
                        folder.resolve("repository"),
                        HttpClient.Builder.NO_PROXY,
                        List.of(A, B));
        return new Fetched(folder.resolve("cache"), "thing", "1.0", "MIT", List.of(pinned));
    }

    private void assertRefused(String... why) throws IOException {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> fetched().folder())
                .withMessageStartingWith("thing 1.0 cannot be fetched: ")
                .satisfies(e -> assertThat(e.getMessage()).contains(why));
        assertThat(fetched().present()).isFalse();
        try (Stream<Path> left = Files.list(folder.resolve("cache/thing"))) {
            assertThat(left.map(path -> path.getFileName().toString())).containsExactly("1.0.lock");
        }
    }

    @Test
    void isDownloadedOnceAndNeedsNoNetworkThen() throws IOException {
        files.put("/m/org/some/a/1.0/a-1.0.jar", "hello");
        files.put("/m/org/some/b/2.0/b-2.0.jar", "hello");
        assertThat(fetched().contents()).isEqualTo("2 files from Maven Central, 0.0 MB");
        assertThat(fetched().present()).isFalse();

        assertThat(fetched().folder().resolve("a-1.0.jar")).hasContent("hello");
        assertThat(fetched().folder().resolve("b-2.0.jar")).hasContent("hello");
        assertThat(fetched().present()).isTrue();
        assertThat(asked).hasValue(2);
    }

    @Test
    void theDownloadOfAnEarlierReleaseIsReplacedIfItLacksAPinnedFile() throws IOException {
        Path earlier = Files.createDirectories(fetched().place());
        Files.writeString(earlier.resolve("a-1.0.jar"), "hello");
        Files.writeString(earlier.resolve("b-1.9.jar"), "hello");
        files.put("/m/org/some/a/1.0/a-1.0.jar", "hello");
        files.put("/m/org/some/b/2.0/b-2.0.jar", "hello");
        assertThat(fetched().present()).isFalse();

        assertThat(fetched().folder().toFile().list())
                .containsExactlyInAnyOrder("a-1.0.jar", "b-2.0.jar");
    }

    @Test
    void whatTheLocalRepositoryHasIsNotDownloaded() throws IOException {
        Path local = folder.resolve("repository/org/some/a/1.0/a-1.0.jar");
        Files.createDirectories(local.getParent());
        Files.writeString(local, "hello");
        files.put("/m/org/some/b/2.0/b-2.0.jar", "hello");
        assertThat(fetched().folder().resolve("a-1.0.jar")).hasContent("hello");
        assertThat(asked).hasValue(1);
    }

    @Test
    void aFailedDownloadSaysWhereToPutTheJar() throws IOException {
        Path byHand = folder.resolve("cache/thing/a-1.0.jar");
        files.put("/m/org/some/b/2.0/b-2.0.jar", "hello");
        assertRefused(
                "HTTP 404",
                "get org/some/a/1.0/a-1.0.jar from Maven Central and save it as " + byHand);

        Files.writeString(byHand, "hello");

        assertThat(fetched().folder().resolve("a-1.0.jar")).hasContent("hello");
    }

    @Test
    void aWrongFileIsRefused() throws IOException {
        files.put("/m/org/some/a/1.0/a-1.0.jar", "hello");
        files.put("/m/org/some/b/2.0/b-2.0.jar", "jello");
        assertRefused("b-2.0.jar has the SHA-256 ", "and should have " + HELLO);
    }

    @Test
    void aShortFileIsRefused() throws IOException {
        files.put("/m/org/some/a/1.0/a-1.0.jar", "hell");
        assertRefused("a-1.0.jar came with 4 bytes of 5");
    }

    @Test
    void aCutConnectionIsNoticed() throws IOException {
        files.put("/m/org/some/a/1.0/a-1.0.jar", "cut:hello");
        assertRefused("a-1.0.jar");
    }

    @Test
    void aMissingFileIsNamed() throws IOException {
        assertRefused("/m/org/some/a/1.0/a-1.0.jar answers with HTTP 404");
    }

    @Test
    void whatAKilledDownloadLeftIsReplaced() throws IOException {
        Path partial = folder.resolve("cache/thing/1.0.partial");
        Files.createDirectories(partial);
        Files.writeString(partial.resolve("a-1.0.jar"), "he");
        files.put("/m/org/some/a/1.0/a-1.0.jar", "hello");
        files.put("/m/org/some/b/2.0/b-2.0.jar", "hello");
        assertThat(fetched().folder().resolve("a-1.0.jar")).hasContent("hello");
        assertThat(partial).doesNotExist();
    }
}
