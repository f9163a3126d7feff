package dev.ordeal.checker.model;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An immutable map for the states of models, in the order of its keys. A copy with one change costs O(log n).
///
/// Its hash code is not that of other maps, which is a sum of plain numbers: states that differ by a transfer from one key to another would
/// all have the same.
final class SharedMap<K, V> extends AbstractMap<K, V> implements SharedState {
    private final SharedList<Map.Entry<K, V>> entries;

    /// Different keys may be equal in this order.
    private final Comparator<? super K> order;

    private final int hash;

    private SharedMap(SharedList<Map.Entry<K, V>> entries, Comparator<? super K> order, int hash) {
        this.entries = entries;
        this.order = order;
        this.hash = hash;
    }

    /// For keys of any type, in no useful order.
    static <K, V> SharedMap<K, V> empty() {
        return new SharedMap<>(SharedList.empty(), Comparator.comparingInt(Object::hashCode), 0);
    }

    static <K extends Comparable<K>, V> SharedMap<K, V> sorted() {
        return new SharedMap<>(SharedList.empty(), Comparator.naturalOrder(), 0);
    }

    static <K, V> SharedMap<K, V> of(Map<K, V> entries) {
        if (entries instanceof SharedMap<K, V> shared) {
            return shared;
        }
        SharedMap<K, V> all = empty();
        for (Map.Entry<K, V> entry : entries.entrySet()) {
            all = all.with(entry.getKey(), entry.getValue());
        }
        return all;
    }

    private static int mixed(Map.Entry<?, ?> entry) {
        int both = entry.getKey().hashCode() * 0x9E3779B9 + entry.getValue().hashCode();
        int mixed = (both ^ (both >>> 16)) * 0x85EBCA6B;
        return (mixed ^ (mixed >>> 13)) * 0xC2B2AE35;
    }

    /// The number of keys before this one.
    int before(K key) {
        return entries.count(entry -> order.compare(entry.getKey(), key) < 0);
    }

    /// In the order of the keys.
    List<Map.Entry<K, V>> entries() {
        return entries;
    }

    /// The place of a key; if it is missing, the number of the place for it, less than 0, from -1 downwards.
    private int find(K key) {
        for (int place = before(key); place < entries.size(); place++) {
            K other = entries.get(place).getKey();
            if (other.equals(key)) {
                return place;
            }
            if (order.compare(other, key) != 0) {
                return -1 - place;
            }
        }
        return -1 - entries.size();
    }

    SharedMap<K, V> with(K key, V value) {
        int place = find(key);
        Map.Entry<K, V> entry = Map.entry(key, value);
        int sum = hash + mixed(entry);
        return place < 0
                ? new SharedMap<>(entries.with(-1 - place, entry), order, sum)
                : new SharedMap<>(
                        entries.replacing(place, entry), order, sum - mixed(entries.get(place)));
    }

    SharedMap<K, V> without(K key) {
        int place = find(key);
        return place < 0
                ? this
                : new SharedMap<>(entries.without(place), order, hash - mixed(entries.get(place)));
    }

    @Override
    @SuppressWarnings("unchecked") // only keys of this type are ever asked for
    public @Nullable V get(Object key) {
        K wanted = (K) key;
        Map.Entry<K, V> near = entries.at(entry -> order.compare(wanted, entry.getKey()));
        if (near == null) {
            return null;
        }
        if (near.getKey().equals(key)) {
            return near.getValue();
        }
        int place = find(wanted);
        return place < 0 ? null : entries.get(place).getValue();
    }

    /// Two changes, each with an entry and a path through the tree.
    @Override
    public long ownBytes() {
        int depth = Integer.SIZE - Integer.numberOfLeadingZeros(size());
        return 32 + 2 * (24 + 32L * depth);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return entries.iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof SharedMap<?, ?> shared)) {
            return super.equals(other);
        }
        return shared.hash == hash && (entries.isBuiltLike(shared.entries) || super.equals(other));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
