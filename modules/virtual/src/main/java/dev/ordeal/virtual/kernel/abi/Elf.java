package dev.ordeal.virtual.kernel.abi;

/// Types and flags in programs and libraries; see elf(5).
public final class Elf {
    public static final int PF_X = 1;

    public static final int PT_LOAD = 1;

    public static final int R_X86_64_RELATIVE = 8;

    public static final int SHF_EXECINSTR = 4;
    public static final int SHF_COMPRESSED = 0x800;

    public static final int SHT_SYMTAB = 2;
    public static final int SHT_RELA = 4;
    public static final int SHT_DYNSYM = 11;

    public static final int STT_FUNC = 2;

    private Elf() {}
}
