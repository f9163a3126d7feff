package dev.ordeal.virtual;

import java.nio.file.Path;
import java.util.List;

/// The earlier name of [dev.ordeal.virtual.agent.ChildJvm].
public final class ChildJvm {
    public static final int VERSION = dev.ordeal.virtual.agent.ChildJvm.VERSION;

    private ChildJvm() {}

    public static List<String> command(List<String> options, List<Path> classPath, String main) {
        return dev.ordeal.virtual.agent.ChildJvm.command(options, classPath, main);
    }

    public static List<Path> classPath() {
        return dev.ordeal.virtual.agent.ChildJvm.classPath();
    }

    public static Path java() {
        return dev.ordeal.virtual.agent.ChildJvm.java();
    }
}
