package dev.ordeal.virtual.kernel.abi;

/// Types of entries in the auxiliary vector; see getauxval(3).
public final class Auxv {
    public static final int AT_NULL = 0;
    public static final int AT_PHDR = 3;
    public static final int AT_PHNUM = 5;
    public static final int AT_PAGESZ = 6;
    public static final int AT_ENTRY = 9;
    public static final int AT_HWCAP = 16;
    public static final int AT_RANDOM = 25;
    public static final int AT_HWCAP2 = 26;
    public static final int AT_SYSINFO_EHDR = 33;

    private Auxv() {}
}
