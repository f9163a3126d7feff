package dev.ordeal.workloads.execute;

import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.CallEffect;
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
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Brings the events of a try from its JVM to the search. Each text and each access is written once, and is a number from then on.
final class EventFile {
    static final String NAME = "events.bin";

    /// The name of the file with the places that threads have reached.
    static final String PLACES = "places.bin";

    private static final int NO_ACCESS = -1;

    private EventFile() {}

    static void write(List<Event> events, Path file) throws IOException {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        Map<Access, Integer> accesses = new LinkedHashMap<>();
        ByteBuffer bytes =
                ByteBuffer.allocate(
                                Integer.BYTES
                                        + events.size() * (Long.BYTES + 7 * Integer.BYTES + 1))
                        .putInt(events.size());
        for (Event event : events) {
            bytes.putLong(event.nanos());
            for (String text :
                    List.of(
                            event.machine(),
                            event.kind(),
                            event.line(),
                            event.decoded(),
                            event.group(),
                            event.peer())) {
                bytes.putInt(numbers.computeIfAbsent(text, first -> numbers.size()));
            }
            bytes.put((byte) (event.isFromClient() ? 1 : 0));
            bytes.putInt(
                    event.access() == null
                            ? NO_ACCESS
                            : accesses.computeIfAbsent(event.access(), first -> accesses.size()));
        }
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            writeTexts(numbers.keySet(), out);
            out.writeInt(accesses.size());
            for (Access access : accesses.keySet()) {
                out.writeUTF(access.effect().name());
                writeTexts(access.reads(), out);
                writeTexts(access.writes(), out);
                out.writeInt(access.transaction());
                out.writeBoolean(access.commits());
            }
            out.write(bytes.array());
        }
    }

    private static void writeTexts(Collection<String> texts, DataOutputStream out)
            throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
    }

    static List<Event> read(Path file) {
        try (DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            String[] texts = readTexts(in);
            Map<Integer, Access> accesses = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                accesses.put(
                        accesses.size(),
                        new Access(
                                CallEffect.valueOf(in.readUTF()),
                                List.of(readTexts(in)),
                                List.of(readTexts(in)),
                                in.readInt(),
                                in.readBoolean()));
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
                                bytes.get() == 1,
                                accesses.get(bytes.getInt())));
            }
            return events;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String[] readTexts(DataInputStream in) throws IOException {
        String[] texts = new String[in.readInt()];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = in.readUTF();
        }
        return texts;
    }
}
