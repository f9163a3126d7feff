package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The bytes of one direction that are not decoded yet.
final class Input {
    /// Of a longer unit only the beginning is kept.
    private static final int MAX_UNIT = 1 << 20;

    private static final int MAX_LINE = 64 << 10;

    private byte[] buffer = new byte[0];
    private int start;
    private int end;

    /// How many bytes of a long unit were dropped so far.
    private int dropped;

    void append(byte[] bytes) {
        if (end + bytes.length > buffer.length) {
            end = available();
            buffer = Arrays.copyOfRange(buffer, start, start + 2 * end + bytes.length);
            start = 0;
        }
        System.arraycopy(bytes, 0, buffer, end, bytes.length);
        end += bytes.length;
    }

    int available() {
        return end - start;
    }

    ByteBuffer peek() {
        return ByteBuffer.wrap(buffer, start, available()).slice();
    }

    /// Consumes a unit; null if it is not complete yet.
    @Nullable ByteBuffer take(int length) {
        Protocol.require(length > 0, "a length");
        if (available() < length - dropped) {
            int excess = Math.max(0, available() - MAX_UNIT);
            dropped += excess;
            end -= excess;
            return null;
        }
        ByteBuffer unit = peek().limit(Math.min(length, MAX_UNIT));
        start += length - dropped;
        dropped = 0;
        return unit;
    }

    /// Consumes a line and returns it without its end; null if it is not complete yet.
    @Nullable String line() {
        int length = lineLength();
        start += length;
        return length == 0
                ? null
                : new String(buffer, start - length, length, UTF_8).stripTrailing();
    }

    /// The next line with its end, which stays unconsumed.
    @Nullable String peekLine() {
        int length = lineLength();
        return length == 0 ? null : new String(buffer, start, length, UTF_8);
    }

    private int lineLength() {
        for (int at = start; at < end; at++) {
            Protocol.require(at - start < MAX_LINE, "the end of a line");
            if (buffer[at] == '\n') {
                return at + 1 - start;
            }
        }
        return 0;
    }

    /// Reads a field, or what was kept of it.
    static ByteBuffer field(ByteBuffer unit, int length) {
        ByteBuffer field = unit.slice(unit.position(), Math.min(length, unit.remaining()));
        unit.position(unit.position() + field.remaining());
        return field;
    }

    /// Reads a string up to a zero byte, or to the end of the unit.
    static String string(ByteBuffer unit) {
        int first = unit.position();
        int length = 0;
        while (unit.hasRemaining() && unit.get() != 0) {
            length++;
        }
        return new String(bytes(unit.slice(first, length)), UTF_8);
    }

    static long varint(ByteBuffer from) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = from.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    static byte[] bytes(ByteBuffer field) {
        byte[] bytes = new byte[field.remaining()];
        field.get(bytes);
        return bytes;
    }
}
