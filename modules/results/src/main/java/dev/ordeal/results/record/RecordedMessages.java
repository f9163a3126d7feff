package dev.ordeal.results.record;

import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The messages of a run in virtual time, in the order in which they were sent. They explain a verdict and never decide one, so a record
/// without them, or with damaged ones, has none.
///
/// @param gap the place in `all` before which messages of a long run were left out; negative: none were
/// @param nodes the names of the nodes; all other machines are those of clients
public record RecordedMessages(List<RecordedMessage> all, int gap, List<String> nodes) {
    public static final RecordedMessages NONE = new RecordedMessages(List.of(), -1, List.of());

    /// The simulator keeps so many messages before the first broken rule, and as many after it.
    public static final int KEPT_BY_SIMULATOR = 20_000;

    private static final String GAP = "{\"leftOut\":";
    private static final Pattern RECEIVED = Pattern.compile("[0-9.]+ s from (\\S+): (.*)\\R");

    private static final Pattern SENT_OR_RECEIVED = Pattern.compile("[0-9.]+ s (from|to) \\S+: ");

    public RecordedMessages {
        all = List.copyOf(all);
        nodes = List.copyOf(nodes);
    }

    public static RecordedMessages read(RunDirectory directory, RunFacts facts) {
        try {
            return facts.cluster().equals("sim")
                    ? ofSimulator(directory, facts.originNanos())
                    : ofFile(directory);
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            return NONE;
        }
    }

    private static RecordedMessages ofFile(RunDirectory directory) throws IOException {
        ObjectReader reader = StoredJson.JSON.readerFor(RecordedMessage.class);
        List<RecordedMessage> messages = new ArrayList<>();
        int gap = -1;
        for (String line : Files.readAllLines(directory.messages())) {
            if (line.startsWith(GAP)) {
                gap = messages.size();
            } else if (line.startsWith("{")) {
                messages.add(reader.<RecordedMessage>readValue(line).masked());
            } else {
                return NONE;
            }
        }
        return new RecordedMessages(messages, gap, directory.nodeNames());
    }

    /// The log of a simulated node has a line for each message. It says only when the message arrived.
    private static RecordedMessages ofSimulator(RunDirectory directory, long originNanos)
            throws IOException {
        List<RecordedMessage> messages = new ArrayList<>();
        for (String node : directory.nodeNames()) {
            byte[] log = Files.readAllBytes(directory.node(node).resolve("node.log"));
            int start = 0;
            for (String time : Files.readAllLines(directory.node(node).resolve("node.log.times"))) {
                int space = time.indexOf(' ');
                long nanos = Long.parseLong(time.substring(0, space)) - originNanos;
                int end = Integer.parseInt(time.substring(space + 1));
                Matcher line =
                        RECEIVED.matcher(
                                new String(log, start, end - start, StandardCharsets.UTF_8));
                if (line.matches()) {
                    messages.add(
                            new RecordedMessage(
                                    nanos,
                                    nanos,
                                    line.group(1),
                                    0,
                                    node,
                                    0,
                                    0,
                                    null,
                                    line.group(2)));
                }
                start = end;
            }
        }
        messages.sort(Comparator.comparingLong(RecordedMessage::sentNanos));
        return new RecordedMessages(messages, -1, directory.nodeNames());
    }

    /// Whether a line of a simulated node's log stands for a message.
    public static boolean isSimulatedMessage(String line) {
        return SENT_OR_RECEIVED.matcher(line).lookingAt();
    }

    /// Whether messages between these times were left out.
    public boolean lacksSome(long fromNanos, long toNanos) {
        return gap > 0
                && gap < all.size()
                && all.get(gap - 1).sentNanos() < toNanos
                && all.get(gap).sentNanos() > fromNanos;
    }
}
