package dev.ordeal.virtual.kernel.patch;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_HWCAP;
import static dev.ordeal.virtual.kernel.abi.Auxv.AT_HWCAP2;
import static dev.ordeal.virtual.kernel.abi.Auxv.AT_NULL;

import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// The machine code of arm64.
final class Arm64 implements InstructionSet {
    /// Their offsets in `clock-aarch64.S`.
    private static final Map<String, Integer> FUNCTIONS =
            Map.of(
                    "__kernel_clock_gettime",
                    0,
                    "__kernel_gettimeofday",
                    4,
                    "__kernel_clock_getres",
                    8,
                    "__kernel_getrandom",
                    12);

    /// With it, programs would read the features from the processor.
    private static final long HWCAP_CPUID = 1 << 11;

    private static final long HWCAP2_RNG = 1 << 16;

    // `mrs x0, …`; the lowest five bits name the register.
    private static final int CNTFRQ_EL0 = 0xd53be000;
    private static final int CNTVCT_EL0 = 0xd53be040;
    private static final int CNTVCTSS_EL0 = 0xd53be0c0;
    private static final int RNDR = 0xd53b2400;
    private static final int RNDRRS = 0xd53b2420;
    private static final int REGISTER = 0x1f;

    private static final int MOV_ZERO = 0xd2800000;

    /// It also sets the flag by which `rndr` says that it has no number.
    private static final int ANDS_ZERO = 0xea1f03e0;

    private static final int BRANCH = 0x14000000;
    private static final int BTI_C = 0xd503245f;
    private static final int PACIASP = 0xd503233f;
    private static final int YIELD = 0xd503203f;
    private static final int WFE = 0xd503205f;
    private static final int ISB = 0xd5033fdf;

    /// For each part of a file, the new instructions by their offsets.
    private final Map<String, Map<Integer, Integer>> patches = new HashMap<>();

    @Override
    public void hideFeatures(Tracee tracee) {
        Memory memory = tracee.memory();
        for (long at = tracee.auxvAddress(); memory.i64(at) != AT_NULL; at += 2 * Long.BYTES) {
            long type = memory.i64(at);
            if (type == AT_HWCAP || type == AT_HWCAP2) {
                long hidden = type == AT_HWCAP ? HWCAP_CPUID : HWCAP2_RNG;
                memory.putLongs(at + Long.BYTES, memory.i64(at + Long.BYTES) & ~hidden);
            }
        }
    }

    /// The one instruction that reads the counter has no room for a load, so it reads 0.
    @Override
    public void showCounter(Tracee tracee, long address) {}

    @Override
    public void patch(Tracee tracee, MemoryMap.Region code) {
        patches.computeIfAbsent(code.content(tracee.hostPid()), content -> scan(tracee, code))
                .forEach((at, instruction) -> write(tracee, code.from() + at, instruction));
    }

    /// Only sections of instructions are changed: constants lie in the same segment. The counter's frequency is 0, too, so that programs
    /// that would take it for their clock ask the kernel instead.
    private static Map<Integer, Integer> scan(Tracee tracee, MemoryMap.Region region) {
        Map<Integer, Integer> found = new TreeMap<>();
        for (TextSection section : TextSection.of(tracee.hostPid(), region)) {
            ByteBuffer code =
                    tracee.memory().structure(region.from() + section.from(), section.size());
            for (int at = 0; at + Integer.BYTES <= code.limit(); at += Integer.BYTES) {
                int instruction = code.getInt(at);
                int register = instruction & REGISTER;
                switch (instruction & ~REGISTER) {
                    case CNTFRQ_EL0, CNTVCT_EL0, CNTVCTSS_EL0 ->
                            found.put(section.from() + at, MOV_ZERO | register);
                    case RNDR, RNDRRS -> found.put(section.from() + at, ANDS_ZERO | register);
                    default -> {}
                }
            }
        }
        return found;
    }

    @Override
    public void replace(Tracee tracee, String function, long address, long ours) {
        Integer offset = FUNCTIONS.get(function);
        if (offset == null) {
            return;
        }
        long from = address;
        int first = tracee.memory().i32(address);
        if (first == BTI_C || first == PACIASP) {
            write(tracee, address, BTI_C); // It must stay a target for indirect calls.
            from += Integer.BYTES;
        }
        write(tracee, from, BRANCH | (int) (ours + offset - from) / Integer.BYTES);
    }

    private static void write(Tracee tracee, long address, int instruction) {
        tracee.write(
                address,
                ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(instruction)
                        .array());
    }

    @Override
    public boolean hasPause(byte[] code) {
        for (ByteBuffer words = ByteBuffer.wrap(code).order(ByteOrder.LITTLE_ENDIAN);
                words.hasRemaining(); ) {
            int instruction = words.getInt();
            if (instruction == YIELD || instruction == WFE || instruction == ISB) {
                return true;
            }
        }
        return false;
    }

    /// A store-exclusive fails whenever it is stepped, so its retries would look like waiting.
    @Override
    public boolean canStep(Memory memory, long address) {
        int instruction = memory.i32(address);
        boolean isSvc = (instruction & 0xffe0001f) == 0xd4000001;
        boolean isStoreExclusive = (instruction & 0x3fc00000) == 0x08000000;
        return !isSvc && !isStoreExclusive;
    }
}
