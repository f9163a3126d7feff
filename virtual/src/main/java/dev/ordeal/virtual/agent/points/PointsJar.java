package dev.ordeal.virtual.agent.points;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;

/// The jar for the option `-javaagent` that gives a JVM its [Points]. Its bytes are the same wherever it is made.
public final class PointsJar {
    /// The version that our classes are compiled for.
    private static final int OLDEST_JAVA = 21;

    private static final LocalDateTime MADE = LocalDateTime.of(2026, 1, 1, 0, 0);

    private PointsJar() {}

    /// Whether this program `java` can load the jar.
    public static boolean fits(Path java) throws IOException {
        Path home = java.toRealPath().resolve("../..").normalize();
        Path release = home.resolve("release");
        if (!Files.exists(release) || !Files.exists(home.resolve("lib/libinstrument.so"))) {
            return false;
        }
        return Files.readAllLines(release).stream()
                .filter(line -> line.matches("JAVA_VERSION=\"?\\d{1,3}\\b.*"))
                .map(line -> line.replaceFirst("\\D*(\\d+).*", "$1"))
                .anyMatch(version -> Integer.parseInt(version) >= OLDEST_JAVA);
    }

    /// The option of a JVM that finds the jar at this path.
    public static String option(String jar, long seed) {
        return "-javaagent:%1$s=%2$s,%1$s".formatted(jar, seed);
    }

    public static void write(Path jar) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        String manifest = "Manifest-Version: 1.0\nPremain-Class: " + Points.class.getName() + "\n";
        entries.put(JarFile.MANIFEST_NAME, manifest.getBytes(StandardCharsets.UTF_8));
        entries.put(file(Points.class), bytes(Points.class));
        for (Class<?> type : PointPlacing.class.getNestMembers()) {
            entries.put(Points.HIDDEN + file(type), bytes(type));
        }
        addAsm(entries);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.setLevel(0);
            for (Map.Entry<String, byte[]> each : entries.entrySet()) {
                ZipEntry entry = new ZipEntry(each.getKey());
                entry.setTimeLocal(MADE);
                out.putNextEntry(entry);
                out.write(each.getValue());
            }
        }
    }

    private static void addAsm(Map<String, byte[]> entries) throws IOException {
        JarURLConnection asm = (JarURLConnection) resource(ClassReader.class).openConnection();
        asm.setUseCaches(false);
        try (JarFile classes = asm.getJarFile()) {
            for (JarEntry entry : Collections.list(classes.entries())) {
                if (entry.getName().matches("org/objectweb/asm/[^/]+\\.class")) {
                    try (InputStream in = classes.getInputStream(entry)) {
                        entries.put(Points.HIDDEN + entry.getName(), in.readAllBytes());
                    }
                }
            }
        }
    }

    private static String file(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private static URL resource(Class<?> type) {
        return Objects.requireNonNull(type.getResource("/" + file(type)), file(type));
    }

    private static byte[] bytes(Class<?> type) throws IOException {
        try (InputStream in = resource(type).openStream()) {
            return in.readAllBytes();
        }
    }
}
