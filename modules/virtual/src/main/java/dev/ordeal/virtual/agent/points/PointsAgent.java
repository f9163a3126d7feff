package dev.ordeal.virtual.agent.points;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Hands the classes of a program to a device of its machine, which puts [Points] into them. The JDK's classes get none.
///
/// It runs in the JVM of a node, so [PointsJar] says what it may use.
public final class PointsAgent implements ClassFileTransformer {
    static final String DEVICE = "/dev/ordeal/points";

    private final RandomAccessFile device;

    private PointsAgent(RandomAccessFile device) {
        this.device = device;
    }

    /// Called by the JVM before the program.
    public static void premain(String seed, Instrumentation instrumentation) throws IOException {
        Points.begin(Long.parseLong(seed));
        try {
            instrumentation.addTransformer(new PointsAgent(new RandomAccessFile(DEVICE, "rw")));
        } catch (SecurityException e) {
            // A security manager forbids it, so the program runs without.
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (loader == null || domain == null || isOfJdk(domain) || !seesPoints(loader)) {
            return null;
        }
        byte[] placed = new byte[2 * bytes.length + 200];
        try {
            int size = exchange(bytes, placed);
            return size > 0 ? Arrays.copyOf(placed, size) : null;
        } catch (IOException e) {
            return null; // The program has closed the device.
        }
    }

    synchronized int exchange(byte[] question, byte[] answer) throws IOException {
        device.write(question);
        return device.read(answer);
    }

    /// The JDK's tools, such as its compiler, have the loader of the program.
    private static boolean isOfJdk(ProtectionDomain domain) {
        CodeSource source = domain.getCodeSource();
        URL place = source == null ? null : source.getLocation();
        return place != null
                && place.getProtocol().equals("jrt")
                && place.getPath().startsWith("/jdk.");
    }

    /// Some loaders hide the class path from their classes.
    private static boolean seesPoints(ClassLoader loader) {
        try {
            return Class.forName(Points.class.getName(), false, loader).equals(Points.class);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
