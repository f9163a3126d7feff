package dev.ordeal.workloads.plan;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An immutable list of the arrivals of a long plan, packed into [blocks of bytes][ArrivalBlock]. An arrival takes about 15 bytes, a
/// tenth of what it takes as objects, and becomes an object only while it is read.
///
/// Read it with an iterator or a stream. [#get] decodes half a block on average.
public final class ArrivalList extends AbstractList<Arrival> {
    /// Shorter lists stay objects. A search reads its short plans again and again.
    static final int MIN_SIZE = 50_000;

    private static final int BLOCK_SIZE = 256;

    private final List<ArrivalBlock> blocks;
    private final int size;
    private final boolean isOrdered;

    private ArrivalList(List<ArrivalBlock> blocks, int size, boolean isOrdered) {
        this.blocks = List.copyOf(blocks);
        this.size = size;
        this.isOrdered = isOrdered;
    }

    /// Collects arrivals into an immutable list, which is packed if it is long. Use it in place of [Stream#toList].
    public static List<Arrival> of(Stream<Arrival> arrivals) {
        Builder builder = new Builder();
        arrivals.forEachOrdered(builder::add);
        return builder.build();
    }

    /// Returns an immutable list with these arrivals, which is packed if it is long.
    static List<Arrival> copyOf(List<Arrival> arrivals) {
        if (arrivals instanceof ArrivalList) {
            return arrivals;
        }
        return arrivals.size() < MIN_SIZE ? List.copyOf(arrivals) : of(arrivals.stream());
    }

    /// @throws IllegalArgumentException if an arrival is earlier than the one before it
    static void requireOrdered(List<Arrival> arrivals) {
        if (arrivals instanceof ArrivalList packed && packed.isOrdered) {
            return;
        }
        long latest = 0;
        for (Arrival arrival : arrivals) {
            if (arrival.atNanos() < latest) {
                throw new IllegalArgumentException(
                        "an operation at %s ns follows one at %s ns: operations must be in the order of their times"
                                .formatted(arrival.atNanos(), latest));
            }
            latest = arrival.atNanos();
        }
    }

    /// Takes arrivals one by one, and begins to pack them when they are many.
    static final class Builder {
        private final List<ArrivalBlock> blocks = new ArrayList<>();
        private final List<Arrival> unpacked = new ArrayList<>();
        private int size;
        private long latestNanos;
        private boolean isOrdered = true;

        void add(Arrival arrival) {
            isOrdered &= arrival.atNanos() >= latestNanos;
            latestNanos = arrival.atNanos();
            unpacked.add(arrival);
            size++;
            if (size >= MIN_SIZE && size % BLOCK_SIZE == 0) {
                pack();
            }
        }

        private void pack() {
            for (int from = 0; from < unpacked.size(); from += BLOCK_SIZE) {
                int to = Math.min(unpacked.size(), from + BLOCK_SIZE);
                blocks.add(ArrivalBlock.pack(unpacked.subList(from, to)));
            }
            unpacked.clear();
        }

        List<Arrival> build() {
            if (size < MIN_SIZE) {
                return List.copyOf(unpacked);
            }
            pack();
            return new ArrivalList(blocks, size, isOrdered);
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Arrival get(int index) {
        Objects.checkIndex(index, size);
        ArrivalBlock.Reader reader = blocks.get(index / BLOCK_SIZE).reader();
        for (int skipped = 0; skipped < index % BLOCK_SIZE; skipped++) {
            reader.next();
        }
        return reader.next();
    }

    @Override
    public Iterator<Arrival> iterator() {
        Iterator<ArrivalBlock> remaining = blocks.iterator();
        return new Iterator<>() {
            private ArrivalBlock.Reader reader = remaining.next().reader();

            @Override
            public boolean hasNext() {
                return reader.hasNext() || remaining.hasNext();
            }

            @Override
            public Arrival next() {
                if (!reader.hasNext()) {
                    reader = remaining.next().reader();
                }
                return reader.next();
            }
        };
    }

    /// As for any list, but without the calls of [#get] that the inherited method makes.
    @Override
    public boolean equals(@Nullable Object other) {
        if (other == this) {
            return true;
        }
        if (!(other instanceof List<?> list) || list.size() != size) {
            return false;
        }
        Iterator<?> others = list.iterator();
        return stream().allMatch(arrival -> arrival.equals(others.next()));
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
