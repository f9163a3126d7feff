import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Scanner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Connects Ordeal to your system. It reads operations from standard input and writes their results to standard output, one
/// JSON object per line. One process serves all clients of a run. It may answer operations in any order.
///
///     {"id":7,"lane":3,"node":"127.0.0.1:20002","name":"n2","f":"write","key":"x","value":"5"}
///     {"id":7,"type":"ok"}
///
/// The type of a result is "ok" if the operation succeeded, "fail" if it certainly had no effect and never will have one, and
/// "info" if that is unknown, for example after a timeout.
/// Never retry an operation: Ordeal would see one operation where there were two. Print logs to standard error.
///
/// A JUnit test can use your own client library instead: see docs/jepsen-in-java.md.
public class Client {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /// Sends a request to a node. Change this for your system. A refused connection means that the operation had no effect.
    private static String ask(String node, String request) throws Exception {
        var response =
                HTTP.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://" + node + "/"))
                                .POST(HttpRequest.BodyPublishers.ofString(request))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        try {
            return response.get(2, TimeUnit.SECONDS).body();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ConnectException) {
                return "{\"type\":\"fail\",\"error\":\"connection refused\"}";
            }
            throw (Exception) e.getCause();
        } finally {
            response.cancel(true); // Ends a request without an answer.
        }
    }

    /// Carries out one operation. The value of a cas is a pair: the expected value (null: the key is absent) and the new value.
    private static String carryOut(String line) throws Exception {
        return switch (field(line, "f")) {
            // Comes first, and again until it succeeds: for example, create a table.
            case "setup" -> "{\"type\":\"ok\"}";
            // The client of this lane has ended: close its connection, if it has one.
            case "close" -> "{\"type\":\"ok\"}";
            // If a cas finds another value than the expected one, answer {"type":"fail","observed":true}
            case "read", "write", "cas" -> ask(field(line, "node"), line);
            default -> "{\"type\":\"fail\",\"error\":\"this client has no such operation\"}";
        };
    }

    private static void answer(String line) {
        String outcome;
        try {
            outcome = carryOut(line);
        } catch (Exception e) {
            outcome = "{\"type\":\"info\",\"error\":\"" + e.getClass().getSimpleName() + "\"}";
        }
        String answer = "{\"id\":" + field(line, "id") + "," + outcome.substring(1);
        synchronized (System.out) {
            System.out.println(answer);
            System.out.flush();
        }
    }

    /// Reads a field of a JSON object. This is enough for the example; use a JSON library for your system.
    private static String field(String json, String name) {
        var found = Pattern.compile("\"" + name + "\":\"?([^\",}]*)").matcher(json);
        return found.find() ? found.group(1) : "";
    }

    public static void main(String[] arguments) {
        Scanner lines = new Scanner(System.in);
        while (lines.hasNextLine()) {
            String line = lines.nextLine();
            Thread.ofVirtual().start(() -> answer(line));
        }
    }
}
