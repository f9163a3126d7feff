package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.places.FilePlaces;
import dev.ordeal.virtual.kernel.places.Place;
import dev.ordeal.virtual.world.Breakpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The places in the memory of a process for which triggers wait. Each is patched with a jump to itself, at which a thread spins until
/// the supervisor looks. Unlike a trap, that raises no signal, so no thread has to be traced, and system calls cost no more than usual.
/// A patch stays until a thread reaches it.
final class PlacePatches {
    /// `jmp .`
    private static final short SPIN = (short) 0xfeeb;

    record Patch(long address, Place place, FilePlaces file) {}

    private final Map<Long, Patch> patches = new HashMap<>();

    /// How many of the run's breakpoints at places have been looked at.
    private int breakpointsSeen;

    /// A process with one thread is looked at only once, to tell why it has no places.
    private boolean hasLooked;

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
        Program program = process.program;
        List<Breakpoint> all = program.events().everArmedAtPlaces();
        if (breakpointsSeen == all.size()
                || !program.isWatched
                || process.isLauncher
                || (hasLooked && !process.mayBePreempted())
                || thread.hasTaskAfterAnswer()) {
            return;
        }
        hasLooked = true;
        List<Breakpoint> armed =
                all.stream().skip(breakpointsSeen).filter(Breakpoint::isArmed).toList();
        if (process.mayBePreempted()) {
            breakpointsSeen = all.size();
        }
        if (armed.isEmpty()) {
            return;
        }
        OwnCode code = OwnCode.of(process);
        if (code.whyNone().isEmpty()) {
            thread.holdAfterAnswer(
                    () -> code.regions().forEach(region -> addAll(thread, region, armed)));
        } else {
            program.events().noteNoPlaces(program.nanos(), program.name, code.whyNone());
        }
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
