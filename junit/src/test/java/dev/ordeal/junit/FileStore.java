package dev.ordeal.junit;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A register over HTTP. Its value is in a file, or, if the file is called `none`, in memory only, where a kill takes it. A replica
/// asks the primary, whose address is the last argument, and answers with the last value that it heard if that fails.
final class FileStore {
    /// With a file of this name, the store answers HTTP 500 for ever after its first restart.
    static final String FAILS_AFTER_RESTART = "fails-after-restart";

    private static byte[] value = new byte[0];

    private FileStore() {}

    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(arguments[0]);
        Path file = Path.of(arguments[1]);
        boolean durable = !file.endsWith("none");
        if (durable && Files.exists(file)) {
            value = Files.readAllBytes(file);
        }
        boolean isBroken = file.endsWith(FAILS_AFTER_RESTART) && Files.exists(file);
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext(
                "/",
                exchange -> {
                    if (isBroken) {
                        exchange.sendResponseHeaders(500, -1);
                        exchange.close();
                        return;
                    }
                    if (exchange.getRequestMethod().equals("PUT")) {
                        value = exchange.getRequestBody().readAllBytes();
                        if (durable) {
                            Path next = Files.write(file.resolveSibling("next"), value);
                            Files.move(
                                    next,
                                    file,
                                    java.nio.file.StandardCopyOption.REPLACE_EXISTING,
                                    java.nio.file.StandardCopyOption.ATOMIC_MOVE);
                        }
                    }
                    if (arguments.length > 2) {
                        value = asked(arguments[2]);
                    }
                    byte[] answer =
                            ("=" + new String(value, StandardCharsets.UTF_8))
                                    .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        server.start();
    }

    private static byte[] asked(String primary) throws IOException {
        URLConnection connection = URI.create("http://" + primary + "/").toURL().openConnection();
        connection.setConnectTimeout(300);
        connection.setReadTimeout(300);
        try (InputStream answer = connection.getInputStream()) {
            answer.skipNBytes(1);
            return answer.readAllBytes();
        } catch (SocketTimeoutException e) {
            return value;
        }
    }
}
