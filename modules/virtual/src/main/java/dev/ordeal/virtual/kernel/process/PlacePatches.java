package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.places.FilePlaces;
import dev.ordeal.virtual.kernel.places.Place;
import dev.ordeal.virtual.world.Breakpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The places in the memory of a process for which triggers wait. Each is patched with a jump to itself, at which a thread spins until
/// the supervisor looks. Unlike a trap, that raises no signal, so no thread has to be traced, and system calls cost no more than usual.
/// A patch stays until a thread reaches it.
final class PlacePatches {
    /// `jmp .`
    private static final short SPIN = (short) 0xfeeb;

    private static final Pattern SYSTEM_LIBRARY = Pattern.compile("(/usr)?/lib(64)?/");

    /// The files of JVMs and interpreters. Their machine code is not the program's own.
    private static final Pattern RUNTIME =
            Pattern.compile(
                    ".*/(lib(jvm|coreclr|node|python|ruby|perl)[^/]*\\.so[^/]*"
                            + "|(java|node|nodejs|deno|bun|python|ruby|perl|php|php-fpm|beam\\.smp)[\\d.]*)");

    record Patch(long address, Place place, FilePlaces file) {}

    private final Map<Long, Patch> patches = new HashMap<>();

    /// How many of the run's breakpoints at places have been looked at.
    private int breakpointsSeen;

    /// Returns those of a child that has got a copy of this memory.
    PlacePatches copy() {
        PlacePatches copy = new PlacePatches();
        copy.patches.putAll(patches);
        return copy;
    }

    boolean isEmpty() {
        return patches.isEmpty();
    }

    @Nullable Patch find(long address) {
        return patches.get(address);
    }

    /// If breakpoints were armed since the last time, patches their places before a thread sees its answer.
    void addArmedAfterAnswer(LinuxThread thread) {
        LinuxProcess process = thread.process;
        List<Breakpoint> all = process.program.events().everArmedAtPlaces();
        if (breakpointsSeen == all.size()
                || !process.mayBePreempted()
                || thread.hasTaskAfterAnswer()) {
            return;
        }
        List<Breakpoint> armed =
                all.stream().skip(breakpointsSeen).filter(Breakpoint::isArmed).toList();
        breakpointsSeen = all.size();
        List<MemoryMap.Region> code = armed.isEmpty() ? List.of() : listOwnCode(process);
        if (!code.isEmpty()) {
            thread.holdAfterAnswer(() -> code.forEach(region -> addAll(thread, region, armed)));
        }
    }

    private static List<MemoryMap.Region> listOwnCode(LinuxProcess process) {
        List<MemoryMap.Region> code =
                MemoryMap.of(process.hostPid).stream()
                        .filter(region -> region.isCode() && !region.isShared())
                        .filter(region -> region.name().startsWith("/"))
                        .toList();
        if (Architecture.CURRENT != Architecture.X86_64
                || code.stream().anyMatch(region -> RUNTIME.matcher(region.name()).matches())) {
            return List.of();
        }
        String executable = process.executable();
        return code.stream()
                .filter(region ->
                        region.path().equals(executable)
                                || !SYSTEM_LIBRARY.matcher(region.name()).lookingAt())
                .toList();
    }

    private void addAll(LinuxThread stopped, MemoryMap.Region region, List<Breakpoint> armed) {
        FilePlaces file = FilePlaces.of(stopped.process.hostPid, region);
        for (Breakpoint breakpoint : armed) {
            for (Place place : file.findNamed(breakpoint.kind)) {
                long address = region.from() + place.offset() - region.offset();
                if (region.overlaps(address, address + 1)
                        && breakpoint.awaits(stopped.process.program.eventAt(place))) {
                    add(stopped, new Patch(address, place, file));
                }
            }
        }
    }

    void add(LinuxThread stopped, Patch patch) {
        if (replace(stopped, patch.address, patch.place.firstBytes(), SPIN)) {
            patches.put(patch.address, patch);
        }
    }

    void remove(LinuxThread stopped, Patch patch) {
        patches.remove(patch.address);
        var _ = replace(stopped, patch.address, SPIN, patch.place.firstBytes());
    }

    /// Replaces two bytes of code. Returns false if others are there, because something else has changed or unmapped that code.
    private static boolean replace(LinuxThread stopped, long address, short expected, short code) {
        try {
            if (stopped.memory().structure(address, Short.BYTES).getShort() != expected) {
                return false;
            }
        } catch (Memory.BadAddress e) {
            return false;
        }
        Ptrace.poke(stopped.hostTid, address, new byte[] {(byte) code, (byte) (code >> 8)});
        return true;
    }
}
