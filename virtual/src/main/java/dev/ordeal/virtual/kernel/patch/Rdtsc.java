package dev.ordeal.virtual.kernel.patch;

import java.util.Arrays;
import java.util.Optional;

/// Where code reads the processor's counter (`rdtsc`, `rdtscp`).
///
/// @param upper the place of the instruction that uses the upper half; 0 if it is elsewhere
record Rdtsc(int at, int size, int upper) {
    /// Two bytes alone can be anything. So only where the next instructions shift the upper half, or where the code waits for all others
    /// first, as it does for this instruction.
    static Optional<Rdtsc> at(byte[] code, int at) {
        boolean isShort = starts(code, at, 0x0f, 0x31);
        if (!isShort && !starts(code, at, 0x0f, 0x01, 0xf9)) {
            return Optional.empty();
        }
        int size = isShort ? 2 : 3;
        int upper = 0;
        for (int next = at + size; upper == 0 && next < at + 20; next++) {
            upper = starts(code, next, 0x48, 0xc1, 0xe2, 0x20) ? next : 0;
        }
        return upper > 0 || (at >= 3 && starts(code, at - 3, 0x0f, 0xae, 0xe8))
                ? Optional.of(new Rdtsc(at, size, upper))
                : Optional.empty();
    }

    private static boolean starts(byte[] code, int at, int... bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (code[at + i] != (byte) bytes[i]) {
                return false;
            }
        }
        return true;
    }

    /// `xor eax, eax` in place of the reading, and `xor edx, edx` in place of the shift.
    void stop(Tracee tracee, long base) {
        byte[] lower = {0x31, (byte) 0xc0, (byte) 0x90};
        tracee.write(base + at, Arrays.copyOf(lower, size));
        if (upper > 0) {
            byte[] cleared = {0x31, (byte) 0xd2, (byte) 0x90, (byte) 0x90};
            tracee.write(base + upper, cleared);
        }
    }
}
