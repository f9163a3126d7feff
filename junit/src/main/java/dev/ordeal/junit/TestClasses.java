package dev.ordeal.junit;

import dev.ordeal.virtual.agent.ChildJvm;
import dev.ordeal.virtual.agent.WatchedClasses;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The classes of one run: what is tested is loaded anew, so that static fields have their first values. What tests are written with is shared.
final class TestClasses extends URLClassLoader implements WatchedClasses {
    /// The places of the libraries that are shared, each found by one of its classes.
    private static final Set<String> SHARED =
            Stream.of(
                            Ordeal.class.getName(),
                            "dev.ordeal.checker.Judge",
                            "dev.ordeal.applicationchecks.serial.SerialCheck",
                            "dev.ordeal.workloads.workload.Workload",
                            "dev.ordeal.nemesis.client.Client",
                            "dev.ordeal.results.record.Folders",
                            "com.fasterxml.jackson.databind.ObjectMapper",
                            "com.fasterxml.jackson.core.JsonFactory",
                            "com.fasterxml.jackson.annotation.JsonProperty",
                            "org.junit.jupiter.api.Test",
                            "org.junit.jupiter.engine.JupiterTestEngine",
                            "org.junit.jupiter.params.ParameterizedTest",
                            "org.junit.platform.commons.JUnitException",
                            "org.junit.platform.engine.TestEngine",
                            "org.junit.platform.launcher.Launcher",
                            "org.opentest4j.AssertionFailedError",
                            "org.assertj.core.api.Assertions",
                            "org.hamcrest.Matcher")
                    .map(TestClasses::place)
                    .collect(Collectors.toSet());

    static {
        registerAsParallelCapable();
    }

    /// The places of classes by their names: the same in every run of this JVM.
    private static final Map<String, String> PLACES = new ConcurrentHashMap<>();

    private final boolean watched;
    private final Set<String> unwatched = ConcurrentHashMap.newKeySet();

    /// The class path of this JVM, once more.
    ///
    /// @param watched whether races are looked for in the user's classes
    TestClasses(boolean watched) throws MalformedURLException {
        super(new URL[0], TestClasses.class.getClassLoader());
        this.watched = watched;
        for (Path each : ChildJvm.classPath()) {
            addURL(each.toUri().toURL());
        }
    }

    /// The jar or the folder in which this JVM finds a class; empty if it finds none.
    private static String place(String type) {
        String file = type.replace('.', '/') + ".class";
        URL found = TestClasses.class.getClassLoader().getResource(file);
        return found == null ? "" : found.toString().replace(file, "");
    }

    private static boolean isShared(String name) {
        return SHARED.contains(PLACES.computeIfAbsent(name, TestClasses::place));
    }

    /// The user's classes are in folders, and those of others in jars.
    @Override
    public boolean isWatched(String name) {
        String type = name.replace('/', '.');
        return watched
                && !type.startsWith("dev.ordeal.virtual.")
                && !isShared(type)
                && PLACES.getOrDefault(type, "").startsWith("file:");
    }

    @Override
    public void cannotWatch(String name) {
        unwatched.add(name.replace('/', '.'));
    }

    /// The classes of the user in which a race would go unnoticed.
    List<String> unwatched() {
        return unwatched.stream().sorted().toList();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            // The agent's classes are those of the JVM.
            if (!name.startsWith("java.")
                    && !name.startsWith("dev.ordeal.virtual.")
                    && !isShared(name)) {
                try {
                    return findClass(name);
                } catch (ClassNotFoundException e) {
                    // Then it is of the JDK.
                }
            }
            return super.loadClass(name, resolve);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = findResource(name);
        return own != null ? own : super.getResource(name);
    }
}
