package dev.ordeal.junit;

import dev.ordeal.checker.history.History;
import dev.ordeal.workloads.run.load.ExternalClients;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// What the runner sees of the test's own clients while it injects faults. For any thread.
final class OwnClients implements ExternalClients {
    private final Recorder recorder;
    private final AtomicLong answers = new AtomicLong();

    /// By the name of an operation, when its latest successful call began.
    private final Map<String, Long> servedNanos = new ConcurrentHashMap<>();

    /// The clients of [Ordeal#run] that have steps left to make; negative until it is called.
    private final AtomicInteger unfinished = new AtomicInteger(-1);

    private volatile boolean hasChanged;
    private volatile boolean haveStopped;

    OwnClients(Recorder recorder) {
        this.recorder = recorder;
    }

    /// Notes that so many clients begin to repeat a step. Earlier calls have prepared the test, and may never come again.
    void noteStarted(int clients) {
        servedNanos.clear();
        unfinished.set(clients);
    }

    /// Notes that one client has made as many steps as the test has asked for.
    void noteFinished() {
        unfinished.decrementAndGet();
    }

    void noteStopped() {
        haveStopped = true;
    }

    /// Notes a call that has succeeded.
    void noteServed(String f, boolean onlyReads, long beganNanos) {
        servedNanos.merge(f, beganNanos, Math::max);
        if (!onlyReads) {
            hasChanged = true;
        }
        // Many systems answer reads before they have recovered.
        if (!onlyReads || !hasChanged) {
            answers.incrementAndGet();
        }
    }

    @Override
    public long answers() {
        return answers.get();
    }

    @Override
    public boolean haveFinished() {
        return unfinished.get() == 0;
    }

    @Override
    public boolean haveStopped() {
        return haveStopped;
    }

    @Override
    public boolean areServedSince(long nanos) {
        return servedNanos.values().stream().allMatch(began -> began >= nanos);
    }

    @Override
    public History history() {
        return recorder.history();
    }
}
