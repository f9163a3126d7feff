package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_RANDOM;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/// What is changed in the memory of a program before its first instruction, so that nothing reaches it but by system calls: the random
/// bytes that it starts with, and the processor's counter. [Vdso] does the same for the time.
final class Preparation {

    private static final Scratch CODE = new Scratch(512);

    private Preparation() {}

    /// Prepares a program that has been loaded, and has not begun.
    static void prepare(LinuxProcess process, Map<Integer, Long> auxv, SplittableRandom random) {
        process.scanned.clear();
        Long randomBytes = auxv.get(AT_RANDOM);
        if (randomBytes != null) {
            byte[] bytes = new byte[16];
            random.nextBytes(bytes);
            write(process, randomBytes, bytes);
        }
        stopCounters(process);
    }

    /// What the kernel tells a new program, by the numbers of `getauxval`.
    static Map<Integer, Long> auxv(LinuxProcess process) {
        int file = Linux.open("/proc/" + process.hostPid + "/auxv", O_RDONLY);
        ByteBuffer all = ByteBuffer.wrap(Linux.read(file, -1, 1024)).order(ByteOrder.LITTLE_ENDIAN);
        Linux.close(file);
        Map<Integer, Long> auxv = new HashMap<>();
        while (all.remaining() >= 16) {
            auxv.put((int) all.getLong(), all.getLong());
        }
        return auxv;
    }

    /// Writes anywhere, also over code.
    static void write(LinuxProcess process, long at, byte... bytes) {
        CODE.put(bytes, 0, bytes.length);
        long written =
                Linux.call(
                        SystemCall.PWRITE64, process.memoryFile(), CODE.address, bytes.length, at);
        if (written != bytes.length) {
            throw new IllegalStateException(
                    "cannot prepare "
                            + process
                            + ": a write to /proc/PID/mem returned "
                            + Errno.ofRaw(written));
        }
    }

    static void jump(LinuxProcess process, long from, long to) {
        write(
                process,
                from,
                ByteBuffer.allocate(5)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put((byte) 0xe9)
                        .putInt((int) (to - from - 5))
                        .array());
    }

    /// Makes the counter stand at 0 in all code that is not yet known. Runtimes seed generators with it, and choose what to compile.
    static void stopCounters(LinuxProcess process) {
        for (MemoryMap.Region region : MemoryMap.of(process.hostPid)) {
            if (region.isCode()
                    && !region.isShared()
                    && region.name().startsWith("/")
                    && process.scanned.add(region.from())) {
                Code code = Code.of(process, region);
                code.readings().forEach(each -> each.stop(process, region.from()));
                code.masks().forEach(at -> write(process, region.from() + at, (byte) 0));
            }
        }
    }
}
