package dev.ordeal.checker.history;

import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.stream.Stream;

/// Lets `ServiceLoader` stop at the first jar that has a service. It would open every jar of the class path, even for its first
/// provider, and that is a tenth of the time in which a small history is judged.
final class FirstJarLoader extends ClassLoader {
    FirstJarLoader() {
        super(FirstJarLoader.class.getClassLoader());
    }

    @Override
    public Enumeration<URL> getResources(String name) {
        return Collections.enumeration(Stream.ofNullable(getResource(name)).toList());
    }
}
