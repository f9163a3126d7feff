package dev.ordeal.virtual.kernel;

import java.util.Locale;
import java.util.Optional;

/// What a machine must have so that programs can run on simulated ones. It needs no root, no container and no compiler.
public final class Requirements {
    private static final int OLDEST_JAVA = 22;

    /// Linux 5.19 keeps signals from a call until it is answered.
    private static final int OLDEST_LINUX = 5 * 1000 + 19;

    private Requirements() {}

    /// Why no program can run so here, and what to do; empty if it can.
    public static Optional<String> whyNot() {
        String system = System.getProperty("os.name") + " on " + System.getProperty("os.arch");
        if (!system.equals("Linux on amd64")) {
            return Optional.of(
                    "programs run in virtual time on Linux with a processor of the type x86-64, and this is "
                            + system);
        }
        if (Runtime.version().feature() < OLDEST_JAVA) {
            return Optional.of(
                    "the tool needs a JDK 25 or 24 for virtual time, and runs on "
                            + Runtime.version().feature()
                            + ": install a JDK 25, or set ORDEAL_JAVA_HOME to where it is");
        }
        String version = System.getProperty("os.version").toLowerCase(Locale.ROOT);
        String[] parts = version.split("\\D", 3);
        if (parts.length > 1
                && Integer.parseInt(parts[0]) * 1000 + Integer.parseInt(parts[1]) < OLDEST_LINUX) {
            return Optional.of("virtual time needs Linux 5.19 or newer, and this is " + version);
        }
        return Optional.empty();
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

    /// The same as [#whyNot], but a program is really run: only that shows what a container or a security module forbids.
    public static Optional<String> whyNotWhenTried() {
        return whyNot().or(Trial::failure);
    }
}
