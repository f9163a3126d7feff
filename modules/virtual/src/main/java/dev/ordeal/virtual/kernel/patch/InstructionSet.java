package dev.ordeal.virtual.kernel.patch;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;

/// What the supervisor knows of a processor's machine code.
public sealed interface InstructionSet permits X86, Arm64 {
    InstructionSet CURRENT = Architecture.CURRENT == Architecture.ARM64 ? new Arm64() : new X86();

    /// Keeps a program that has not begun from learning of the processor's random numbers.
    void hideFeatures(Tracee tracee);

    /// Tells a program that has not begun where the simulated cycle counter is. Without it, the counter reads 0.
    void showCounter(Tracee tracee, long address);

    /// Replaces the processor's counter in a mapped file, and makes its random numbers unavailable.
    void patch(Tracee tracee, MemoryMap.Region code);

    /// Replaces a function of the vDSO, if it tells of the real machine.
    ///
    /// @param ours where the program has our functions
    void replace(Tracee tracee, String function, long address, long ours);

    /// Whether there is an instruction by which loops tell the processor that they wait.
    boolean hasPause(byte[] code);

    /// Whether an instruction works the same when ptrace steps over it.
    boolean canStep(Memory memory, long address);
}
