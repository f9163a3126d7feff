package dev.ordeal.nemesis.virtual;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// Bytes on their way from one simulated process to another, which reads them here.
final class Pipe extends InputStream {
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private boolean over;

    /// Where the other process writes, without blocking.
    final OutputStream output =
            new OutputStream() {
                @Override
                public void write(int value) {
                    add(new byte[] {(byte) value});
                }

                @Override
                public void write(byte[] bytes, int from, int count) {
                    add(Arrays.copyOfRange(bytes, from, from + count));
                }

                @Override
                public void close() {
                    end();
                }
            };

    void add(String line) {
        add((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private synchronized void add(byte[] bytes) {
        if (bytes.length > 0) {
            waiting.add(bytes);
            notifyAll();
        }
    }

    synchronized void end() {
        over = true;
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] bytes, int from, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        while (waiting.isEmpty()) {
            if (over) {
                return -1;
            }
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
        byte[] next = waiting.remove();
        int taken = Math.min(count, next.length);
        System.arraycopy(next, 0, bytes, from, taken);
        if (taken < next.length) {
            waiting.addFirst(Arrays.copyOfRange(next, taken, next.length));
        }
        return taken;
    }

    @Override
    public synchronized int available() {
        return waiting.stream().mapToInt(some -> some.length).sum();
    }
}
