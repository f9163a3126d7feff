package dev.ordeal.virtual.kernel.abi;

/// The processors on which programs run in virtual time.
public enum Architecture {
    X86_64("x86_64"),
    ARM64("aarch64");

    public static final Architecture CURRENT =
            System.getProperty("os.arch").equals("aarch64") ? ARM64 : X86_64;

    /// As `uname -m` says it.
    public final String machine;

    Architecture(String machine) {
        this.machine = machine;
    }

    /// The number that holds here.
    public static int pick(int x86, int arm64) {
        return CURRENT == ARM64 ? arm64 : x86;
    }
}
