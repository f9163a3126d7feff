package dev.ordeal.virtual.kernel.fd;

import java.util.ArrayList;
import java.util.List;

/// What goes from those who write to a pipe to those who read it.
public final class Pipe {
    private static final int ROOM = 64 << 10;

    final Bytes bytes = new Bytes(ROOM);
    private final List<PipeEnd> ends = new ArrayList<>(2);
    private int readers;
    private int writers;

    void add(PipeEnd end) {
        ends.add(end);
        readers += end.reads ? 1 : 0;
        writers += end.writes ? 1 : 0;
        wakeOtherEnds(end);
    }

    void remove(PipeEnd end) {
        ends.remove(end);
        readers -= end.reads ? 1 : 0;
        writers -= end.writes ? 1 : 0;
        if (ends.isEmpty()) {
            bytes.clear(); // One with a name can be opened again.
        }
        wakeOtherEnds(end);
    }

    public boolean hasReader() {
        return readers > 0;
    }

    boolean hasWriter() {
        return writers > 0;
    }

    /// Tells all others that one of them did something.
    void wakeOtherEnds(PipeEnd by) {
        for (PipeEnd each : List.copyOf(ends)) {
            if (each != by) {
                each.wakeWaiters();
            }
        }
    }
}
