package dev.ordeal.virtual.agent;

import java.net.MalformedURLException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The classes of a program that runs in one simulation after the other. Later runs find them loaded and compiled.
///
/// That is right only for classes whose static state changes no run. After a run that has loaded any other, the next one gets new
/// classes.
public final class KeptClasses {
    private final List<String> stateless;
    private @Nullable NodeLoader loader;

    /// @param stateless packages in and below which no class keeps anything that changes a run
    public KeptClasses(List<String> stateless) {
        this.stateless = stateless.stream().map(name -> name + ".").toList();
    }

    /// Whether the next run gets the classes of the last one.
    public boolean areKept() {
        return loader != null && loader.packages().allMatch(this::isStateless);
    }

    private boolean isStateless(String packageName) {
        return stateless.stream().anyMatch((packageName + ".")::startsWith);
    }

    NodeLoader loader(List<Path> classPath, List<String> shared) throws MalformedURLException {
        if (loader == null || !areKept()) {

            loader = new NodeLoader(classPath, shared);
        }
        return loader;
    }
}
