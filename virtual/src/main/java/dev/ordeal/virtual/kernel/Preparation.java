package dev.ordeal.virtual.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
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

    /// Where code reads the processor's counter: its place, and that of the instruction that uses the upper half; 0 if it is elsewhere.
    private record Reading(int at, int size, int upper) {}

    /// @param masks where code asks for [random numbers of the processor][ProcessorChance]
    private record Places(List<Reading> readings, List<Integer> masks) {}

    private static final Map<String, Places> PLACES = new HashMap<>();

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
        int place = size - CLOCK.length;
        for (int at = place; at < size; at++) {
            if (image.get(at) != 0) {
                return; // There is no room, so the program makes system calls, which is slower.
            }
        }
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
                Places places =
                        PLACES.computeIfAbsent(
                                region.content(process.id),
                                each -> places(process.memory.bytes(region)));
                places.readings.forEach(each -> stop(process, region.from(), each));
                places.masks.forEach(at -> write(process, region.from() + at, (byte) 0));
            }
        }
    }

    private static Places places(byte[] code) {
        return new Places(readings(code), ProcessorChance.masks(code));
    }

    /// Two bytes alone can be anything. So only where the next instructions shift the upper half, or where the code waits for all others
    /// first, as it does for this instruction.
    private static List<Reading> readings(byte[] code) {
        List<Reading> readings = new java.util.ArrayList<>();
        for (int at = 3; at < code.length - 24; at++) {
            if (code[at] != 0x0f) {
                continue;
            }
            int size = code[at + 1] == 0x31 ? 2 : starts(code, at, 0x0f, 0x01, 0xf9) ? 3 : 0;
            if (size == 0) {
                continue;
            }
            int upper = 0;
            for (int next = at + size; upper == 0 && next < at + 20; next++) {
                upper = starts(code, next, 0x48, 0xc1, 0xe2, 0x20) ? next : 0;
            }
            if (upper > 0 || starts(code, at - 3, 0x0f, 0xae, 0xe8)) {
                readings.add(new Reading(at, size, upper));
            }
        }
        return readings;
    }

    private static boolean starts(byte[] code, int at, int... bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (code[at + i] != (byte) bytes[i]) {
                return false;
            }
        }
        return true;
    }

    /// `xor eax, eax` in place of the reading, and `xor edx, edx` in place of the shift.
    private static void stop(LinuxProcess process, long base, Reading reading) {
        byte[] lower = {0x31, (byte) 0xc0, (byte) 0x90};
        write(process, base + reading.at, java.util.Arrays.copyOf(lower, reading.size));
        if (reading.upper > 0) {
            write(
                    process,
                    base + reading.upper,
                    (byte) 0x31,
                    (byte) 0xd2,
                    (byte) 0x90,
                    (byte) 0x90);
        }
    }
}
