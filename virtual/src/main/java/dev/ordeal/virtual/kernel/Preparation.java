package dev.ordeal.virtual.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/// What is changed in the memory of a program before its first instruction, so that nothing reaches it but by system calls: the functions
/// of the kernel that tell the time without one, the random bytes that it starts with, and the processor's counter.
final class Preparation {
    private static final long RANDOM_BYTES = 25;
    private static final long KERNEL_FUNCTIONS = 33;

    private static final byte[] CLOCK = Launcher.resource("clock-x86_64");
    private static final int CLOCK_DATA = 192;
    private static final int GET_TIME = 0;
    private static final int GET_TIME_OF_DAY = 80;
    private static final int TIME = 144;

    /// `return -ENOSYS;`, so that the program makes the system call.
    private static final byte[] NOT_THERE = {
        0x48, (byte) 0xc7, (byte) 0xc0, (byte) 0xda, -1, -1, -1, (byte) 0xc3
    };

    private static final Scratch CODE = new Scratch(512);
    private static final Scratch TIMES = new Scratch(40);

    private Preparation() {}

    /// Prepares a program that has been loaded, and has not begun.
    static void of(LinuxProcess process, SplittableRandom random) {
        Map<Long, Long> facts = facts(process);
        process.clock = 0;
        process.scanned.clear();
        Long functions = facts.get(KERNEL_FUNCTIONS);
        if (functions != null) {
            replaceFunctions(process, functions);
        }
        Long chance = facts.get(RANDOM_BYTES);
        if (chance != null) {
            byte[] bytes = new byte[16];
            random.nextBytes(bytes);
            write(process, chance, bytes);
        }
        stopCounters(process);
    }

    /// What the kernel tells a new program, by the numbers of `getauxval`.
    static Map<Long, Long> facts(LinuxProcess process) {
        int file = Linux.open("/proc/" + process.id + "/auxv", 0);
        ByteBuffer all = ByteBuffer.wrap(Linux.read(file, -1, 1024)).order(ByteOrder.LITTLE_ENDIAN);
        Linux.close(file);
        Map<Long, Long> facts = new HashMap<>();
        while (all.remaining() >= 16) {
            facts.put(all.getLong(), all.getLong());
        }
        return facts;
    }

    /// Writes anywhere, also over code.
    static void write(LinuxProcess process, long at, byte... bytes) {
        CODE.put(bytes, 0, bytes.length);
        long written =
                Linux.call(
                        SystemCall.PWRITE64, process.memoryFile(), CODE.address, bytes.length, at);
        if (written != bytes.length) {
            throw new IllegalStateException("cannot prepare " + process + ": error " + -written);
        }
    }

    // The time without a system call

    private static void replaceFunctions(LinuxProcess process, long base) {
        MemoryMap.Region region =
                MemoryMap.of(process.id).stream()
                        .filter(each -> each.from() == base)
                        .findFirst()
                        .orElseThrow();
        int size = (int) (region.to() - region.from());
        ByteBuffer image = process.memory.structure(base, size);
        // There is nothing at the end, or the table of sections, which no program needs.
        int place = size - CLOCK.length;
        write(process, base + place, CLOCK);
        long counter = top(process) - 8;
        write(process, base + place + CLOCK_DATA + 40, bytes(counter));
        process.clock = base + place + CLOCK_DATA;
        functions(image)
                .forEach((name, at) -> {
                    switch (name) {
                        case "__vdso_clock_gettime" ->
                                jump(process, base + at, base + place + GET_TIME);
                        case "__vdso_gettimeofday" ->
                                jump(process, base + at, base + place + GET_TIME_OF_DAY);
                        case "__vdso_time" -> jump(process, base + at, base + place + TIME);
                        case "__vdso_getrandom" -> write(process, base + at, NOT_THERE);
                        case "__vdso_getcpu" -> call(process, base + at, SystemCall.GETCPU);
                        case "__vdso_clock_getres" ->
                                call(process, base + at, SystemCall.CLOCK_GETRES);
                        default -> {}
                    }
                });
    }

    /// The last word of the stack is never used.
    private static long top(LinuxProcess process) {
        return MemoryMap.of(process.id).stream()
                .filter(each -> each.name().equals("[stack]"))
                .findFirst()
                .orElseThrow()
                .to();
    }

    private static byte[] bytes(long value) {
        return ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array();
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

    /// `mov eax, NUMBER; syscall; ret`
    private static void call(LinuxProcess process, long at, int number) {
        write(
                process,
                at,
                (byte) 0xb8,
                (byte) number,
                (byte) (number >> 8),
                (byte) 0,
                (byte) 0,
                (byte) 0x0f,
                (byte) 0x05,
                (byte) 0xc3);
    }

    /// The functions in an ELF image, by name.
    private static Map<String, Integer> functions(ByteBuffer image) {
        int sections = (int) image.getLong(40);
        int sectionSize = image.getShort(58);
        int count = image.getShort(60);
        Map<String, Integer> functions = new HashMap<>();
        for (int i = 0; i < count; i++) {
            int section = sections + i * sectionSize;
            if (image.getInt(section + 4) == 11) { // the symbols of a shared object
                int names =
                        (int)
                                image.getLong(
                                        sections + image.getInt(section + 40) * sectionSize + 24);
                int from = (int) image.getLong(section + 24);
                int to = from + (int) image.getLong(section + 32);
                for (int symbol = from; symbol < to; symbol += 24) {
                    int value = (int) image.getLong(symbol + 8);
                    if (value != 0) {
                        functions.put(text(image, names + image.getInt(symbol)), value);
                    }
                }
            }
        }
        return functions;
    }

    private static String text(ByteBuffer image, int from) {
        int to = from;
        while (image.get(to) != 0) {
            to++;
        }
        byte[] name = new byte[to - from];
        image.get(from, name);
        return new String(name, StandardCharsets.US_ASCII);
    }

    /// Writes the time for a program that is about to go on.
    static void tellTime(LinuxProcess process, long wall, long monotonic) {
        TIMES.putLong(0, wall / 1_000_000_000L);
        TIMES.putLong(8, wall % 1_000_000_000L);
        TIMES.putLong(16, monotonic / 1_000_000_000L);
        TIMES.putLong(24, monotonic % 1_000_000_000L);
        TIMES.putLong(32, wall % 1_000_000_000L / 1_000);
        long unused =
                Linux.call(
                        SystemCall.PWRITE64,
                        process.memoryFile(),
                        TIMES.address,
                        40,
                        process.clock);
    }

    // The processor's counter

    /// Makes the counter stand at 0 in all code that is not yet known. Runtimes seed generators with it, and choose what to compile.
    static void stopCounters(LinuxProcess process) {
        for (MemoryMap.Region region : MemoryMap.of(process.id)) {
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
