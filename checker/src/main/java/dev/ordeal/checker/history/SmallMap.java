package dev.ordeal.checker.history;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An immutable map of a few entries, in their order. A judge makes millions of them, and a hash table for each would take longer than
/// all searches in it.
final class SmallMap extends AbstractMap<@Nullable Object, @Nullable Object> {
    static final int MOST_ENTRIES = 12;

    private final List<Map.Entry<@Nullable Object, @Nullable Object>> entries;

    /// @param entries immutable ones with different keys, in an immutable list
    SmallMap(List<Map.Entry<@Nullable Object, @Nullable Object>> entries) {
        this.entries = entries;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        for (int i = 0; i < entries.size(); i++) {
            if (Objects.equals(key, entries.get(i).getKey())) {
                return entries.get(i).getValue();
            }
        }
        return null;
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public Set<Map.Entry<@Nullable Object, @Nullable Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<@Nullable Object, @Nullable Object>> iterator() {
                return entries.iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }
}
