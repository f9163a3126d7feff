import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A register that keeps its changes in a journal, with a bug: while the disk saves a compare-and-set, another thread can change the
/// value that was compared.
///
///     java Store.java serve HOST:PORT FOLDER
///     java Store.java client
///
/// The client reads operations from standard input and writes their results to standard output, one JSON object per line.
public class Store {
    private static final String ABSENT = "null";
    private static final Map<String, String> VALUES = new ConcurrentHashMap<>();
    private static final HttpClient WEB = HttpClient.newHttpClient();

    /// A field with a JSON text, number or null, or with a pair of them.
    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":(?:\\[([^,]*),([^]]*)]|([^,}]*))");

    private static void set(Path journal, String key, String value) throws IOException {
        try (FileChannel disk = FileChannel.open(journal, CREATE, APPEND)) {
            disk.write(ByteBuffer.wrap((key + "=" + value + "\n").getBytes()));
            disk.force(false);
        }
        VALUES.put(key, value);
    }

    private static String carryOut(Path journal, String f, String key, MatchResult value) throws IOException {
        String seen = VALUES.getOrDefault(key, ABSENT);
        switch (f) {
            case "read" -> {
                return "\"type\":\"ok\",\"value\":" + seen;
            }
            case "write" -> set(journal, key, value.group(4));
            case "cas" -> {
                if (!seen.equals(value.group(2))) {
                    return "\"type\":\"fail\",\"observed\":true";
                }
                set(journal, key, value.group(3)); // the bug: nobody holds a lock since the comparison
            }
            default -> {
                return "\"type\":\"fail\",\"error\":\"the store has no such operation\"";
            }
        }
        return "\"type\":\"ok\"";
    }

    private static MatchResult field(String operation, String name) {
        return FIELD.matcher(operation).results().filter(each -> each.group(1).equals(name)).findFirst().orElseThrow();
    }

    private static String text(String operation, String name) {
        return field(operation, name).group(4).replace("\"", "");
    }

    private static void serve(Path journal, HttpExchange exchange) throws IOException {
        String operation = new String(exchange.getRequestBody().readAllBytes());
        String f = text(operation, "f");
        MatchResult value = f.equals("read") ? null : field(operation, "value");
        byte[] result = carryOut(journal, f, text(operation, "key"), value).getBytes();
        exchange.sendResponseHeaders(200, result.length);
        exchange.getResponseBody().write(result);
        exchange.close();
    }

    /// Never repeats an operation. Only a refused connection means that it had no effect.
    private static String ask(String operation) {
        String f = text(operation, "f");
        if (f.equals("setup") || f.equals("close")) {
            return "\"type\":\"ok\"";
        }
        URI node = URI.create("http://" + text(operation, "node") + "/");
        HttpRequest request =
                HttpRequest.newBuilder(node)
                        .timeout(Duration.ofSeconds(2))
                        .POST(HttpRequest.BodyPublishers.ofString(operation))
                        .build();
        try {
            return WEB.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (ConnectException e) {
            return "\"type\":\"fail\",\"error\":\"connection refused\"";
        } catch (IOException | InterruptedException e) {
            return "\"type\":\"info\",\"error\":\"" + e.getClass().getSimpleName() + "\"";
        }
    }

    public static void main(String[] arguments) throws IOException {
        if (arguments[0].equals("serve")) {
            Path journal = Path.of(arguments[2], "journal");
            if (Files.exists(journal)) {
                for (String change : Files.readAllLines(journal)) {
                    VALUES.put(change.split("=")[0], change.split("=")[1]);
                }
            }
            String[] address = arguments[1].split(":");
            HttpServer server = HttpServer.create(new InetSocketAddress(address[0], Integer.parseInt(address[1])), 0);
            server.setExecutor(Executors.newCachedThreadPool());
            server.createContext("/", exchange -> serve(journal, exchange));
            server.start();
            return;
        }
        Scanner operations = new Scanner(System.in);
        while (operations.hasNextLine()) {
            String operation = operations.nextLine();
            Thread.ofVirtual().start(() -> {
                String result = ask(operation);
                System.out.println("{\"id\":" + text(operation, "id") + "," + result + "}");
            });
        }
    }
}
