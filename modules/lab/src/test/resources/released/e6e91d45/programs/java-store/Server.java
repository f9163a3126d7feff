import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.*;

/// A replicated register with a bug. Node n1 is the primary: it orders all changes and copies them to the other nodes. It
/// acknowledges a change when a majority has it. The other nodes forward requests to n1. The bug: a node that has not heard
/// from n1 for half a second answers reads itself, and these reads may be stale. The flag --mended turns the bug off.
///
/// A change is stored as KEY=VALUE, with the value in JSON.
public class Server {
    static final HttpClient HTTP = HttpClient.newHttpClient();
    static final List<String> changes = new ArrayList<>();
    static final Map<String, String> others = new TreeMap<>();
    static final Map<String, Integer> copied = new ConcurrentHashMap<>(); // on n1: how many changes each other node has
    static volatile long heard = System.nanoTime(); // when this node last heard from n1
    static Path disk;
    static boolean primary, mended;

    static synchronized int append(List<String> added) {
        try {
            Files.write(disk, added, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
                file.force(true);
            }
        } catch (IOException e) {
            Runtime.getRuntime().halt(1); // The disk fails, and nobody knows what it has.
        }
        changes.addAll(added);
        return changes.size();
    }

    static String read(String key) {
        for (String change : changes.reversed()) {
            if (change.startsWith(key + "=")) return change.substring(key.length() + 1);
        }
        return "null";
    }

    static String ask(String address, String request, int millis) throws Exception {
        return HTTP.sendAsync(HttpRequest.newBuilder(URI.create("http://" + address + "/"))
                .POST(HttpRequest.BodyPublishers.ofString(request)).build(), BodyHandlers.ofString())
                .get(millis, TimeUnit.MILLISECONDS).body();
    }

    /// Sends another node the changes that it does not have.
    static void copy(String name) {
        try {
            int begin = copied.getOrDefault(name, 0);
            List<String> lacking;
            synchronized (Server.class) { lacking = List.copyOf(changes.subList(begin, changes.size())); }
            String has = ask(others.get(name), "copy\n" + begin + "\n" + String.join("\n", lacking), 300);
            copied.merge(name, Integer.parseInt(has), Math::max);
        } catch (Exception e) {
            // The node is unreachable. The next copy contains these changes.
        }
    }

    static boolean copiedToMost(int wanted) throws InterruptedException {
        List<Thread> threads = others.keySet().stream().map(name -> Thread.ofVirtual().start(() -> copy(name))).toList();
        for (Thread thread : threads) thread.join();
        return 1 + copied.values().stream().filter(has -> has >= wanted).count() > (1 + others.size()) / 2.0;
    }

    static synchronized int take(List<String> lines) {
        int begin = Integer.parseInt(lines.get(1));
        List<String> sent = lines.stream().skip(2).filter(line -> !line.isEmpty()).toList();
        int known = changes.size() - begin;
        if (known >= 0 && known < sent.size()) append(sent.subList(known, sent.size()));
        return changes.size();
    }

    static final Pattern REQUEST =
            Pattern.compile(".*\"f\":\\s*\"(\\w+)\".*?\"key\":\\s*\"([^\"]*)\"(?:.*?\"value\":\\s*(?:\\[([^,]+),\\s*)?([^\\]}]+))?.*");

    static String answer(String request) throws Exception {
        if (request.startsWith("copy\n")) {
            heard = System.nanoTime();
            return "" + take(request.lines().toList());
        }
        Matcher fields = REQUEST.matcher(request);
        if (!fields.matches()) return "{\"type\":\"fail\",\"error\":\"not a request\"}";
        String f = fields.group(1), key = fields.group(2), expected = fields.group(3), value = fields.group(4);
        boolean alone = System.nanoTime() - heard > 500_000_000;
        if (!primary && (!f.equals("read") || mended || !alone)) return ask(others.get("n1"), request, 1000);
        int wanted;
        synchronized (Server.class) {
            if (f.equals("read")) return "{\"type\":\"ok\",\"value\":" + read(key) + "}"; // the bug: without n1, this node may not have the newest changes
            if (f.equals("cas") && !read(key).equals(expected.strip())) return "{\"type\":\"fail\",\"observed\":true}";
            wanted = append(List.of(key + "=" + value));
        }
        return copiedToMost(wanted) ? "{\"type\":\"ok\"}" : "{\"type\":\"info\",\"error\":\"no majority has it yet\"}";
    }

    static void listen(String address) throws IOException {
        String[] parts = address.split(":");
        HttpServer server = HttpServer.create(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            String said;
            try {
                said = answer(new String(exchange.getRequestBody().readAllBytes()));
            } catch (Exception e) {
                said = "{\"type\":\"info\",\"error\":\"" + e.getClass().getSimpleName() + "\"}";
            }
            exchange.sendResponseHeaders(200, said.getBytes().length);
            try (OutputStream out = exchange.getResponseBody()) { out.write(said.getBytes()); }
        });
        server.start();
    }

    public static void main(String[] words) throws Exception {
        Map<String, String> flags = new HashMap<>();
        for (int i = 0; i + 1 < words.length; i += 2) flags.put(words[i], words[i + 1]);
        mended = List.of(words).contains("--mended");
        primary = flags.get("--id").equals("n1");
        for (String other : flags.get("--others").split(",")) others.put(other.split("=")[0], other.split("=")[1]);
        disk = Path.of(flags.get("--data"), "changes.txt");
        if (Files.exists(disk)) {
            String text = Files.readString(disk);
            text = text.substring(0, text.lastIndexOf('\n') + 1); // A loss of power can leave half a line.
            try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) { file.truncate(text.getBytes().length); }
            changes.addAll(text.lines().toList());
        }
        listen(flags.get("--peer"));
        listen(flags.get("--client"));
        if (primary) others.keySet().forEach(name -> new Thread(() -> keepCopying(name)).start());
    }

    static void keepCopying(String name) {
        while (true) {
            copy(name);
            LockSupport.parkNanos(100_000_000);
        }
    }
}
