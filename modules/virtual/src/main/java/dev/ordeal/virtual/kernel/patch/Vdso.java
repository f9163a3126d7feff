package dev.ordeal.virtual.kernel.patch;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_SYSINFO_EHDR;
import static dev.ordeal.virtual.kernel.abi.Elf.SHT_DYNSYM;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_EXEC;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_READ;
import static dev.ordeal.virtual.kernel.abi.Mman.PROT_WRITE;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Ehdr;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Shdr;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Sym;
import dev.ordeal.virtual.kernel.host.ElfFile;
import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.Registers;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Replaces the functions that Linux puts into each program, so that it gets the time and randomness without a system call (the vDSO). Ours
/// are in `clock-MACHINE.S`, and read the `SharedClock`.
///
/// @param code where they are in the program
public record Vdso(Tracee tracee, long code) {
    /// What a program maps of the [SharedMemory].
    ///
    /// @param rights as `mmap` takes them
    record Part(int size, int rights) {}

    public static final Part CLOCK = new Part(SharedMemory.PAGE, PROT_READ | PROT_WRITE);
    public static final Part ALL = new Part(SharedMemory.SIZE, PROT_READ | PROT_WRITE | PROT_EXEC);

    private static final byte[] CODE = Launcher.resource("clock-" + Architecture.CURRENT.machine);

    // It ends with the first instructions of a process, and their data.
    private static final int SHARED = CODE.length - Long.BYTES;
    private static final int FIRST_DATA = SHARED - 4 * Long.BYTES;
    private static final int FIRST = FIRST_DATA - 64;

    /// For a program that has been loaded, and that ptrace holds; null if this Linux has no such functions.
    public static @Nullable Vdso install(Tracee tracee, Map<Integer, Long> auxv) {
        Long base = auxv.get(AT_SYSINFO_EHDR);
        if (base == null) {
            return null;
        }
        MemoryMap.Region region =
                MemoryMap.of(tracee.hostPid()).stream()
                        .filter(each -> each.from() == base)
                        .findFirst()
                        .orElseThrow();
        ByteBuffer image = tracee.memory().structure(base, (int) (region.to() - base));
        // There is nothing at the end, or the table of sections, which no program needs.
        Vdso ours = new Vdso(tracee, region.to() - CODE.length);
        tracee.write(ours.code, CODE);
        functions(image)
                .forEach((name, at) ->
                        InstructionSet.CURRENT.replace(tracee, name, base + at, ours.code));
        return ours;
    }

    /// Lets the program map the shared memory before its first instruction. Its first call is `mmap` then, and its second one `close`.
    public void divertBeginning(int fd, Part part) {
        long begins = Registers.get(tracee.hostPid(), Registers.NEXT_INSTRUCTION);
        write(FIRST_DATA, fd, part.size, part.rights, begins);
        Registers.set(tracee.hostPid(), Registers.NEXT_INSTRUCTION, code + FIRST);
    }

    /// Tells the functions where the program has the shared memory.
    public void leadTo(long shared) {
        write(SHARED, shared);
        InstructionSet.CURRENT.showCounter(tracee, shared + SharedMemory.CYCLES);
    }

    private void write(int at, long... numbers) {
        byte[] bytes = new byte[Long.BYTES * numbers.length];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(numbers);
        tracee.write(code + at, bytes);
    }

    /// The functions in an ELF image, by name.
    private static Map<String, Integer> functions(ByteBuffer image) {
        int sections = (int) image.getLong(Elf64Ehdr.E_SHOFF);
        int sectionSize = image.getShort(Elf64Ehdr.E_SHENTSIZE);
        int count = image.getShort(Elf64Ehdr.E_SHNUM);
        Map<String, Integer> functions = new HashMap<>();
        for (int i = 0; i < count; i++) {
            int section = sections + i * sectionSize;
            if (image.getInt(section + Elf64Shdr.SH_TYPE) == SHT_DYNSYM) {
                int strtab = sections + image.getInt(section + Elf64Shdr.SH_LINK) * sectionSize;
                int names = (int) image.getLong(strtab + Elf64Shdr.SH_OFFSET);
                int from = (int) image.getLong(section + Elf64Shdr.SH_OFFSET);
                int to = from + (int) image.getLong(section + Elf64Shdr.SH_SIZE);
                for (int symbol = from; symbol < to; symbol += Elf64Sym.SIZE) {
                    int value = (int) image.getLong(symbol + Elf64Sym.ST_VALUE);
                    if (value != 0) {
                        functions.put(ElfFile.text(image, names + image.getInt(symbol)), value);
                    }
                }
            }
        }
        return functions;
    }
}
