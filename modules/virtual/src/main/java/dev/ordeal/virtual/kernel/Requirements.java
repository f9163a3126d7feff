package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Auxv.AT_PAGESZ;

import dev.ordeal.virtual.kernel.host.SharedMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/// What a machine must have so that programs can run on simulated ones. It needs no root, no container and no compiler.
public final class Requirements {
    /// Linux 5.19 keeps signals from a call until it is answered.
    private static final int OLDEST_LINUX = 5 * 1000 + 19;

    private Requirements() {}

    /// Why no program can be simulated here, and what to do; empty if it can. The first call runs a small program, because only
    /// that shows what a container or a security module forbids.
    public static Optional<String> whyNot() {
        return Tried.WHY_NOT;
    }

    private static final class Tried {
        static final Optional<String> WHY_NOT = whyNotOnThisKernel().or(Trial::failure);
    }

    /// The part of [#whyNot] that starts no process: the architecture, the version of Linux and the size of its pages.
    public static Optional<String> whyNotOnThisKernel() {
        String system = System.getProperty("os.name") + " on " + System.getProperty("os.arch");
        if (!system.matches("Linux on (amd64|aarch64)")) {
            return Optional.of(
                    "the simulation needs Linux on x86-64 or arm64, and this is " + system);
        }
        String version = System.getProperty("os.version").toLowerCase(Locale.ROOT);
        String[] parts = version.split("\\D", 3);
        if (parts.length > 1
                && Integer.parseInt(parts[0]) * 1000 + Integer.parseInt(parts[1]) < OLDEST_LINUX) {
            return Optional.of("the simulation needs Linux 5.19 or newer, and this is " + version);
        }
        return whyNotWithPagesOf(pageBytes());
    }

    static Optional<String> whyNotWithPagesOf(long bytes) {
        return bytes == SharedMemory.PAGE
                ? Optional.empty()
                : Optional.of(
                        "the simulation is tested only with pages of 4 KiB, and this kernel has %s KiB: use a kernel or a virtual machine with pages of 4 KiB"
                                .formatted(bytes >> 10));
    }

    private static long pageBytes() {
        try {
            ByteBuffer auxv =
                    ByteBuffer.wrap(Files.readAllBytes(Path.of("/proc/self/auxv")))
                            .order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0; at < auxv.limit(); at += 2 * Long.BYTES) {
                if (auxv.getLong(at) == AT_PAGESZ) {
                    return auxv.getLong(at + Long.BYTES);
                }
            }
        } catch (IOException e) {
            // The trial says what is wrong with /proc.
        }
        return SharedMemory.PAGE;
    }

    /// Whether this JVM may make the trial without a warning about native access. That of a user's tests mostly may not.
    public static boolean mayTry() {
        try {
            return (boolean)
                    Module.class
                            .getMethod("isNativeAccessEnabled")
                            .invoke(Requirements.class.getModule());
        } catch (ReflectiveOperationException beforeJava22) {
            return false;
        }
    }
}
