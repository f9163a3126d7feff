package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.SeccompNotifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

    /// The same, but a machine is really made: only that shows what a container or a security module forbids.
    public static Optional<String> whyNotWhenTried() {
        return whyNot().or(Requirements::failure);
    }

    private static Optional<String> failure() {
        try {
            Launcher launcher =
                    Launcher.start(
                            List.of("-f", SeccompFilter.ofTable(), "--", "/bin/sh"), Map.of());
            SeccompNotifier.of(launcher).close();
            launcher.kill();
            String unused = launcher.awaitEnd();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(explained(String.valueOf(e.getMessage())));
        }
    }

    /// Adds to a failure of the launcher what a user can do about it.
    static String explained(String failure) {
        if (!failure.contains("error 1\n")
                && !failure.endsWith("error 1")
                && !failure.endsWith("error 13")) {
            return failure;
        }
        String advice = "run it as root, or allow user namespaces";
        if (isOn("/proc/sys/kernel/apparmor_restrict_unprivileged_userns")) {
            advice =
                    "run it as root, or: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0";
        } else if (Files.exists(Path.of("/.dockerenv"))) {
            advice =
                    "in a container, it needs the options --cap-add SYS_ADMIN --cap-add NET_ADMIN --security-opt seccomp=unconfined --security-opt apparmor=unconfined";
        }
        return "this machine lets no program have a file system and a network of its own (%s): %s"
                .formatted(failure, advice);
    }

    private static boolean isOn(String setting) {
        return Linux.text(setting).startsWith("1");
    }
}
