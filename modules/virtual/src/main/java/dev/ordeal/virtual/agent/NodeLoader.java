package dev.ordeal.virtual.agent;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loads the classes of one process, so that its static state is its own. Only the first process with a class path searches it and has its
/// classes changed by the [Agent].
final class NodeLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    /// @param manifest of its jar, which says more about the package; null if there is none
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Known(byte[] bytes, CodeSource source, @Nullable Manifest manifest) {}

    private static final Map<List<Path>, Map<String, Known>> KNOWN = new ConcurrentHashMap<>();

    private final Map<String, Known> known;
    private final Map<String, byte[]> changed = new ConcurrentHashMap<>();
    private final Set<String> defined = ConcurrentHashMap.newKeySet();

    /// Those of the jars, by the packages in them.
    private final Map<String, Manifest> manifests = new ConcurrentHashMap<>();

    private final List<String> shared;

    /// @param shared the beginnings of the names of classes that it takes from this JVM
    NodeLoader(List<Path> classPath, List<String> shared) throws MalformedURLException {
        super(new URL[0], getPlatformClassLoader());
        this.shared = shared;
        for (Path each : classPath) {
            addURL(each.toUri().toURL());
        }
        known = KNOWN.computeIfAbsent(classPath, path -> new ConcurrentHashMap<>());
    }

    /// The packages of the classes that it has loaded.
    Stream<String> packages() {
        return Stream.of(getDefinedPackages()).map(Package::getName);
    }

    /// Whether the agent has changed the bytes of this class before.
    boolean isChanged(String name) {
        return defined.contains(name.replace('/', '.'));
    }

    /// The agent has changed a class that is being loaded for the first time.
    void changed(String name, byte[] bytes) {
        changed.put(name.replace('/', '.'), bytes);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        for (String each : shared) {
            if (name.startsWith(each)) {
                return Agent.OURS.loadClass(name);
            }
        }
        Known found = known.get(name);
        if (found == null) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name, found) : loaded;
        }
    }

    private Class<?> define(String name, Known found) {
        String in = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        if (found.manifest != null && getDefinedPackage(in) == null) {
            definePackage(in, found.manifest, found.source.getLocation());
        }
        defined.add(name);
        return defineClass(name, found.bytes, 0, found.bytes.length, found.source);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Class<?> found = super.findClass(name);
        byte @Nullable [] bytes = changed.remove(name);
        if (bytes != null) {
            CodeSource source = found.getProtectionDomain().getCodeSource();
            known.put(name, new Known(bytes, source, manifests.get(found.getPackageName())));
        }
        return found;
    }

    @Override
    protected Package definePackage(String name, Manifest manifest, URL jar) {
        manifests.put(name, manifest);
        return super.definePackage(name, manifest, jar);
    }
}
