package dev.ordeal.systems.nats;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.NodeSocket;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A client of one server. A register is the last message of a subject, the elements of a set are the subjects below one, and an id
/// is the sequence number of a message.
///
/// A leader answers reads without asking the others, and so does a deposed one. So a read first publishes a message, the barrier, and
/// counts only if a replica that has the barrier bears it out.
final class NatsClient extends NodeSocket implements Client {
    private static final String STREAM = "ordeal";
    private static final String SUBJECTS = STREAM + ".";

    private static final String VALUE = ".value";
    private static final String BARRIER = ".barrier";

    /// The header of a message that deletes the earlier ones of its subject.
    private static final String ROLLUP = "Nats-Rollup: sub\r\n";

    private static final Completion BEHIND =
            new Completion.Failed("a replica that is behind has answered");

    /// The error code for a missing message; a missing stream has another code.
    private static final int NO_MESSAGE = 10037;

    private static final Pattern STATUS = Pattern.compile("NATS/1.0 (\\d+)");

    private final String inbox = "_INBOX." + UUID.randomUUID() + ".";
    private int requests;
    private final boolean direct;
    private final int replicas;

    NatsClient(Address server, Duration timeout, boolean direct, int replicas) throws IOException {
        super(server, timeout);
        this.direct = direct;
        this.replicas = replicas;
        send(
                "CONNECT {\"verbose\":false,\"headers\":true,\"no_responders\":true}",
                "SUB " + inbox + "* 1",
                "PING");
        while (!line().equals("PONG")) {
            // The server introduces itself.
        }
    }

    /// @param status of a message without a text: 503 if nobody serves the subject, 404 if there is no such message; otherwise
    /// empty
    private record Reply(String status, String text) {}

    private Reply ask(String subject, String text, Duration timeout) throws IOException {
        String reply = inbox + ++requests;
        waitFor(timeout);
        send("PUB " + subject + " " + reply + " " + length(text), text);
        return await(reply);
    }

    /// A server sends a message to all that it takes for leaders. Without an id each of them may store it, even long after the answer.
    private Reply askOnce(String subject, String header, String text, Duration timeout)
            throws IOException {
        String reply = inbox + ++requests;
        String headers = "NATS/1.0\r\nNats-Msg-Id: " + reply + "\r\n" + header + "\r\n";
        waitFor(timeout);
        send(
                "HPUB %s %s %s %s"
                        .formatted(subject, reply, length(headers), length(headers + text)),
                headers + text);
        return await(reply);
    }

    private Reply await(String reply) throws IOException {
        while (true) {
            String[] words = line().split(" ", -1);
            switch (words[0]) {
                case "MSG", "HMSG" -> {
                    Reply next = reply(words);
                    // An earlier request may get a second answer, from a deposed leader.
                    if (words[1].equals(reply)) {
                        return next;
                    }
                }
                case "PING" -> send("PONG");
                case "-ERR" -> throw new IOException(String.join(" ", words));
                default -> {
                    // The server sends information about the cluster.
                }
            }
        }
    }

    private Reply reply(String... words) throws IOException {
        String all = text(Integer.parseInt(words[words.length - 1]));
        if (words[0].equals("MSG")) {
            return new Reply("", all);
        }
        Matcher status = STATUS.matcher(all);
        return new Reply(
                status.lookingAt() ? status.group(1) : "",
                all.substring(Integer.parseInt(words[words.length - 2])));
    }

    /// Creates the stream, which keeps every message but replaced barriers.
    void prepare() throws IOException {
        String settings =
                """
                {"name": "%s", "subjects": ["%s>"], "num_replicas": %s, "allow_rollup_hdrs": true,
                 "allow_direct": true, "retention": "limits", "storage": "file", "discard": "old"}\
                """
                        .formatted(STREAM, SUBJECTS, replicas)
                        .replace("\n", "");
        var _ = api("STREAM.CREATE", settings, Duration.ofSeconds(5));
    }

    String leader(Duration timeout) throws IOException {
        return api("STREAM.INFO", "", timeout).path("cluster").path("leader").asText();
    }

    private JsonNode api(String question, String settings, Duration timeout) throws IOException {
        Reply reply = ask("$JS.API." + question + "." + STREAM, settings, timeout);
        if (!reply.status().isEmpty()) {
            throw new IOException("nobody answers: " + reply.status());
        }
        JsonNode answer = JSON.readTree(reply.text());
        if (answer.has("error") && answer.path("error").path("err_code").asInt() != NO_MESSAGE) {
            throw new IOException(answer.path("error").toString());
        }
        return answer;
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws IOException {
        String key = operation.requiredKey();
        Completion completion =
                switch (operation.f()) {
                    case Operation.READ -> read(key, timeout);
                    case Operation.ADD -> publish(key + "." + operation.text(), "", "", timeout);
                    case Operation.WRITE -> publish(key + VALUE, "", operation.text(), timeout);
                    case Operation.GENERATE -> publish(key, "", "", timeout);
                    default ->
                            throw new UnsupportedOperationException("nats has no " + operation.f());
                };
        boolean shows = operation.reads() || operation.f().equals(Operation.GENERATE);
        return completion instanceof Completion.Ok && !shows ? Completion.done() : completion;
    }

    /// Returns the sequence number of the message, which a majority of replicas has when it is acknowledged. An error may come from
    /// the leader's own storage while others have the message. Only if nobody receives messages, there was certainly no effect.
    private Completion publish(String subject, String header, String text, Duration timeout)
            throws IOException {
        Reply reply = askOnce(SUBJECTS + subject, header, text, timeout);
        if (reply.status().equals("503")) {
            return new Completion.Failed("no leader of the stream is known");
        }
        JsonNode acknowledged = JSON.readTree(reply.text());
        return acknowledged.has("seq")
                        && !acknowledged.has("error")
                        && !acknowledged.has("duplicate")
                ? Completion.saw(acknowledged.path("seq").asLong())
                : new Completion.Unknown(reply.text());
    }

    private Completion read(String key, Duration timeout) throws IOException {
        boolean isSet = key.startsWith("set");
        if (direct) {
            return isSet ? readSet(key, 0, timeout) : Completion.saw(readDirectly(key, timeout));
        }
        String subject = isSet ? "sets" + BARRIER : key + BARRIER;
        if (publish(subject, ROLLUP, "", timeout) instanceof Completion.Ok ok
                && ok.seen() instanceof Result.Value(Long barrier)) {
            return isSet ? readSet(key, barrier, timeout) : readRegister(key, barrier, timeout);
        }
        return new Completion.Failed("no message is acknowledged, and so none is read");
    }

    private Completion readSet(String key, long barrier, Duration timeout) throws IOException {
        String below = SUBJECTS + key + ".";
        String filter = "{\"subjects_filter\": \"" + below + ">\"}";
        JsonNode state = api("STREAM.INFO", filter, timeout).path("state");
        List<String> elements = new ArrayList<>();
        state.path("subjects")
                .fieldNames()
                .forEachRemaining(subject -> elements.add(subject.substring(below.length())));
        return state.path("last_seq").asLong() >= barrier ? Completion.saw(elements) : BEHIND;
    }

    /// An answer does not say how far its replica is. But a value was the last one before the barrier if the next message of its key
    /// is that barrier or a later one, whichever replica says so.
    private Completion readRegister(String key, long barrier, Duration timeout) throws IOException {
        JsonNode last = message(lastValueOf(key), timeout);
        long written = last.path("seq").asLong();
        String next =
                "{\"seq\": %s, \"next_by_subj\": \"%s.*\"}".formatted(written + 1, SUBJECTS + key);
        if (written < barrier && message(next, timeout).path("seq").asLong() < barrier) {
            return BEHIND;
        }
        return Completion.saw(last.isMissingNode() ? null : JsonApi.text(last.path("data")));
    }

    private @Nullable String readDirectly(String key, Duration timeout) throws IOException {
        Reply reply = ask("$JS.API.DIRECT.GET." + STREAM, lastValueOf(key), timeout);
        return switch (reply.status()) {
            case "" -> reply.text();
            case "404" -> null;
            default -> throw new IOException("nobody answers: " + reply.status());
        };
    }

    private JsonNode message(String query, Duration timeout) throws IOException {
        return api("STREAM.MSG.GET", query, timeout).path("message");
    }

    private static String lastValueOf(String key) {
        return "{\"last_by_subj\": \"" + SUBJECTS + key + VALUE + "\"}";
    }
}
