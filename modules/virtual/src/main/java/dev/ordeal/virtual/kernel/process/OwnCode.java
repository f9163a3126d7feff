package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import java.util.List;
import java.util.regex.Pattern;

/// The machine code in which the threads of a process may be preempted: its executable, and its libraries that are not the system's.
///
/// @param whyNone for the user; empty unless the process cannot be preempted
record OwnCode(List<MemoryMap.Region> regions, String whyNone) {
    private static final Pattern SYSTEM_LIBRARY = Pattern.compile("(/usr)?/lib(64)?/");
    private static final Pattern JVM = Pattern.compile(".*/(libjvm\\.so|java)");

    /// The executables and libraries of runtimes other than the JVM. A process that maps one is not preempted, because its machine code is
    /// the runtime's.
    private static final Pattern INTERPRETER =
            Pattern.compile(
                    ".*/(lib(coreclr|node|python|ruby|perl)[^/]*\\.so[^/]*"
                            + "|(node|nodejs|deno|bun|python|ruby|perl|php|php-fpm|beam\\.smp)[\\d.]*)");

    static OwnCode of(LinuxProcess process) {
        List<MemoryMap.Region> code =
                MemoryMap.of(process.hostPid).stream()
                        .filter(region -> region.isCode() && !region.isShared())
                        .filter(region -> region.name().startsWith("/"))
                        .toList();
        String executable = process.executable();
        String name = executable.substring(executable.lastIndexOf('/') + 1);
        if (hasFile(code, JVM)) {
            return none("a JVM is preempted in every try instead");
        }
        if (hasFile(code, INTERPRETER)) {
            return none(name + " is an interpreter");
        }
        if (!process.mayBePreempted()) {
            return none(name + " has only one thread");
        }
        if (Architecture.CURRENT != Architecture.X86_64) {
            return none("it needs an x86-64 processor");
        }
        return new OwnCode(
                code.stream()
                        .filter(region ->
                                region.path().equals(executable)
                                        || !SYSTEM_LIBRARY.matcher(region.name()).lookingAt())
                        .toList(),
                "");
    }

    private static boolean hasFile(List<MemoryMap.Region> code, Pattern path) {
        return code.stream().anyMatch(region -> path.matcher(region.name()).matches());
    }

    private static OwnCode none(String reason) {
        return new OwnCode(List.of(), reason);
    }
}
