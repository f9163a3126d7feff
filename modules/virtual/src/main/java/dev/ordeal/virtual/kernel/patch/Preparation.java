package dev.ordeal.virtual.kernel.patch;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_RANDOM;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;

import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// What is changed in the memory of a program before its first instruction, so that nothing reaches it but by system calls: the random
/// bytes that it starts with, and the processor's counter. [Vdso] does the same for the time.
public final class Preparation {

    private Preparation() {}

    /// Replaces the random bytes of a program that has been loaded, and has not begun.
    public static void seed(Tracee tracee, Map<Integer, Long> auxv, SplittableRandom random) {

        InstructionSet.CURRENT.hideFeatures(tracee);
        Long randomBytes = auxv.get(AT_RANDOM);
        if (randomBytes != null) {
            byte[] bytes = new byte[16];
            random.nextBytes(bytes);
            tracee.write(randomBytes, bytes);
        }
    }

    /// What the kernel tells a new program, by the numbers of `getauxval`.
    public static Map<Integer, Long> auxv(Tracee tracee) {
        int file = Linux.open("/proc/" + tracee.hostPid() + "/auxv", O_RDONLY);
        ByteBuffer all = ByteBuffer.wrap(Linux.read(file, -1, 1024)).order(ByteOrder.LITTLE_ENDIAN);
        Linux.close(file);
        Map<Integer, Long> auxv = new HashMap<>();
        while (all.remaining() >= 16) {
            auxv.put((int) all.getLong(), all.getLong());
        }
        return auxv;
    }

    /// Replaces the cycle counter in all code that is not yet known. Runtimes seed generators with it, and choose what to compile.
    ///
    /// @param scanned the beginnings of the regions that are known; the others are added
    public static void replaceCounters(Tracee tracee, Set<Long> scanned) {
        for (MemoryMap.Region region : MemoryMap.of(tracee.hostPid())) {
            if (region.isCode()
                    && !region.isShared()
                    && region.name().startsWith("/")
                    && scanned.add(region.from())) {
                InstructionSet.CURRENT.patch(tracee, region);
            }
        }
    }
}
