package dev.ordeal.virtual.kernel.process;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// Tells a loop that counts while it waits for another thread from long work, between two system calls of a thread. One look cannot:
/// both repeat a few instructions. Taking work for waiting lets others go on at a moment that depends on the speed of the host.
final class CountingLoops {
    private static final long LEAST_NANOS = 4_000_000_000L;

    /// When each loop was first seen, by its place.
    private final Map<ByteBuffer, Long> firstSeen = new HashMap<>();

    private long mostResidentBytes;

    /// Whether the thread has been in this one loop for seconds, without touching new memory as a JVM does that prepares its heap.
    ///
    /// @param userNanos its CPU time outside of the kernel, which a busy host inflates least
    boolean isWaiting(byte[] place, long userNanos, long residentBytes) {
        if (residentBytes > mostResidentBytes) {
            mostResidentBytes = residentBytes;
            firstSeen.clear();
        }
        return userNanos - firstSeen.computeIfAbsent(ByteBuffer.wrap(place), first -> userNanos)
                >= LEAST_NANOS;
    }
}
