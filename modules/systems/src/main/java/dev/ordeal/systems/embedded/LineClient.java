package dev.ordeal.systems.embedded;

import static dev.ordeal.nemesis.client.Completion.NO_VERSION;

import dev.ordeal.descriptions.NodeSocket;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client of a program of ours that contains a library. Requests and responses are lines. The other side is `LinePort.java`, a
/// resource.
public final class LineClient extends NodeSocket implements Client {
    public LineClient(Address node, Duration timeout) throws IOException {
        super(node, timeout);
    }

    /// The list with which the node answers a request of one word.
    public static List<String> ask(Address node, String question, Duration timeout)
            throws IOException {
        try (LineClient client = new LineClient(node, timeout)) {
            List<String> answer = client.exchange(List.of(question), timeout);
            if (!answer.getFirst().equals("list")) {
                throw new IOException(String.join(" ", answer));
            }
            return answer.stream().skip(1).map(word -> String.valueOf(text(word))).toList();
        }
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws IOException {
        List<String> words = new ArrayList<>();
        words.add(operation.f());
        words.add(word(operation.key()));
        if (operation.argument() instanceof List<?> list) {
            list.forEach(element -> words.add(word(element)));
        } else if (operation.argument() != null) {
            words.add(word(operation.argument()));
        }
        List<String> answer = exchange(words, timeout);
        List<String> seen = answer.subList(1, answer.size());
        return switch (answer.getFirst()) {
            case "ok" -> Completion.done(NO_VERSION);
            case "text" -> Completion.saw(text(seen.getFirst()), NO_VERSION);
            case "number" -> Completion.saw(Long.valueOf(seen.getFirst()), NO_VERSION);
            case "list" -> Completion.saw(seen.stream().map(LineClient::text).toList(), NO_VERSION);
            case "refused" -> new Completion.Refused(NO_VERSION);
            case "failed" -> new Completion.Failed(String.valueOf(text(seen.getFirst())));
            default -> new Completion.Unknown(String.valueOf(text(answer.getLast())));
        };
    }

    private List<String> exchange(List<String> words, Duration timeout) throws IOException {
        waitFor(timeout);
        send(String.join(" ", words));
        return List.of(line().split(" ", -1));
    }

    /// A tilde means absent. No other word contains one, because tildes are encoded.
    private static String word(@Nullable Object value) {
        return value == null ? "~" : URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    private static @Nullable String text(String word) {
        return word.equals("~") ? null : URLDecoder.decode(word, StandardCharsets.UTF_8);
    }
}
