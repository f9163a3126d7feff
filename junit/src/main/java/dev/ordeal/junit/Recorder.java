package dev.ordeal.junit;

import static java.util.Comparator.comparingLong;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.NemesisEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records the calls of clients and their results. Each client has its own recording, so that recording does not synchronize them.
public final class Recorder {
    private static final int ERROR_LENGTH = 200;

    /// @param line writes it
    record Event(long nanos, Consumer<HistoryLog> line) {}

    final long originNanos;
    private final boolean alone;
    final AtomicLong processes = new AtomicLong();
    final AtomicLong values = new AtomicLong();
    final AtomicLong succeeded = new AtomicLong();
    private final Queue<List<Event>> parts = new ConcurrentLinkedQueue<>();
    private final List<Event> nemesis = new ArrayList<>();
    private final List<Class<? extends Throwable>> noEffect = new ArrayList<>();
    final Meeting meeting;
    volatile @Nullable Throwable firstThrown;

    /// Null unless the test has nodes for faults. It is set before clients start their calls.
    @Nullable OwnClients watcher;

    public Recorder() {
        this(false);
    }

    /// @param alone whether it is in virtual time, which begins with 0, and where the seed decides which calls overlap
    Recorder(boolean alone) {
        this.alone = alone;
        meeting = new Meeting(!alone);
        originNanos = alone ? 0 : System.nanoTime();
    }

    /// Names exceptions after which a call certainly had no effect and never will, such as a refused connection. After any other
    /// exception the outcome is unknown.
    public synchronized Recorder noEffect(Collection<Class<? extends Throwable>> exceptions) {
        noEffect.addAll(exceptions);
        return this;
    }

    /// A client, for one thread at a time.
    ///
    /// @param seed of its random numbers
    public RecordedClient client(long seed) {
        // The runner reads the calls while clients add more. In virtual time, one thread runs at a
        // time.
        List<Event> part =
                alone ? new ArrayList<>() : Collections.synchronizedList(new ArrayList<>());
        parts.add(part);
        meeting.join();
        return new RecordedClient(this, part, seed);
    }

    /// Reports all further successful calls to the returned object.
    OwnClients watchClients() {
        watcher = new OwnClients(this);
        return watcher;
    }

    long nanos() {
        return System.nanoTime() - originNanos;
    }

    synchronized boolean hadNoEffect(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> noEffect.stream().anyMatch(type -> type.isInstance(cause)));
    }

    void thrown(Throwable thrown) {
        if (firstThrown == null) {
            firstThrown = thrown;
        }
    }

    synchronized void nemesis(NemesisEvent event) {
        nemesis.add(new Event(event.timeNanos(), log -> log.nemesis(event)));
    }

    /// The history so far. Clients must have ended.
    public History history() {
        HistoryInMemory memory = new HistoryInMemory();
        writeTo(memory);
        return memory.history();
    }

    /// Writes the history so far as JSON lines. Clients must have ended.
    public void writeTo(Path file) {
        try (HistoryWriter writer = new HistoryWriter(file)) {
            writeTo(writer);
        }
    }

    private synchronized void writeTo(HistoryLog log) {
        Stream<Event> calls = parts.stream().flatMap(part -> List.copyOf(part).stream());
        Stream.concat(calls, nemesis.stream())
                .sorted(comparingLong(Event::nanos))
                .forEach(event -> event.line().accept(log));
    }

    boolean isEmpty() {
        return parts.stream().allMatch(List::isEmpty);
    }

    static String error(Throwable thrown) {
        String type = thrown.getClass().getSimpleName();
        String text = thrown.getMessage() == null ? type : type + ": " + thrown.getMessage();
        return text.length() > ERROR_LENGTH ? text.substring(0, ERROR_LENGTH) : text;
    }
}
