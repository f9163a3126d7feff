package dev.ordeal.workloads.session;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loads plugins that bring their own version of a library that Ordeal has too. Their versions come first, except for the
/// [shared][#isShared] classes, of which there must be only one.
///
/// What a plugin does not bring comes from Ordeal's jars, but is loaded here a second time. A library of ours then links against the
/// plugin's versions of the others, as it would on one class path, while Ordeal itself keeps its own.
public final class PluginLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    /// Ordeal, the libraries that appear in the signatures of its API and of its commands, and those that write its log.
    private static final List<String> SHARED =
            List.of(
                    "dev.ordeal.",
                    "com.fasterxml.jackson.annotation.",
                    "com.fasterxml.jackson.core.",
                    "com.fasterxml.jackson.databind.",
                    "picocli.",
                    "org.slf4j.",
                    "ch.qos.logback.");

    private static final Set<String> JDK_PACKAGES =
            ModuleLayer.boot().modules().stream()
                    .flatMap(module -> module.getPackages().stream())
                    .collect(Collectors.toUnmodifiableSet());

    private static final String SERVICES = "META-INF/services/";

    /// Finds the resources of the plugins alone. It loads no class.
    private final URLClassLoader plugins;

    private PluginLoader(URL[] plugins, ClassLoader ordeal) throws IOException {
        super(RunOrigin.PLUGINS, plugins, ordeal);
        this.plugins = new URLClassLoader(plugins, null);
        for (URL library : findClassPath(ordeal)) {
            addURL(library);
        }
    }

    /// Adds jars and directories of classes to the plugins of this thread, and of those that it starts. `ServiceLoader` finds them through
    /// the context class loader, which is never closed, because classes may be loaded at any time.
    public static void install(List<Path> added) throws IOException {
        List<Path> loaded = RunOrigin.loadedPlugins();
        List<Path> all =
                Stream.concat(loaded.stream(), added.stream())
                        .map(path -> path.toAbsolutePath().normalize())
                        .distinct()
                        .toList();
        if (all.equals(loaded)) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader ordeal = thread.getContextClassLoader();
        while (RunOrigin.PLUGINS.equals(ordeal.getName())) {
            ordeal = ordeal.getParent();
        }
        // Plugins without a version of their own use the very classes that Ordeal has loaded.
        thread.setContextClassLoader(
                LibraryOverlap.exists(all, ordeal)
                        ? new PluginLoader(toUrls(all), ordeal)
                        : new URLClassLoader(RunOrigin.PLUGINS, toUrls(all), ordeal));
    }

    /// The plugins of this thread if they need such a loader; otherwise empty.
    public static List<Path> isolatedPlugins() {
        return Thread.currentThread().getContextClassLoader() instanceof PluginLoader
                ? RunOrigin.loadedPlugins()
                : List.of();
    }

    /// Makes the loader for a simulation, from the [#isolatedPlugins] of the process that started it.
    public static ClassLoader isolate(List<Path> plugins) throws IOException {
        return new PluginLoader(toUrls(plugins), PluginLoader.class.getClassLoader());
    }

    private static URL[] findClassPath(ClassLoader ordeal) throws IOException {
        if (ordeal instanceof URLClassLoader jars) {
            return jars.getURLs();
        }
        String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
        return toUrls(Arrays.stream(entries).map(Path::of).toList());
    }

    private static URL[] toUrls(List<Path> paths) throws IOException {
        URL[] urls = new URL[paths.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = paths.get(i).toUri().toURL();
        }
        return urls;
    }

    /// Whether plugins get Ordeal's class of this name even if they have their own.
    static boolean isShared(String className) {
        String packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        return JDK_PACKAGES.contains(packageName)
                || SHARED.stream().anyMatch(className::startsWith);
    }

    /// Returns only the plugins, since callers add them to Ordeal's class path.
    @Override
    public URL[] getURLs() {
        return plugins.getURLs();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isShared(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            try {
                return loaded == null ? findClass(name) : loaded;
            } catch (ClassNotFoundException e) {
                return getParent().loadClass(name);
            }
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = plugins.findResource(name);
        return own == null ? getParent().getResource(name) : own;
    }

    /// If the plugins have a service and providers for it, ours are left out: they were written for another version of that service.
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> own = Collections.list(plugins.findResources(name));
        String service = name.startsWith(SERVICES) ? name.substring(SERVICES.length()) : "";
        boolean isShared = isShared(service);
        boolean hasOwnService =
                !isShared && plugins.findResource(service.replace('.', '/') + ".class") != null;
        if (hasOwnService && !own.isEmpty()) {
            return Collections.enumeration(own);
        }
        List<URL> all = new ArrayList<>(Collections.list(getParent().getResources(name)));
        all.addAll(isShared ? all.size() : 0, own);
        return Collections.enumeration(all);
    }
}
