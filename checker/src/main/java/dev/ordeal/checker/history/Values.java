package dev.ordeal.checker.history;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Maps values to small numbers: equal values have equal numbers, from 0 in the order of their first appearance.
///
/// Every value is encoded once in one byte array, so ten million different values take about 30 bytes each and no objects.
/// [#ABSENT] is always number 0, and [#NONE] means no value. While values are added, only one thread may use it; afterwards any
/// number may read.
public final class Values {
    /// The number of the value *absent* (`null`).
    public static final int ABSENT = 0;

    /// Replaces a number if there is no value.
    public static final int NONE = -1;

    /// Of a number in a text.
    private static final int MAX_DIGITS = 18;

    private static final int MAX_BYTES = Integer.MAX_VALUE - 16;
    private static final int REMEMBERED = 1 << 10;
    private static final int MAX_REMEMBERED = 1 << 9;
    private static final int MAX_RECENT = 1 << 10;

    /// All arrays begin small, because clearing large ones takes longer than judging a short history.
    private static final int FIRST_CAPACITY = 16;

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte TAG_ABSENT = 0;
    private static final byte TAG_LONG = 1;
    private static final byte TAG_TEXT = 2;
    private static final byte TAG_LIST = 3;
    private static final byte TAG_MAP = 4;
    private static final byte TAG_DOUBLE = 5;
    private static final byte TAG_FALSE = 6;
    private static final byte TAG_TRUE = 7;

    /// A number that is not a `long`, as text in [canonical form][Numbers#exact].
    private static final byte TAG_NUMBER = 8;

    private byte[] bytes = new byte[8 * FIRST_CAPACITY];
    private int[] offsets = new int[FIRST_CAPACITY + 1];
    private int size;

    /// A cache of texts and short lists of texts among the first numbers, which judges need again and again. Objects from several
    /// threads are equal and immutable.
    private @Nullable Object[] remembered = new @Nullable Object[FIRST_CAPACITY];

    /// The last texts, each at its hash, with their numbers. Names, keys and elements of growing lists are added repeatedly.
    private @Nullable String[] recent = new String[FIRST_CAPACITY];

    private int[] recentNumbers = new int[FIRST_CAPACITY];

    /// A hash table with open addressing: the upper half has the hash, the lower half the number plus one; 0 is free.
    private long[] table = new long[2 * FIRST_CAPACITY];

    public Values() {
        ofTag(TAG_ABSENT);
    }

    /// The number of different values, including *absent*.
    public int size() {
        return size;
    }

    /// The number of any value: null, Boolean, numbers of every size, text, lists and maps of these. Numbers are compared
    /// mathematically: 1 and 1.0 are one value, 1 and "1" are two.
    public int of(@Nullable Object value) {
        return switch (value) {
            case null -> ABSENT;
            case Long number -> ofLong(number);
            case Integer number -> ofLong(number);
            case String text -> ofText(text);
            case Boolean bool -> ofTag(bool ? TAG_TRUE : TAG_FALSE);
            case Number number -> ofNumber(number);
            case List<?> list -> ofList(list);
            case Map<?, ?> map -> ofMap(map);
            default -> ofText(value.toString());
        };
    }

    public int ofLong(long value) {
        return encoded(TAG_LONG, value);
    }

    private int encoded(byte tag, long value) {
        int at = reserve(tag, 9);
        LONGS.set(bytes, at + 1, value);
        return keep(9);
    }

    private int ofNumber(Number value) {
        return switch (Numbers.exact(value)) {
            case Long whole -> ofLong(whole);
            case BigDecimal exact -> ofBytes(TAG_NUMBER, exact.toString());
            // NaN or infinite: a value that equals only itself.
            default -> encoded(TAG_DOUBLE, Double.doubleToLongBits(value.doubleValue()));
        };
    }

    private int ofBytes(byte tag, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        int at = reserve(tag, utf8.length + 1);
        System.arraycopy(utf8, 0, bytes, at + 1, utf8.length);
        return keep(utf8.length + 1);
    }

    private int ofTag(byte tag) {
        reserve(tag, 1);
        return keep(1);
    }

    public int ofText(String text) {
        // Texts that count up ("17", "18") have similar hashes; multiplication spreads them.
        int place =
                (text.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(recent.length - 1);
        if (!text.equals(recent[place])) {
            if (recent[place] != null && recent.length < MAX_RECENT) {
                recent = new String[2 * recent.length];
                recentNumbers = new int[recent.length];
                return ofText(text);
            }
            recentNumbers[place] = ofBytes(TAG_TEXT, text);
            recent[place] = text;
        }
        return recentNumbers[place];
    }

    /// Like [#ofText(String)], without creating a string for ASCII text.
    int ofText(char[] text, int from, int length) {
        int at = reserve(TAG_TEXT, length + 1);
        for (int i = 0; i < length; i++) {
            char c = text[from + i];
            if (c >= 128) {
                return ofText(new String(text, from, length));
            }
            bytes[at + 1 + i] = (byte) c;
        }
        return keep(length + 1);
    }

    private int ofList(List<?> list) {
        int[] numbers = new int[list.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = of(list.get(i));
        }
        return ofList(numbers, numbers.length);
    }

    /// The number of the list of the values with these numbers.
    public int ofList(int[] elements, int count) {
        return ofNumbers(TAG_LIST, elements, count);
    }

    private int ofNumbers(byte tag, int[] numbers, int count) {
        int length = 1 + 4 * count;
        int at = reserve(tag, length);
        for (int i = 0; i < count; i++) {
            INTS.set(bytes, at + 1 + 4 * i, numbers[i]);
        }
        return keep(length);
    }

    private int ofMap(Map<?, ?> map) {
        int[] numbers = new int[2 * map.size()];
        int i = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            numbers[i++] = of(entry.getKey());
            numbers[i++] = of(entry.getValue());
        }
        return ofMap(numbers);
    }

    /// The number of the map of the values with these numbers: a key, its value, the next key, … Of equal keys the last one counts.
    int ofMap(int[] entries) {
        long[] places = new long[entries.length / 2];
        for (int i = 0; i < places.length; i++) {
            places[i] = ((long) entries[2 * i] << 32) | (2L * i);
        }
        Arrays.sort(places);
        int[] numbers = new int[entries.length];
        int count = 0;
        for (long each : places) {
            int place = (int) each;
            if (count > 0 && numbers[count - 2] == entries[place]) {
                count -= 2;
            }
            numbers[count++] = entries[place];
            numbers[count++] = entries[place + 1];
        }
        return ofNumbers(TAG_MAP, numbers, count);
    }

    /// The value with this number; its lists and maps are immutable.
    public @Nullable Object get(int number) {
        return value(number, null);
    }

    /// The same with a replacement for null, also in lists, but not in maps.
    public Object get(int number, Object absent) {
        return Objects.requireNonNull(value(number, absent));
    }

    private @Nullable Object value(int number, @Nullable Object absent) {
        Object known = number < remembered.length ? remembered[number] : null;
        return known != null ? known : decoded(number, absent);
    }

    private @Nullable Object decoded(int number, @Nullable Object absent) {
        int at = offsets[number];
        return switch (bytes[at]) {
            case TAG_ABSENT -> absent;
            case TAG_LONG -> (Long) (long) LONGS.get(bytes, at + 1);
            case TAG_TEXT -> {
                String text = text(number);
                if (number < remembered.length) {
                    remembered[number] = text;
                }
                yield text;
            }
            case TAG_FALSE -> false;
            case TAG_TRUE -> true;
            case TAG_DOUBLE -> (Double) Double.longBitsToDouble((long) LONGS.get(bytes, at + 1));
            case TAG_NUMBER -> new BigDecimal(text(number));
            case TAG_LIST -> list(number, absent);
            case TAG_MAP -> map(number);
            default -> throw new IllegalStateException("value " + number + " has tag " + bytes[at]);
        };
    }

    private Map<@Nullable Object, @Nullable Object> map(int number) {
        int size = listSize(number) / 2;
        Map<@Nullable Object, @Nullable Object> map = LinkedHashMap.newLinkedHashMap(size);
        for (int place = 0; place < 2 * size; place += 2) {
            map.put(get(element(number, place)), get(element(number, place + 1)));
        }
        return Collections.unmodifiableMap(map);
    }

    private List<@Nullable Object> list(int number, @Nullable Object absent) {
        @Nullable Object[] elements = new @Nullable Object[listSize(number)];
        boolean texts = true;
        boolean nulls = false;
        for (int place = 0; place < elements.length; place++) {
            int element = element(number, place);
            elements[place] = value(element, absent);
            texts &= element != ABSENT && elements[place] instanceof String;
            nulls |= elements[place] == null;
        }
        List<@Nullable Object> list =
                nulls ? Collections.unmodifiableList(Arrays.asList(elements)) : List.of(elements);
        if (texts && number < remembered.length && elements.length <= MAX_REMEMBERED) {
            remembered[number] = list;
        }
        return list;
    }

    private String text(int number) {
        int from = offsets[number] + 1;
        return new String(bytes, from, offsets[number + 1] - from, StandardCharsets.UTF_8);
    }

    /// The number of a value, or [#NONE] if it has none; adds nothing.
    public int find(@Nullable Object value) {
        // Few values are looked up in this way, so a scan is fast enough.
        return IntStream.range(0, size)
                .filter(number -> Objects.equals(get(number), value))
                .findFirst()
                .orElse(NONE);
    }

    public boolean isList(int number) {
        return number >= 0 && bytes[offsets[number]] == TAG_LIST;
    }

    public boolean isBoolean(int number) {
        return number >= 0
                && (bytes[offsets[number]] == TAG_TRUE || bytes[offsets[number]] == TAG_FALSE);
    }

    public boolean isMap(int number) {
        return number >= 0 && bytes[offsets[number]] == TAG_MAP;
    }

    boolean isText(int number) {
        return number >= 0 && bytes[offsets[number]] == TAG_TEXT;
    }

    /// Whether it is a text that looks like a number, as a program would write it: `-20` and `5.00`, but not `05`.
    boolean isNumberText(int number) {
        if (!isText(number)) {
            return false;
        }
        int end = offsets[number + 1];
        int first = offsets[number] + 1;
        first += first < end && bytes[first] == '-' ? 1 : 0;
        int point = digits(first, end);
        boolean whole = point > first && (bytes[first] != '0' || point == first + 1);
        boolean fraction =
                point < end
                        && bytes[point] == '.'
                        && point + 1 < end
                        && digits(point + 1, end) == end;
        return whole && end - first <= MAX_DIGITS && (point == end || fraction);
    }

    /// The end of the digits that begin here.
    private int digits(int from, int end) {
        int at = from;
        while (at < end && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at;
    }

    /// The length of a text.
    int bytes(int text) {
        return offsets[text + 1] - offsets[text] - 1;
    }

    boolean isFalse(int number) {
        return number >= 0 && bytes[offsets[number]] == TAG_FALSE;
    }

    public boolean isLong(int number) {
        return number >= 0 && bytes[offsets[number]] == TAG_LONG;
    }

    /// The integer with this number; valid only if [#isLong].
    public long asLong(int number) {
        return (long) LONGS.get(bytes, offsets[number] + 1);
    }

    public int listSize(int list) {
        return (offsets[list + 1] - offsets[list] - 1) / 4;
    }

    /// The number of an element of a list; of a map, its keys and values are in turns.
    public int element(int list, int position) {
        return (int) INTS.get(bytes, offsets[list] + 1 + 4 * position);
    }

    /// Makes room for a value after the last one, writes its tag, and returns its offset.
    private int reserve(byte tag, int length) {
        int at = offsets[size];
        long needed = (long) at + length;
        if (needed > MAX_BYTES) {
            throw new IllegalStateException(
                    "the values of this history take more than 2 GiB: check it in parts");
        }
        if (needed > bytes.length) {
            long roomy = Math.max(needed, at + (at >> 1) + 64L);
            bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_BYTES, roomy));
        }
        bytes[at] = tag;
        return at;
    }

    /// Looks up the value that was just encoded after the last one, and keeps it only if it is new.
    private int keep(int length) {
        int at = offsets[size];
        int hash = hash(at, length);
        int mask = table.length - 1;
        int slot = hash & mask;
        for (long entry = table[slot]; entry != 0; entry = table[slot]) {
            int candidate = (int) entry - 1;
            if ((int) (entry >>> 32) == hash) {
                int from = offsets[candidate];
                int to = offsets[candidate + 1];
                if (Arrays.equals(bytes, from, to, bytes, at, at + length)) {
                    return candidate;
                }
            }
            slot = (slot + 1) & mask;
        }
        int number = size++;
        table[slot] = ((long) hash << 32) | (number + 1);
        if (size + 1 >= offsets.length) {
            offsets = Arrays.copyOf(offsets, offsets.length + (offsets.length >> 1));
        }
        offsets[size] = at + length;
        if (size * 2L > table.length) {
            grow();
        }
        return number;
    }

    private void grow() {
        if (remembered.length < REMEMBERED) {
            remembered = new @Nullable Object[2 * remembered.length];
        }
        long[] old = table;
        table = new long[old.length * 2];
        int mask = table.length - 1;
        for (long entry : old) {
            if (entry != 0) {
                int slot = (int) (entry >>> 32) & mask;
                while (table[slot] != 0) {
                    slot = (slot + 1) & mask;
                }
                table[slot] = entry;
            }
        }
    }

    private int hash(int at, int length) {
        long hash = length;
        int i = 0;
        for (; i + 8 <= length; i += 8) {
            hash = mix(hash ^ (long) LONGS.get(bytes, at + i));
        }
        long rest = 0;
        for (; i < length; i++) {
            rest = (rest << 8) | (bytes[at + i] & 0xff);
        }
        hash = mix(hash ^ rest);
        return (int) (hash ^ (hash >>> 32));
    }

    private static long mix(long value) {
        long mixed = value * 0x9E3779B97F4A7C15L;
        mixed ^= mixed >>> 29;
        mixed *= 0xBF58476D1CE4E5B9L;
        return mixed ^ (mixed >>> 32);
    }
}
