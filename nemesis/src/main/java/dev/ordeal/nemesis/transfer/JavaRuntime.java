package dev.ordeal.nemesis.transfer;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The Java that stands for this JVM's `java` in an image or on another host.
///
/// @param installed the command of a Java that is already there; empty if this JVM's runtime must be copied there
public record JavaRuntime(Optional<Path> installed) {
    static final Path HOME = Path.of(System.getProperty("java.home"));
    static final Path PROGRAM = HOME.resolve("bin/java");

    private static final int VERSION = Runtime.version().feature();
    private static final Path ON_PATH = Path.of("java");
    private static final Pattern PRINTED_VERSION = Pattern.compile(" version \"(\\d{1,4})");

    /// The dynamic loader of glibc, for each `os.arch`. A machine that lacks it has another processor or another C library.
    private static final Map<String, String> LOADERS =
            Map.of("amd64", "/lib64/ld-linux-x86-64.so.2", "aarch64", "/lib/ld-linux-aarch64.so.1");

    /// Whether a command, a variable or a file of the launch names this JVM's `java`.
    public static boolean isNeededBy(Launch launch) {
        return LaunchFiles.listTexts(launch).anyMatch(JavaRuntime::isNamedIn);
    }

    public static boolean isNamedIn(String text) {
        return text.contains(PROGRAM.toString());
    }

    /// Chooses the first of these: an installed Java that is at least as new as this JVM, a copy of this JVM's runtime if it can run
    /// there, an older installed Java.
    ///
    /// @param helper the path of Ordeal's helper for the commands of the shell
    /// @param place the image or the host, for messages
    /// @throws ClusterException if there is none of them
    public static JavaRuntime choose(Shell shell, String helper, String place) throws IOException {
        if (readVersion(shell, PROGRAM) >= VERSION) {
            return new JavaRuntime(Optional.of(PROGRAM));
        }
        int version = readVersion(shell, ON_PATH);
        if (version < VERSION && canRunOurs(shell, helper)) {
            return new JavaRuntime(Optional.empty());
        }
        if (version == 0) {
            throw new ClusterException(
                    "%s has no java on its PATH, and cannot run the Java of this machine: install Java %s there"
                            .formatted(place, VERSION));
        }
        return new JavaRuntime(Optional.of(ON_PATH));
    }

    /// Returns the feature version of a Java, such as 25; 0 if the program does not run.
    private static int readVersion(Shell shell, Path java) throws IOException {
        // Without that option, the JVM would leave a directory in /tmp.
        Shell.Exit exit = run(shell, java.toString(), "-XX:-UsePerfData", "-version");
        Matcher version = PRINTED_VERSION.matcher(exit.errors() + exit.output());
        return exit.code() == 0 && version.find() ? Integer.parseInt(version.group(1)) : 0;
    }

    private static boolean canRunOurs(Shell shell, String helper) throws IOException {
        String loader = LOADERS.get(System.getProperty("os.arch"));
        return System.getProperty("os.name").equals("Linux")
                && loader != null
                && run(shell, helper, "exists", loader).code() == 0;
    }

    private static Shell.Exit run(Shell shell, String... command) throws IOException {
        return shell.run(new Shell.Job(List.of(command), Map.of(), Path.of("/")), Deadline.LIMIT);
    }
}
