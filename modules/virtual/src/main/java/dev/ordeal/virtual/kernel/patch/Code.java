package dev.ordeal.virtual.kernel.patch;

import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The places in the code of a program or library that are changed in memory. Each file is searched once.
///
/// @param masks where it asks for [random numbers of the processor][Rdrand]
record Code(List<Rdtsc> readings, List<Integer> masks, List<Detours.Place> calls) {
    /// All instructions of interest begin with it.
    private static final byte ESCAPE = 0x0f;

    /// How far behind an instruction it is looked.
    private static final int AFTER = 48;

    private static final Map<String, Code> KNOWN = new HashMap<>();

    static Code of(Tracee tracee, MemoryMap.Region region) {
        return KNOWN.computeIfAbsent(
                region.content(tracee.hostPid()), each -> of(tracee.memory().bytes(region)));
    }

    static Code of(byte[] bytes) {
        Code code = new Code(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int at = 0; at < bytes.length - AFTER; at++) {
            if (bytes[at] == ESCAPE) {
                switch (bytes[at + 1]) {
                    case 0x31, 0x01 -> Rdtsc.at(bytes, at).ifPresent(code.readings::add);
                    case (byte) 0xa2 -> code.masks.addAll(Rdrand.masks(bytes, at));
                    case 0x05 -> Detours.place(bytes, at).ifPresent(code.calls::add);
                    default -> {}
                }
            }
        }
        return code;
    }
}
