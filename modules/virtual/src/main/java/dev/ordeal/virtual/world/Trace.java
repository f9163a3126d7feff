package dev.ordeal.virtual.world;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// What happened in a run, as one number, and as a file if somebody asks for it.
final class Trace {
    private long digest = 0xcbf29ce484222325L;
    private @Nullable Steps steps;

    void writeTo(Path file) {
        steps = new Steps(file);
    }

    long digest() {
        return digest;
    }

    void mix(long value) {
        digest = (digest ^ value) * 0x100000001b3L;
        digest ^= digest >>> 29;
    }

    void step(long nanos, Strand strand, int others) {
        mix(nanos);
        mix(strand.number);
        if (steps != null) {
            steps.step(nanos, strand, others);
        }
    }

    void note(long nanos, String node, String what) {
        mix(what.hashCode());
        if (steps != null) {
            steps.note(nanos, node, what);
        }
    }

    void close() {
        if (steps != null) {
            steps.close();
        }
    }
}
