package dev.ordeal.virtual.kernel.places;

import java.nio.ByteBuffer;

/// Reads the numbers of variable length that DWARF and Go's tables use.
final class Leb128 {
    private Leb128() {}

    static long readUnsigned(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    static long readSigned(ByteBuffer in) {
        int from = in.position();
        long value = readUnsigned(in);
        int unusedBits = Math.max(0, Long.SIZE - 7 * (in.position() - from));
        return value << unusedBits >> unusedBits;
    }
}
