package dev.ordeal.virtual.world;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The messages between machines, for whoever explains a run afterwards. It only watches: it draws nothing and sets no timer, so a run is
/// the same with and without it. Of a long run it keeps the first messages and the last ones.
public final class Traffic {
    /// So many are kept of the beginning, and as many of the end.
    static final int KEPT = 50_000;

    private final Scheduler scheduler;
    private final List<Message> first = new ArrayList<>();
    private final ArrayDeque<Message> last = new ArrayDeque<>();
    private long leftOut;
    private boolean recording;
    private boolean isUnwanted;

    Traffic(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Keeps the messages from now on.
    public void record() {
        recording = !isUnwanted;
    }

    /// Nobody will explain this run, so [#record] does nothing.
    public void neverRecord() {
        isUnwanted = true;
    }

    /// A message that is sent now; null if it is not kept.
    @Nullable Message begin(Host from, int fromPort, Host to, int toPort) {
        if (!recording || from == to) {
            return null;
        }
        Message message =
                new Message(
                        scheduler.nanos(),
                        new Message.End(from.name, fromPort),
                        new Message.End(to.name, toPort));
        if (first.size() < KEPT) {
            first.add(message);
            return message;
        }
        if (last.size() == KEPT) {
            last.remove();
            leftOut++;
        }
        last.add(message);
        return message;
    }

    /// @param isRead whether a socket takes it
    void arrives(@Nullable Message message, boolean isRead) {
        if (message != null) {
            message.partArrives(scheduler.nanos());
            if (!isRead) {
                message.trouble = Message.Trouble.UNREAD;
            }
        }
    }

    /// Writes a JSON object for each message, in the order in which they were sent. Without messages there is no file.
    public void write(Path file) throws IOException {
        if (first.isEmpty()) {
            return;
        }
        try (Writer out = Files.newBufferedWriter(file)) {
            for (Message message : first) {
                out.append(json(message));
            }
            if (leftOut > 0) {
                out.append("{\"leftOut\":" + leftOut + "}\n");
            }
            for (Message message : last) {
                out.append(json(message));
            }
        }
    }

    private static StringBuilder json(Message message) {
        StringBuilder line = new StringBuilder(320).append("{\"sent\":").append(message.sentNanos);
        if (message.arrivedNanos() >= 0) {
            line.append(",\"arrived\":").append(message.arrivedNanos());
        }
        quote(line.append(",\"from\":"), message.from.machine());
        line.append(",\"fromPort\":").append(message.from.port());
        quote(line.append(",\"to\":"), message.to.machine());
        line.append(",\"toPort\":").append(message.to.port());
        line.append(",\"bytes\":").append(message.size());
        if (message.trouble != Message.Trouble.NONE) {
            quote(line.append(",\"trouble\":"), message.trouble.name().toLowerCase(Locale.ROOT));
        }
        quote(line.append(",\"text\":"), message.text());
        return line.append("}\n");
    }

    private static void quote(StringBuilder line, String text) {
        line.append('"').append(text.replace("\\", "\\\\").replace("\"", "\\\"")).append('"');
    }
}
