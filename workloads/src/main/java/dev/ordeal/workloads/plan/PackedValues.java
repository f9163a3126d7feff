package dev.ordeal.workloads.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An immutable sequence of numbers and values, encoded as bytes. Long plans and histories are kept in this form, which takes a
/// fraction of the memory of objects. The encoding never leaves the memory, so it may change at any time.
public final class PackedValues {
    // The types of values.
    private static final int NULL = 0;
    private static final int TEXT = 1;
    private static final int NUMBER = 2;
    private static final int LIST = 3;
    private static final int MAP = 4;
    private static final int OBJECT = 5;

    private final byte[] bytes;

    /// The values that stay objects. The bytes have their indexes.
    private final List<Object> objects;

    private PackedValues(byte[] bytes, List<Object> objects) {
        this.bytes = bytes;
        this.objects = List.copyOf(objects);
    }

    public Reader reader() {
        return new Reader();
    }

    /// Encodes a sequence. A [Reader] must call the matching methods in the same order.
    public static final class Writer {
        private final List<Object> objects = new ArrayList<>();
        private final Map<Object, Integer> indexes = new HashMap<>();
        private byte[] bytes = new byte[8_192];
        private int length;

        /// Writes a number as LEB128: seven bits in each byte, the lowest first. Small numbers that are not negative are shortest.
        public void writeNumber(long number) {
            if (length + 10 > bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
            }
            long rest = number;
            for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
                bytes[length++] = (byte) (rest | 0x80);
            }
            bytes[length++] = (byte) rest;
        }

        /// Encodes null, a text, a `Long`, or a list or map of values. Anything else [stays an object][#writeObject].
        public void writeValue(@Nullable Object value) {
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
                    writeNumber(OBJECT);
                    writeObject(value);
                }
            }
        }

        /// Keeps an object as it is, and equal ones only once. That is also the shortest form for a text that is repeated often.
        public void writeObject(Object value) {
            writeNumber(
                    indexes.computeIfAbsent(
                            value,
                            first -> {
                                objects.add(first);
                                return objects.size() - 1;
                            }));
        }

        public PackedValues finish() {
            return new PackedValues(Arrays.copyOf(bytes, length), objects);
        }
    }

    /// Decodes the sequence from its beginning.
    public final class Reader {
        private int position;

        public boolean hasNext() {
            return position < bytes.length;
        }

        public long readNumber() {
            long number = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[position++];
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
        }

        public Object readObject() {
            return objects.get((int) readNumber());
        }

        public @Nullable Object readValue() {
            int type = (int) readNumber();
            return switch (type) {
                case NULL -> null;
                case TEXT -> readText();
                case NUMBER -> readNumber();
                case LIST -> readList();
                case MAP -> readMap();
                case OBJECT -> readObject();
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

        private Map<@Nullable Object, @Nullable Object> readMap() {
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            for (long left = readNumber(); left > 0; left--) {
                map.put(readValue(), readValue());
            }
            return map;
        }
    }
}
