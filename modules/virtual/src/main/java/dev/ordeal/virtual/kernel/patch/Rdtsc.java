package dev.ordeal.virtual.kernel.patch;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Where code reads the processor's cycle counter (`rdtsc`, `rdtscp`), and what it does there instead.
///
/// The instruction is too short for a jump, but compilers go on to shift the upper half. So the reading becomes `xor eax, eax`, and the
/// shift a load of the whole simulated counter from `gs:[rax]`. Linux programs leave that segment unused.
///
/// @param upper the place of the instruction that uses the upper half, mostly `shl rdx, 32`; 0 if there is none
/// @param load what replaces the code there
record Rdtsc(int at, int size, int upper, Load load) {
    enum Load {
        /// `xor edx, edx`, where `rax` may have changed since the reading.
        ZERO("31d29090"),

        /// The operands of `mov REGISTER, rdx` become `REGISTER, rax`. That instruction has no room for a load.
        ZERO_IN_COPY(""),

        /// `mov rdx, gs:[rax]`
        COUNTER("65488b10"),

        /// `inc dword ptr gs:[rax]; mov rax, gs:[rax]`, also in place of the instruction that joins the halves. A loop that only reads
        /// the counter sees it grow.
        NEXT_INTO_RAX("65ff0065488b00"),

        NEXT_INTO_RDX("65ff0065488b10");

        private final String code;

        Load(String code) {
            this.code = code;
        }
    }

    /// `xor eax, eax; nop`
    private static final byte[] CLEAR_RAX = {0x31, (byte) 0xc0, (byte) 0x90};

    /// The last bytes of `xor` of a register with itself, whose first byte is the last of `rdtsc`.
    private static final Set<String> OF_XOR = Set.of("c0", "c9", "d2", "db", "ed", "f6", "ff");

    /// The ModR/M bytes of a move between registers, without its target.
    private static final int FROM_RAX = 0xc0;

    private static final int FROM_RDX = 0xd0;

    private static final Pattern JOIN_INTO_RAX = Pattern.compile("480[19]d0");
    private static final Pattern JOIN_INTO_RDX = Pattern.compile("480[19]c2");

    /// Two bytes alone can be anything. So only where the next instructions shift the upper half, or where the code waits for all others
    /// first, as it does for this instruction.
    static Optional<Rdtsc> at(byte[] code, int at) {
        boolean isShort = starts(code, at, 0x0f, 0x31);
        if (!isShort && !starts(code, at, 0x0f, 0x01, 0xf9)) {
            return Optional.empty();
        }
        int size = isShort ? 2 : 3;
        if (isShort && OF_XOR.contains(HexFormat.of().toHexDigits(code[at + size]))) {
            return Optional.empty();
        }
        for (int shift = at + size; shift < at + 20; shift++) {
            if (starts(code, shift, 0x48, 0xc1, 0xe2, 0x20)) {
                return Optional.of(new Rdtsc(at, size, shift, load(code, at + size, shift)));
            }
        }
        for (int copy = at + size; copy < at + 12; copy++) {
            if (isShiftedCopy(code, copy) && X86Moves.keepRaxZero(code, at + size, copy)) {
                return Optional.of(new Rdtsc(at, size, copy, Load.ZERO_IN_COPY));
            }
        }
        return at >= 3 && starts(code, at - 3, 0x0f, 0xae, 0xe8)
                ? Optional.of(new Rdtsc(at, size, 0, Load.ZERO))
                : Optional.empty();
    }

    /// Whether `mov REGISTER, rdx` is here, and `shl REGISTER, 32` follows.
    private static boolean isShiftedCopy(byte[] code, int copy) {
        int rex = code[copy] & 0xff;
        int register = code[copy + 2] & 7;
        return (rex == 0x48 || rex == 0x49)
                && starts(code, copy + 1, 0x89, FROM_RDX | register)
                && IntStream.range(copy + 3, copy + 32)
                        .anyMatch(shift -> starts(code, shift, rex, 0xc1, 0xe0 | register, 0x20));
    }

    private static Load load(byte[] code, int afterReading, int shift) {
        if (!X86Moves.keepRaxZero(code, afterReading, shift)) {
            return Load.ZERO;
        }
        String next = HexFormat.of().formatHex(code, shift + 4, shift + 7);
        if (JOIN_INTO_RAX.matcher(next).matches()) {
            return Load.NEXT_INTO_RAX;
        }
        return JOIN_INTO_RDX.matcher(next).matches() ? Load.NEXT_INTO_RDX : Load.COUNTER;
    }

    private static boolean starts(byte[] code, int at, int... bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (code[at + i] != (byte) bytes[i]) {
                return false;
            }
        }
        return true;
    }

    /// @param hasCounter whether the program's `gs` leads to the simulated counter; otherwise it reads 0
    void replace(Tracee tracee, long base, boolean hasCounter) {
        tracee.write(base + at, Arrays.copyOf(CLEAR_RAX, size));
        if (load == Load.ZERO_IN_COPY) {
            long operands = base + upper + 2;
            tracee.write(operands, (byte) (FROM_RAX | (tracee.memory().bytes(operands, 1)[0] & 7)));
        } else if (upper > 0) {
            tracee.write(
                    base + upper, HexFormat.of().parseHex((hasCounter ? load : Load.ZERO).code));
        }
    }
}
