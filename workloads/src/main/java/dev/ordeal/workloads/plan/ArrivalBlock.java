package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Some consecutive arrivals of an [ArrivalList], encoded as bytes. The encoding exists only in memory, so it may change at any time.
///
/// Each arrival is a row of numbers in LEB128: the time since the one before, its slot, its `f`, key and argument, and its retries. A
/// value begins with its type.
final class ArrivalBlock {
    private static final int NULL = 0;
    private static final int TEXT = 1;
    private static final int NUMBER = 2;
    private static final int LIST = 3;
    private static final int MAP = 4;

    /// An index into [#shared] follows.
    private static final int SHARED = 5;

    private final byte[] bytes;

    /// The values that stay objects: the names of operations, which are few, and arguments of other types than those above.
    private final List<Object> shared;

    private ArrivalBlock(byte[] bytes, List<Object> shared) {
        this.bytes = bytes;
        this.shared = List.copyOf(shared);
    }

    static ArrivalBlock pack(List<Arrival> arrivals) {
        Writer writer = new Writer();
        arrivals.forEach(writer::write);
        return new ArrivalBlock(Arrays.copyOf(writer.bytes, writer.length), writer.shared);
    }

    Reader reader() {
        return new Reader();
    }

    private static final class Writer {
        private final List<Object> shared = new ArrayList<>();
        private byte[] bytes = new byte[8_192];
        private int length;
        private long previousNanos;

        void write(Arrival arrival) {
            writeNumber(arrival.atNanos() - previousNanos);
            previousNanos = arrival.atNanos();
            writeNumber(arrival.slot());
            writeShared(arrival.operation().f());
            writeValue(arrival.operation().key());
            writeValue(arrival.operation().argument());
            writeNumber(arrival.retries().size());
            for (Retry retry : arrival.retries()) {
                writeNumber(retry.afterNanos());
                writeNumber(retry.nodesOn());
            }
        }

        private void writeValue(@Nullable Object value) {
            switch (value) {
                case null -> writeNumber(NULL);
                case String text -> {
                    writeNumber(TEXT);
                    writeNumber(text.length());
                    // Not UTF-8, which cannot hold a lone surrogate.
                    for (int i = 0; i < text.length(); i++) {
                        writeNumber(text.charAt(i));
                    }
                }
                case Long number -> {
                    writeNumber(NUMBER);
                    writeNumber(number);
                }
                case List<?> list -> {
                    writeNumber(LIST);
                    writeNumber(list.size());
                    list.forEach(this::writeValue);
                }
                case Map<?, ?> map -> {
                    writeNumber(MAP);
                    writeNumber(map.size());
                    map.forEach((name, entry) -> {
                        writeValue(name);
                        writeValue(entry);
                    });
                }
                default -> {
                    writeNumber(SHARED);
                    writeShared(value);
                }
            }
        }

        private void writeShared(Object value) {
            int index = shared.indexOf(value);
            if (index < 0) {
                index = shared.size();
                shared.add(value);
            }
            writeNumber(index);
        }

        /// Writes seven bits in each byte, the lowest first. The highest bit of a byte says that another one follows.
        private void writeNumber(long number) {
            if (length + 10 > bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
            }
            long rest = number;
            for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
                bytes[length++] = (byte) (rest | 0x80);
            }
            bytes[length++] = (byte) rest;
        }
    }

    /// Decodes the arrivals of the block in their order.
    final class Reader {
        private int position;
        private long atNanos;

        boolean hasNext() {
            return position < bytes.length;
        }

        Arrival next() {
            atNanos += readNumber();
            int slot = (int) readNumber();
            String f = (String) shared.get((int) readNumber());
            Operation operation = new Operation(f, (String) readValue(), readValue());
            Retry[] retries = new Retry[(int) readNumber()];
            for (int i = 0; i < retries.length; i++) {
                retries[i] = new Retry(readNumber(), (int) readNumber());
            }
            return new Arrival(atNanos, slot, operation, List.of(retries));
        }

        private @Nullable Object readValue() {
            int type = (int) readNumber();
            return switch (type) {
                case NULL -> null;
                case TEXT -> readText();
                case NUMBER -> readNumber();
                case LIST -> readList();
                case MAP -> readMap();
                case SHARED -> shared.get((int) readNumber());
                default -> throw new IllegalStateException("a packed value has the type " + type);
            };
        }

        private String readText() {
            char[] text = new char[(int) readNumber()];
            for (int i = 0; i < text.length; i++) {
                text[i] = (char) readNumber();
            }
            return new String(text);
        }

        private List<@Nullable Object> readList() {
            List<@Nullable Object> list = new ArrayList<>();
            for (long left = readNumber(); left > 0; left--) {
                list.add(readValue());
            }
            return list;
        }

        private Map<Object, @Nullable Object> readMap() {
            Map<Object, @Nullable Object> map = new LinkedHashMap<>();
            for (long left = readNumber(); left > 0; left--) {
                map.put(Objects.requireNonNull(readValue()), readValue());
            }
            return map;
        }

        private long readNumber() {
            long number = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[position++];
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
        }
    }
}
