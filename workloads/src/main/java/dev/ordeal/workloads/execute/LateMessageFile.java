package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.LateMessage;
import dev.ordeal.virtual.world.MessageRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Brings the messages that were late in a try from its JVM to the shrinker, one in each line.
final class LateMessageFile {
    private static final String NAME = "late.txt";

    private LateMessageFile() {}

    static void write(List<MessageRule.Drawn> rules, Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        for (MessageRule.Drawn rule : rules) {
            for (MessageRule.Pick pick : rule.picks()) {
                lines.add(
                        "%s %s %s %s %s %s"
                                .formatted(
                                        rule.seed(),
                                        pick.route().from(),
                                        pick.route().to(),
                                        pick.afterNanos(),
                                        pick.delayNanos(),
                                        pick.kind()));
            }
        }
        Files.write(directory.resolve(NAME), lines);
    }

    /// The messages by the seed of their injection.
    static Map<Long, List<LateMessage>> read(Path directory) {
        Map<Long, List<LateMessage>> messages = new HashMap<>();
        try {
            for (String line : Files.readAllLines(directory.resolve(NAME))) {
                String[] words = line.split(" ", 6);
                messages.computeIfAbsent(Long.parseLong(words[0]), seed -> new ArrayList<>())
                        .add(
                                new LateMessage(
                                        new Link(new NodeId(words[1]), new NodeId(words[2])),
                                        words[5],
                                        Long.parseLong(words[3]),
                                        Long.parseLong(words[4])));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return messages;
    }
}
