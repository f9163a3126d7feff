package dev.ordeal.cli.results;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.Request;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Serves a folder to programs on this machine that know its URL. All users can connect to the port, so each path begins with a random
/// token. A cookie would not do, because browsers send it to every port of a host.
///
/// The file server of the JDK follows no links, and shows no hidden files. The link `latest` is answered with a redirect.
final class ResultsServer implements AutoCloseable {
    private static final int TOKEN_BYTES = 16;

    /// A page of another site may let its own name point to this machine, and then read from it. Its requests have that name.
    private static final Pattern LOCAL =
            Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    /// Browsers would download these files instead of showing them. No part of the path is empty or begins with a dot.
    private static final Pattern TEXT =
            Pattern.compile("(/[^./\\\\\\x00][^/\\\\\\x00]*)+\\.(log|jsonl|md|txt|times|ya?ml)");

    private static final String LATEST = "/latest";

    private final HttpServer server;

    /// The token with a slash before it.
    private final String prefix = "/" + drawToken();

    /// Starts to serve.
    ///
    /// @param port 0 for any free one
    ResultsServer(Path folder, int port) throws IOException {
        HttpHandler anyFile = SimpleFileServer.createFileHandler(folder);
        Path root = folder.toRealPath();
        HttpHandler files =
                exchange -> {
                    String path = exchange.getRequestURI().getPath().substring(prefix.length());
                    Optional<String> inLatestRun = resolveLatest(root, path);
                    Optional<Path> text = textFile(root, path);
                    if (inLatestRun.isPresent()) {
                        redirect(prefix + inLatestRun.get(), exchange);
                    } else if (text.isPresent()) {
                        sendText(text.get(), exchange);
                    } else {
                        anyFile.handle(exchange);
                    }
                };
        HttpHandler others = HttpHandlers.of(405, Headers.of("Allow", "GET"), "");
        Predicate<Request> reads = it -> it.getRequestMethod().equals("GET");
        HttpHandler here = HttpHandlers.handleOrElse(reads, files, others);
        HttpHandler elsewhere = HttpHandlers.of(403, Headers.of(), "");
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        server = HttpServer.create(address, 0);
        server.createContext(
                "/",
                HttpHandlers.of(
                        403, Headers.of(), "Open the whole URL that ordeal serve has printed.\n"));
        Consumer<HttpExchange> addHeaders =
                exchange -> {
                    exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
                    exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
                };
        server.createContext(
                        prefix + "/",
                        HttpHandlers.handleOrElse(ResultsServer::isLocal, here, elsewhere))
                .getFilters()
                .add(
                        Filter.beforeHandler(
                                "forbids to guess types, and to pass the token on", addHeaders));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    private static String drawToken() {
        byte[] token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        return HexFormat.of().formatHex(token);
    }

    /// The URL of the folder, which has the token.
    URI url() {
        InetSocketAddress address = server.getAddress();
        return URI.create(
                "http://%s:%s%s/"
                        .formatted(
                                address.getAddress().getHostAddress(), address.getPort(), prefix));
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /// Returns the path within the latest run for one that begins with `/latest`; empty for others, and if that run is not in the folder.
    private static Optional<String> resolveLatest(Path root, String path) throws IOException {
        Path link = root.resolve(LATEST.substring(1));
        if (!(path + "/").startsWith(LATEST + "/") || !Files.isDirectory(link)) {
            return Optional.empty();
        }
        Path run = link.toRealPath();
        return root.resolve("runs").equals(run.getParent())
                ? Optional.of("/runs/" + run.getFileName() + path.substring(LATEST.length()))
                : Optional.empty();
    }

    /// The links of a report are relative to its own folder, so the browser must ask for it there.
    private static void redirect(String path, HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders()
                    .set("Location", new URI(null, null, path, null).toASCIIString());
            exchange.sendResponseHeaders(302, -1);
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    /// Empty for other kinds of files, and if the path has a symbolic link.
    private static Optional<Path> textFile(Path root, String path) throws IOException {
        if (!TEXT.matcher(path).matches()) {
            return Optional.empty();
        }
        Path file = root.resolve(path.substring(1));
        boolean isServed =
                Files.isRegularFile(file)
                        && Files.isReadable(file)
                        && file.startsWith(root)
                        && file.toRealPath().equals(file);
        return isServed ? Optional.of(file) : Optional.empty();
    }

    private static void sendText(Path file, HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            // Without a length, because a log may still grow.
            exchange.sendResponseHeaders(200, 0);
            Files.copy(file, exchange.getResponseBody());
        }
    }

    private static boolean isLocal(Request request) {
        String host = request.getRequestHeaders().getFirst("Host");
        return host != null && LOCAL.matcher(host).matches();
    }
}
