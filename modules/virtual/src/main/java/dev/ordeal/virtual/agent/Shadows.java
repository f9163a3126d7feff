package dev.ordeal.virtual.agent;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What is known of the objects that the tested code shares, for as long as they live. In a JVM that simulates, all objects have the same
/// hash code, so these get their own.
final class Shadows {
    /// With more objects alive, a program is too large to be watched.
    private static final int MOST = 1_000_000;

    /// Spreads the numbers of objects over the hash codes.
    private static final int SPREAD = 0x9E37_79B1;

    /// One field, one element of an array, or the content of a collection.
    static final class Place {
        final @Nullable String name;
        int writer = -1;
        int writtenAt;
        @Nullable String writing;

        /// The last reads since the last write, one for each thread.
        int[] readers = {};

        int[] readAt = {};
        @Nullable String[] reading = {};

        /// The thread that was there last, and whether several were.
        int last = -1;

        boolean shared;

        /// Whether it has changed since there were several threads.
        boolean changed;

        /// The lines that use it, until it is shared.
        private Set<String> lines = new LinkedHashSet<>();

        /// What has happened before the last change, if the place is volatile.
        @Nullable VectorClock clock;

        Place(@Nullable String name) {
            this.name = name;
        }

        /// @param shared receives the lines that use what several threads use
        void isUsedBy(int thread, String where, Set<String> shared) {
            if (last >= 0 && last != thread && !this.shared) {
                this.shared = true;
                shared.addAll(lines);
                lines = Set.of();
            }
            last = thread;
            if (this.shared) {
                shared.add(where);
            } else {
                lines.add(where);
            }
        }

        void isReadBy(int thread, int time, String where) {
            int i = 0;
            while (i < readers.length && readers[i] != thread) {
                i++;
            }
            if (i == readers.length) {
                readers = Arrays.copyOf(readers, i + 1);
                readAt = Arrays.copyOf(readAt, i + 1);
                reading = Arrays.copyOf(reading, i + 1);
                readers[i] = thread;
            }
            readAt[i] = time;
            reading[i] = where;
        }

        void isWrittenBy(int thread, int time, String where) {
            writer = thread;
            writtenAt = time;
            writing = where;
            readers = new int[0];
            readAt = new int[0];
            reading = new String[0];
        }
    }

    /// One object.
    static final class Shadow extends WeakReference<Object> {
        private final int hash;
        private @Nullable Shadow next;

        /// For a condition: the lock that it belongs to.
        @Nullable Shadow lock;

        /// What has happened before it was last released as a lock.
        final VectorClock clock = new VectorClock();

        private Place[] places = {};
        private @Nullable Place[] elements = {};

        private Shadow(Object object, int hash, @Nullable Shadow next) {
            super(object, null);
            this.hash = hash;
            this.next = next;
        }

        /// @param name a constant of a class, of which there is only one in the JVM
        @SuppressWarnings("ReferenceEquality")
        Place place(String name) {
            for (Place place : places) {
                if (place.name == name) {
                    return place;
                }
            }
            Place place = new Place(name);
            places = Arrays.copyOf(places, places.length + 1);
            places[places.length - 1] = place;
            return place;
        }

        Place element(int index) {
            if (index >= elements.length) {
                elements = Arrays.copyOf(elements, Math.max(index + 1, 2 * elements.length));
            }
            Place place = elements[index];
            if (place == null) {
                place = new Place(null);
                elements[index] = place;
            }
            return place;
        }
    }

    private @Nullable Shadow[] table = new Shadow[1024];
    private int count;
    private int numbers;

    /// Gives an object a hash code of its own, if it is not locked and nobody has asked for it.
    void meet(Object object) {
        ObjectHashes.give(object, ++numbers * SPREAD);
    }

    Shadow of(Object object) {
        meet(object);
        int hash = System.identityHashCode(object);
        int at = hash & (table.length - 1);
        for (Shadow shadow = table[at]; shadow != null; shadow = shadow.next) {
            if (shadow.hash == hash && shadow.refersTo(object)) {
                return shadow;
            }
        }
        if (count == table.length) {
            renew();
            at = hash & (table.length - 1);
        }
        Shadow added = new Shadow(object, hash, table[at]);
        table[at] = added;
        count++;
        return added;
    }

    boolean areTooMany() {
        return count > MOST;
    }

    /// Forgets the objects that are gone, and makes room.
    private void renew() {
        @Nullable Shadow[] old = table;
        table = new Shadow[2 * old.length];
        count = 0;
        for (Shadow first : old) {
            Shadow next;
            for (Shadow each = first; each != null; each = next) {
                next = each.next;
                if (!each.refersTo(null)) {
                    int at = each.hash & (table.length - 1);
                    each.next = table[at];
                    table[at] = each;
                    count++;
                }
            }
        }
    }
}
