package dev.ordeal.virtual.world;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/// What a door keeps for a part of the world, such as the sockets of a machine. It ends with the world, so no later run finds it.
public final class Attachments {
    private final Map<Class<?>, Object> byType = new HashMap<>();

    Attachments() {}

    public <T> T get(Class<T> type, Supplier<T> initial) {
        return type.cast(byType.computeIfAbsent(type, missing -> initial.get()));
    }
}
