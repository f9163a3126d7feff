package dev.ordeal.workloads.execute;

import dev.ordeal.virtual.world.Event;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Brings the events of a try from its JVM to the search. Each text is written once, and is a number from then on.
final class EventFile {
    static final String NAME = "events.bin";

    private EventFile() {}

    static void write(List<Event> events, Path file) throws IOException {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        ByteBuffer bytes =
                ByteBuffer.allocate(
                                Integer.BYTES
                                        + events.size() * (Long.BYTES + 6 * Integer.BYTES + 1))
                        .putInt(events.size());
        for (Event event : events) {
            bytes.putLong(event.nanos());
            bytes.putInt(numbers.computeIfAbsent(event.machine(), text -> numbers.size()));
            bytes.putInt(numbers.computeIfAbsent(event.kind(), text -> numbers.size()));
            bytes.putInt(numbers.computeIfAbsent(event.line(), text -> numbers.size()));
            bytes.putInt(numbers.computeIfAbsent(event.decoded(), text -> numbers.size()));
            bytes.putInt(numbers.computeIfAbsent(event.group(), text -> numbers.size()));
            bytes.putInt(numbers.computeIfAbsent(event.peer(), text -> numbers.size()));
            bytes.put((byte) (event.isFromClient() ? 1 : 0));
        }
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(numbers.size());
            for (String text : numbers.keySet()) {
                out.writeUTF(text);
            }
            out.write(bytes.array());
        }
    }

    static List<Event> read(Path file) {
        try (DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            String[] texts = new String[in.readInt()];
            for (int i = 0; i < texts.length; i++) {
                texts[i] = in.readUTF();
            }
            ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes());
            List<Event> events = new ArrayList<>(bytes.getInt());
            while (bytes.hasRemaining()) {
                events.add(
                        new Event(
                                bytes.getLong(),
                                texts[bytes.getInt()],
                                texts[bytes.getInt()],
                                texts[bytes.getInt()],
                                texts[bytes.getInt()],
                                texts[bytes.getInt()],
                                texts[bytes.getInt()],
                                bytes.get() == 1));
            }
            return events;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
