package dev.ordeal.virtual.kernel.patch;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_ENTRY;
import static dev.ordeal.virtual.kernel.abi.Auxv.AT_PHDR;
import static dev.ordeal.virtual.kernel.abi.Auxv.AT_PHNUM;
import static dev.ordeal.virtual.kernel.abi.Elf.PF_X;
import static dev.ordeal.virtual.kernel.abi.Elf.PT_LOAD;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.Structs.Elf64Phdr;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Leads the system calls of a program in Go through its `Batch`. Go reads each connection until nothing is left and polls before each
/// wait, and it makes all those calls at two places. The instructions before them become a jump into the unused rest of the code's last
/// page. A program in which these places are not found runs as it is, and only takes longer.
public final class Detours {
    /// Code around a system call that is known.
    ///
    /// @param moved the last instructions before the call, which work at any address, and have room for a jump
    private record Known(String before, String moved, String after) {
        byte[] code() {
            return HexFormat.of().parseHex(before + moved + "0f05" + after);
        }
    }

    private static final List<Known> KNOWN =
            List.of(
                    // All calls of the package `syscall` since Go 1.19, and polls since 1.20.
                    new Known("4989f24889fa", "4889ce4889df", "483d01f0ffff"),
                    // Those of the package before.
                    new Known("", "488b442408", "483d01f0ffff"),
                    // Polls before.
                    new Known("49c7c000000000", "b819010000", ""));

    private static final int PAGE = 4096;
    private static final int DETOUR_BYTES = 32;

    /// @param call where the instruction of the call is, from the beginning of the code
    record Place(int call, int movedBytes) {}

    private final Tracee tracee;
    private final long code;
    private final long unused;
    private final List<Place> places;

    private Detours(Tracee tracee, long code, long unused, List<Place> places) {
        this.tracee = tracee;
        this.code = code;
        this.unused = unused;
        this.places = places;
    }

    /// For a program that has been loaded, and that ptrace holds; null if it gets none.
    public static @Nullable Detours of(Tracee tracee, Map<Integer, Long> auxv) {
        if (Architecture.CURRENT != Architecture.X86_64) {
            return null;
        }
        long entry = auxv.getOrDefault(AT_ENTRY, 0L);
        for (MemoryMap.Region region : MemoryMap.of(tracee.hostPid())) {
            if (region.isCode() && region.overlaps(entry, entry + 1)) {
                List<Place> places = Code.of(tracee, region).calls();
                int room = places.isEmpty() ? 0 : room(tracee.memory(), auxv);
                return places.isEmpty() || room < places.size() * DETOUR_BYTES
                        ? null
                        : new Detours(tracee, region.from(), region.to() - room, places);
            }
        }
        return null;
    }

    /// Empty unless the code around a system call is known.
    static Optional<Place> place(byte[] code, int call) {
        for (Known each : KNOWN) {
            byte[] known = each.code();
            int from = call - (each.before + each.moved).length() / 2;
            if (from >= 0
                    && Arrays.equals(code, from, from + known.length, known, 0, known.length)) {
                return Optional.of(new Place(call, each.moved.length() / 2));
            }
        }
        return Optional.empty();
    }

    /// How many bytes follow the code in its last page; 0 if there is code in several parts.
    private static int room(Memory memory, Map<Integer, Long> auxv) {
        int count = auxv.getOrDefault(AT_PHNUM, 0L).intValue();
        ByteBuffer headers =
                memory.structure(auxv.getOrDefault(AT_PHDR, 0L), count * Elf64Phdr.SIZE);
        List<Long> ends = new ArrayList<>();
        for (int at = 0; at < headers.limit(); at += Elf64Phdr.SIZE) {
            if (headers.getInt(at) == PT_LOAD
                    && (headers.getInt(at + Elf64Phdr.P_FLAGS) & PF_X) != 0) {
                ends.add(
                        headers.getLong(at + Elf64Phdr.P_VADDR)
                                + headers.getLong(at + Elf64Phdr.P_MEMSZ));
            }
        }
        return ends.size() == 1 ? Math.floorMod(-ends.getFirst(), PAGE) : 0;
    }

    /// Changes the places.
    ///
    /// @param shared where the program has the shared memory
    public void leadTo(long shared) {
        long at = unused;
        for (Place each : places) {
            long call = code + each.call;
            long moved = call - each.movedBytes;
            byte[] bytes = new byte[DETOUR_BYTES];
            ByteBuffer detour = filling(bytes);
            detour.put(tracee.memory().bytes(moved, each.movedBytes));
            detour.put(HexFormat.of().parseHex("488d0d")); // lea rcx, [rip + …]
            detour.putInt((int) (call - (at + detour.position() + Integer.BYTES)));
            detour.put(HexFormat.of().parseHex("49bb"))
                    .putLong(shared + SharedMemory.BATCH_ENTRY); // mov r11, …
            detour.put(HexFormat.of().parseHex("41ffe3")); // jmp r11
            tracee.write(at, bytes);
            X86.jump(tracee, moved, at);
            at += DETOUR_BYTES;
        }
    }

    private static ByteBuffer filling(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
