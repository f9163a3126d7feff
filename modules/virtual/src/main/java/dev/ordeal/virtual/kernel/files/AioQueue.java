package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;

import dev.ordeal.virtual.kernel.abi.Structs.IoEvent;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.process.Program;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The requests of one `io_setup`: those that are underway, and the events of those that are complete.
final class AioQueue extends FileDescription {
    private record Event(long data, long iocb, long result) {}

    private final int capacity;
    private final List<AioRequest> underway = new ArrayList<>();
    private final ArrayDeque<Event> events = new ArrayDeque<>();

    /// @param wanted Linux gives more room than that
    AioQueue(int wanted) {
        capacity = Math.max(128, 2 * wanted);
    }

    boolean isFull() {
        return underway.size() + events.size() >= capacity;
    }

    boolean isIdle() {
        return underway.isEmpty();
    }

    void submit(Program program, AioRequest request) {
        underway.add(request);
        program.after(request.drawNanos(), () -> complete(request));
    }

    private void complete(AioRequest request) {
        if (underway.remove(request)) {
            events.add(new Event(request.data(), request.address, request.carryOut().raw()));
            request.close();
            wakeWaiters();
        }
    }

    int completed() {
        return events.size();
    }

    /// Writes an array of `struct io_event`.
    ///
    /// @return its length
    int take(Memory memory, long to, long most) {
        int count = (int) Math.min(most, events.size());
        for (int i = 0; i < count; i++) {
            Event event = events.element();
            memory.putLongs(to + (long) i * IoEvent.SIZE, event.data, event.iocb, event.result, 0);
            events.remove();
        }
        return count;
    }

    @Override
    public int ready() {
        return events.isEmpty() ? 0 : POLLIN;
    }

    @Override
    public void close() {
        underway.forEach(AioRequest::close);
        underway.clear();
        wakeWaiters();
    }
}
