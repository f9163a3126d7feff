package dev.ordeal.virtual.kernel.abi;

/// Types and flags in programs and libraries; see elf(5).
public final class Elf {
    public static final int PF_X = 1;

    public static final int PT_LOAD = 1;

    public static final int SHF_EXECINSTR = 4;

    public static final int SHT_DYNSYM = 11;

    private Elf() {}
}
