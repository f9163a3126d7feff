package dev.ordeal.virtual.agent;

/// A class loader that says which classes are the user's own: in these, [Races] are looked for.
public interface WatchedClasses {
    /// Whether a class is the user's own.
    ///
    /// @param name with slashes: `com/example/Counter`
    boolean isWatched(String name);

    /// Takes a class of the user in which races cannot be looked for, because it is older than Java 7 or has too large a method.
    void cannotWatch(String name);
}
