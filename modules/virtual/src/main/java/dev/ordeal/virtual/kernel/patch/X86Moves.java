package dev.ordeal.virtual.kernel.patch;

/// Decodes the few instructions that compilers schedule between `rdtsc` and the shift of its upper half: `mov`, `lea` and `xor` with
/// registers or memory, and arithmetic with a small constant.
final class X86Moves {
    private static final int REX_R = 4;
    private static final int REX_B = 1;
    private static final int REGISTER_MODE = 3;

    private X86Moves() {}

    /// Whether a range of code has only such instructions, and `rax` is 0 after them if it was before.
    static boolean keepRaxZero(byte[] code, int from, int to) {
        int at = from;
        while (at >= 0 && at < to) {
            at = next(code, at);
        }
        return at == to;
    }

    /// Where the next instruction begins; negative if this one is unknown, or may change `rax`.
    private static int next(byte[] code, int at) {
        int rex = (code[at] & 0xf0) == 0x40 ? code[at] : 0;
        int opcodeAt = rex == 0 ? at : at + 1;
        int modrm = code[opcodeAt + 1] & 0xff;
        boolean regIsRax = (modrm >> 3 & 7) == 0 && (rex & REX_R) == 0;
        boolean rmIsRax = modrm >> 6 == REGISTER_MODE && (modrm & 7) == 0 && (rex & REX_B) == 0;
        int end = opcodeAt + 1 + operandBytes(modrm, code[opcodeAt + 2]);
        return switch (code[opcodeAt] & 0xff) {
            case 0x89, 0x31 -> !rmIsRax || regIsRax ? end : -1; // mov and xor, to r/m
            case 0x8b, 0x8d -> !regIsRax || rmIsRax ? end : -1; // mov and lea, to reg
            case 0x83 -> rmIsRax ? -1 : end + 1;
            case 0x80 -> modrm >> 6 == REGISTER_MODE ? -1 : end + 1; // It could be `ah`.
            default -> -1;
        };
    }

    /// The length of the ModR/M byte with its SIB byte and its displacement.
    private static int operandBytes(int modrm, byte sib) {
        int mode = modrm >> 6;
        boolean hasSib = mode != REGISTER_MODE && (modrm & 7) == 4;
        int base = hasSib ? sib & 7 : modrm & 7;
        int displacement =
                switch (mode) {
                    case 0 -> base == 5 ? 4 : 0;
                    case 1 -> 1;
                    case 2 -> 4;
                    default -> 0;
                };
        return 1 + (hasSib ? 1 : 0) + displacement;
    }
}
