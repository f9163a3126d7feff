package dev.ordeal.virtual.kernel.patch;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// Finds where code asks whether the processor makes random numbers (`rdrand`, `rdseed`). No seed decides those, and the instructions are
/// too short to be replaced by a call. Code that hears "no" asks the kernel instead, as `std::random_device` of C++ does.
final class Rdrand {
    /// A bit in an answer of `cpuid`.
    private record Feature(int question, int mask) {}

    private static final List<Feature> FEATURES =
            List.of(new Feature(1, 1 << 30), new Feature(7, 1 << 18));

    private static final byte SET_EAX = (byte) 0xb8;

    /// How far the question may be before `cpuid`, and the look at the answer after it.
    private static final int NEAR = 20;

    private Rdrand() {}

    /// The places of the bytes that must become 0. Two bytes alone can be anything, so all three steps must be there: the question,
    /// `cpuid`, and the look at this one bit.
    static List<Integer> masks(byte[] code, int cpuid) {
        ByteBuffer words = ByteBuffer.wrap(code).order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> places = new ArrayList<>();
        for (Feature each : FEATURES) {
            int mask = asks(words, cpuid, each) ? mask(words, cpuid, each) : -1;
            if (mask >= 0) {
                places.add(mask + Integer.numberOfTrailingZeros(each.mask) / Byte.SIZE);
            }
        }
        return places;
    }

    private static boolean asks(ByteBuffer code, int cpuid, Feature feature) {
        for (int at = Math.max(0, cpuid - NEAR); at + Integer.BYTES < cpuid; at++) {
            if (code.get(at) == SET_EAX && code.getInt(at + 1) == feature.question) {
                return true;
            }
        }
        return false;
    }

    /// Where the mask stands; negative if nothing looks at the bit.
    private static int mask(ByteBuffer code, int cpuid, Feature feature) {
        for (int at = cpuid + 3; at < cpuid + NEAR; at++) {
            if (code.getInt(at) == feature.mask && masksRegister(code, at)) {
                return at;
            }
        }
        return -1;
    }

    /// Whether a number belongs to `and` or `test` with a register; `eax` has shorter forms.
    private static boolean masksRegister(ByteBuffer code, int number) {
        int first = code.get(number - 2) & 0xff;
        int last = code.get(number - 1) & 0xff;
        return (first == 0x81 && (last & 0xf8) == 0xe0)
                || (first == 0xf7 && (last & 0xf8) == 0xc0)
                || last == 0x25
                || last == 0xa9;
    }
}
