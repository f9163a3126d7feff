package dev.ordeal.virtual.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Replaces the functions that Linux puts into each program, so that it gets the time and chance without a system call (the vDSO). Ours
/// are in `clock.S`, and read the [SharedClock].
///
/// @param code where they are in the program
record KernelFunctions(LinuxProcess process, long code) {
    /// What a program maps of the [SharedMemory].
    ///
    /// @param rights as `mmap` takes them
    record Part(int size, int rights) {}

    static final Part CLOCK = new Part(SharedMemory.PAGE, 3 /* read, write */);
    static final Part ALL = new Part(SharedMemory.SIZE, 7 /* and carry out */);

    private static final long WHERE = 33; // AT_SYSINFO_EHDR

    private static final byte[] CODE = Launcher.resource("clock-x86_64");
    private static final int GET_TIME = 0;
    private static final int GET_TIME_OF_DAY = 80;
    private static final int TIME = 144;
    private static final int FIRST = 240;
    private static final int FIRST_DATA = 304;
    private static final int SHARED = 336;

    /// `return -ENOSYS;`, so that the program makes the system call.
    private static final byte[] NOT_THERE = {
        0x48, (byte) 0xc7, (byte) 0xc0, (byte) 0xda, -1, -1, -1, (byte) 0xc3
    };

    /// For a program that has been loaded, and that the [Tracer] holds; null if this Linux has no such functions.
    static @Nullable KernelFunctions replaced(LinuxProcess process, Map<Long, Long> facts) {
        Long base = facts.get(WHERE);
        if (base == null) {
            return null;
        }
        MemoryMap.Region region =
                MemoryMap.of(process.id).stream()
                        .filter(each -> each.from() == base)
                        .findFirst()
                        .orElseThrow();
        ByteBuffer image = process.memory.structure(base, (int) (region.to() - base));
        // There is nothing at the end, or the table of sections, which no program needs.
        KernelFunctions ours = new KernelFunctions(process, region.to() - CODE.length);
        Preparation.write(process, ours.code, CODE);
        functions(image).forEach((name, at) -> ours.replace(name, base + at));
        return ours;
    }

    private void replace(String name, long at) {
        switch (name) {
            case "__vdso_clock_gettime" -> Preparation.jump(process, at, code + GET_TIME);
            case "__vdso_gettimeofday" -> Preparation.jump(process, at, code + GET_TIME_OF_DAY);
            case "__vdso_time" -> Preparation.jump(process, at, code + TIME);
            case "__vdso_getrandom" -> Preparation.write(process, at, NOT_THERE);
            case "__vdso_getcpu" -> call(process, at, SystemCall.GETCPU);
            case "__vdso_clock_getres" -> call(process, at, SystemCall.CLOCK_GETRES);
            default -> {}
        }
    }

    /// Lets the program map the shared memory before its first instruction. Its first call is `mmap` then, and its second one `close`.
    void divertBeginning(int descriptor, Part part) {
        long begins = Registers.get(process.id, Registers.NEXT_INSTRUCTION);
        write(FIRST_DATA, descriptor, part.size, part.rights, begins);
        Registers.set(process.id, Registers.NEXT_INSTRUCTION, code + FIRST);
    }

    /// @param shared where the program has the shared memory
    void leadTo(long shared) {
        write(SHARED, shared);
    }

    private void write(int at, long... numbers) {
        byte[] bytes = new byte[Long.BYTES * numbers.length];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(numbers);
        Preparation.write(process, code + at, bytes);
    }

    /// `mov eax, NUMBER; syscall; ret`
    private static void call(LinuxProcess process, long at, int number) {
        Preparation.write(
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
}
