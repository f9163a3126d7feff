package dev.ordeal.virtual.agent.points;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// The jar for the option `-javaagent` that gives a JVM its [Points]. Its bytes are the same wherever it is made.
///
/// Its two classes are marked as ones of Java 6, so that every JVM takes them. So they have no lambdas, nested classes or `+` of texts, and
/// call nothing newer. They get another package, because a node may have Ordeal on its class path.
final class PointsJar {
    /// The name of [Points] in a node.
    static final String POINTS = renamed(Type.getInternalName(Points.class));

    private static final int VERSION_IN_CLASS = 7;
    private static final LocalDateTime MADE = LocalDateTime.of(2026, 1, 1, 0, 0);

    private PointsJar() {}

    static byte[] bytes() throws IOException {
        String agent = renamed(Type.getInternalName(PointsAgent.class)).replace('/', '.');
        String manifest = "Manifest-Version: 1.0\nPremain-Class: " + agent + "\n";
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(jar)) {
            out.setLevel(0);
            add(out, JarFile.MANIFEST_NAME, manifest.getBytes(StandardCharsets.UTF_8));
            for (Class<?> type : List.of(Points.class, PointsAgent.class)) {
                String file = Type.getInternalName(type) + ".class";
                try (InputStream in =
                        Objects.requireNonNull(type.getResourceAsStream("/" + file))) {
                    add(out, renamed(file), forNodes(in.readAllBytes()));
                }
            }
        }
        return jar.toByteArray();
    }

    private static void add(ZipOutputStream jar, String name, byte[] bytes) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(MADE);
        jar.putNextEntry(entry);
        jar.write(bytes);
    }

    private static byte[] forNodes(byte[] compiled) {
        String text = new String(compiled, StandardCharsets.ISO_8859_1);
        byte[] bytes = renamed(text).getBytes(StandardCharsets.ISO_8859_1);
        bytes[VERSION_IN_CLASS] = Opcodes.V1_6;
        return bytes;
    }

    /// Both names have the same length, so nothing moves in a class file.
    private static String renamed(String text) {
        return text.replace("/agent/points/", "/guest/points/");
    }
}
