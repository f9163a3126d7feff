package dev.ordeal.virtual.protocol;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/// Unwraps MongoDB's `OP_COMPRESSED`, for zlib and Snappy. A connection with zstd is not decoded.
final class MongoCompression {
    static final int OP_COMPRESSED = 2012;

    private static final int NOOP = 0;
    private static final int SNAPPY = 1;
    private static final int ZLIB = 2;

    /// Of a longer message only the beginning is kept.
    private static final int MAX_BYTES = 1 << 19;

    private MongoCompression() {}

    /// Returns the original message. Both are positioned after their header, which ends with the opcode.
    static ByteBuffer unwrap(ByteBuffer message) {
        int header = message.position();
        int opCode = message.getInt();
        ByteBuffer original =
                ByteBuffer.allocate(header + Math.min(MAX_BYTES, message.getInt()))
                        .order(LITTLE_ENDIAN);
        original.put(message.slice(0, header - Integer.BYTES)).putInt(opCode);
        switch (message.get()) {
            case NOOP -> original.put(Input.field(message, original.remaining()));
            case SNAPPY -> readSnappy(message, original);
            case ZLIB -> inflate(message, original);
            default -> throw new IllegalArgumentException("expected zlib or Snappy");
        }
        return original.flip().position(header);
    }

    private static void inflate(ByteBuffer from, ByteBuffer to) {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(from);
            inflater.inflate(to);
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("expected zlib", e);
        } finally {
            inflater.end();
        }
    }

    /// After the total length, the two low bits of each tag choose a literal, or a copy with an offset of one, two or four bytes.
    private static void readSnappy(ByteBuffer from, ByteBuffer to) {
        Input.varint(from);
        while (to.hasRemaining()) {
            int tag = from.get() & 0xff;
            int size = tag >> 2;
            switch (tag & 3) {
                case 0 -> {
                    int length = 1 + (size < 60 ? size : unsigned(from, size - 59));
                    to.put(Input.field(from, Math.min(length, to.remaining())));
                }
                case 1 -> copy(to, ((tag >> 5) << 8) | unsigned(from, 1), 4 + (size & 7));
                case 2 -> copy(to, unsigned(from, 2), 1 + size);
                default -> copy(to, unsigned(from, 4), 1 + size);
            }
        }
    }

    private static void copy(ByteBuffer within, int offset, int length) {
        for (int i = 0; i < length && within.hasRemaining(); i++) {
            within.put(within.get(within.position() - offset));
        }
    }

    private static int unsigned(ByteBuffer from, int bytes) {
        int value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (from.get() & 0xff) << (8 * i);
        }
        return value;
    }
}
