package dev.ordeal.virtual.kernel.fd;

import java.util.ArrayDeque;

/// Bytes on their way from one end to the other, as many as there is room for.
public final class Bytes {
    private final ArrayDeque<byte[]> parts = new ArrayDeque<>();
    private final int most;
    private int taken;
    private int size;

    public Bytes(int most) {
        this.most = most;
    }

    public int size() {
        return size;
    }

    public int room() {
        return Math.max(0, most - size);
    }

    public void add(byte[] bytes) {
        if (bytes.length > 0) {
            parts.add(bytes);
            size += bytes.length;
        }
    }

    void clear() {
        parts.clear();
        taken = 0;
        size = 0;
    }

    /// The first bytes, which stay there.
    public byte[] peek(int atMost) {
        byte[] out = new byte[Math.min(atMost, size)];
        int done = 0;
        int from = taken;
        for (byte[] each : parts) {
            int part = Math.min(each.length - from, out.length - done);
            System.arraycopy(each, from, out, done, part);
            done += part;
            from = 0;
        }
        return out;
    }

    public byte[] take(int atMost) {
        byte[] out = new byte[Math.min(atMost, size)];
        for (int done = 0; done < out.length; ) {
            byte[] first = parts.element();
            int part = Math.min(first.length - taken, out.length - done);
            System.arraycopy(first, taken, out, done, part);
            done += part;
            taken += part;
            if (taken == first.length) {
                parts.remove();
                taken = 0;
            }
        }
        size -= out.length;
        return out;
    }
}
