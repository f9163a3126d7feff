package dev.ordeal.virtual.agent;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;

/// The command line of a JVM with the agent, in which simulations run. The JVM that asks for it needs no options, and can be a newer one.
public final class ChildJvm {
    /// The version of the JDK whose internals the agent knows.
    public static final int VERSION = 25;

    private ChildJvm() {}

    /// The command that starts `main` with the agent. What follows it are the program's arguments.
    ///
    /// @param options of the JVM, such as `-Xmx1g` and `-Dname=value`; they come last, and so prevail
    /// @throws IllegalStateException if this machine has no JDK that simulates; the message says what to do
    public static List<String> command(List<String> options, List<Path> classPath, String main) {
        Path ours = location(ChildJvm.class);
        List<String> command = new ArrayList<>();
        command.add(java().toString());
        command.add("-Xbootclasspath/a:" + joined(List.of(ours, location(ClassReader.class))));
        command.add("-javaagent:" + (Files.isDirectory(ours) ? jarFor(ours) : ours));
        command.add("-XX:+UnlockExperimentalVMOptions");
        // Otherwise the order of hash maps would depend on what else runs in the JVM.
        command.add("-XX:hashCode=2");
        command.add("-Djdk.trackAllThreads=false");
        // The garbage collector would decide when finalizers run, and they keep ended nodes.
        command.add("--finalization=disabled");
        // The JDK keeps these connections for the whole JVM, so that a node would get those of
        // others.
        command.add("-Dhttp.keepAlive=false");
        // Each node loads its classes anew, so most code runs for seconds only: the second compiler
        // would take half of the processor time, and give less back.
        command.add("-XX:TieredStopAtLevel=1");
        // Servers wait in endless loops. As long as such a loop is interpreted, each wait costs
        // more.
        command.add("-XX:Tier3BackEdgeThreshold=2000");
        try {
            command.add("-Dordeal.virtual.classes=" + RewrittenClasses.fileFor(ours));
        } catch (IOException e) {
            // Nothing can be kept there, so each JVM changes all classes.
        }
        // A warning would come in the first run of a JVM only.
        command.add("--enable-native-access=ALL-UNNAMED");
        // Nothing may open a window or a browser.
        command.add("-Djava.awt.headless=true");
        if (hasLargePages()) {
            // After each system call of another program, the processor looks up this JVM's pages.
            command.add("-XX:+UseTransparentHugePages");
        }
        if (options.stream().noneMatch(option -> option.matches("-XX:\\+Use\\w*GC"))) {
            command.add("-XX:+UseSerialGC");
        }
        command.addAll(options);
        command.add("-cp");
        command.add(joined(classPath));
        command.add(main);
        return command;
    }

    /// Whether Linux gives them to programs that ask. The JVM warns of the option where it does not.
    private static boolean hasLargePages() {
        try {
            Path setting = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
            return Files.exists(setting) && !Files.readString(setting).contains("[never]");
        } catch (IOException e) {
            return false;
        }
    }

    /// The class path of this JVM, and what this thread has loaded beside it. In tests it can be a jar that only names the others, which
    /// Surefire also gives as a property.
    public static List<Path> classPath() {
        String usual = System.getProperty("java.class.path");
        String given = System.getProperty("surefire.test.class.path", usual);
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        URL[] loaded = loader instanceof URLClassLoader jars ? jars.getURLs() : new URL[0];
        return Stream.concat(
                        Stream.of(given.split(File.pathSeparator, -1))
                                .filter(each -> !each.isEmpty())
                                .map(Path::of),
                        Stream.of(loaded).map(jar -> Path.of(URI.create(jar.toString()))))
                .toList();
    }

    static String joined(List<Path> paths) {
        return String.join(
                File.pathSeparator,
                paths.stream().map(each -> each.toAbsolutePath().toString()).toList());
    }

    private static Path location(Class<?> type) {
        try {
            var source = type.getProtectionDomain().getCodeSource();
            if (source == null) {
                throw new IllegalStateException("a simulated program cannot start simulations");
            }
            return Path.of(source.getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /// An agent must be a jar, but its classes may come from the boot class path: a jar that only names the agent.
    private static Path jarFor(Path classes) {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", Agent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        attributes.putValue("Can-Redefine-Classes", "true");
        try {
            Path jar = Files.createTempFile("ordeal-agent", ".jar");
            jar.toFile().deleteOnExit();
            try (OutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
                out.flush();
            }
            return jar;
        } catch (IOException e) {
            throw new IllegalStateException("cannot write the agent for " + classes, e);
        }
    }

    // Finding the JDK, as the launcher does

    /// The program `java` of a JDK that simulates.
    ///
    /// @throws IllegalStateException if there is none; the message says what to do
    public static Path java() {
        String problem =
                "no JDK 25 found, and the simulation supports no other version: install a JDK 25 beside yours (for example from https://adoptium.net), or set ORDEAL_JAVA_HOME to its directory. The archive of a release has a runtime of its own";
        return find(System.getenv())
                .map(home -> home.resolve("bin").resolve(program()))
                .orElseThrow(() -> new IllegalStateException(problem));
    }

    private static String program() {
        return File.separatorChar == '\\' ? "java.exe" : "java";
    }

    static Optional<Path> find(Map<String, String> environment) {
        String chosen = environment.getOrDefault("ORDEAL_JAVA_HOME", "");
        if (!chosen.isEmpty() && canSimulate(Path.of(chosen))) {
            return Optional.of(Path.of(chosen));
        }
        Set<Path> homes = new LinkedHashSet<>();
        Stream.of(System.getProperty("java.home"), environment.getOrDefault("JAVA_HOME", ""))
                .filter(home -> !home.isEmpty())
                .forEach(home -> homes.add(Path.of(home)));
        for (String folder : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            Path java = Path.of(folder).resolve(program());
            try {
                if (Files.isExecutable(java)) {
                    homes.add(java.toRealPath().resolve("../..").normalize());
                }
            } catch (IOException e) {
                // Not this one.
            }
        }
        new TreeMap<>(environment)
                .forEach((name, value) -> {
                    if (name.matches("JAVA[A-Z0-9_]*") && value.startsWith(File.separator)) {
                        homes.add(Path.of(value));
                    }
                });
        String user = System.getProperty("user.home");
        for (String folder :
                List.of(
                        "/usr/lib/jvm",
                        "/usr/java",
                        "/opt/java",
                        "/opt",
                        user + "/.sdkman/candidates/java",
                        user + "/.jdks",
                        "/Library/Java/JavaVirtualMachines",
                        "/opt/homebrew/opt")) {
            for (Path each : in(Path.of(folder))) {
                homes.add(each);
                homes.add(each.resolve("Contents/Home"));
                homes.add(each.resolve("libexec/openjdk.jdk/Contents/Home"));
            }
        }
        return homes.stream().filter(ChildJvm::canSimulate).findFirst();
    }

    private static List<Path> in(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        } catch (IOException e) {
            return List.of(); // Most machines lack most of them.
        }
    }

    /// Whether this is a JDK of [#VERSION], by its file "release": that takes no start of a JVM.
    private static boolean canSimulate(Path home) {
        try {
            return Files.isExecutable(home.resolve("bin").resolve(program()))
                    && Files.readAllLines(home.resolve("release")).stream()
                            .anyMatch(line -> line.matches("JAVA_VERSION=\"?" + VERSION + "\\b.*"));
        } catch (IOException e) {
            return false;
        }
    }
}
