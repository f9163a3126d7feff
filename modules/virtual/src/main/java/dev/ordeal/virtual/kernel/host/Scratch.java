package dev.ordeal.virtual.kernel.host;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Memory outside of the heap, which system calls read and write.
public final class Scratch {
    private final ByteBuffer bytes;

    /// Where it is, for a system call.
    public final long address;

    public Scratch(int size) {
        this(ByteBuffer.allocateDirect(size));
    }

    public Scratch(ByteBuffer direct) {
        bytes = direct.order(ByteOrder.LITTLE_ENDIAN);
        address = Linux.address(bytes);
    }

    public int size() {
        return bytes.capacity();
    }

    public short getShort(int at) {
        return bytes.getShort(at);
    }

    public int getInt(int at) {
        return bytes.getInt(at);
    }

    public long getLong(int at) {
        return bytes.getLong(at);
    }

    public Scratch putInt(int at, int value) {
        bytes.putInt(at, value);
        return this;
    }

    public Scratch putInts(int at, int first, int second) {
        return putLong(at, (long) second << 32 | Integer.toUnsignedLong(first));
    }

    public Scratch putLong(int at, long value) {
        bytes.putLong(at, value);
        return this;
    }

    void clear() {
        for (int at = 0; at < size(); at += 8) {
            bytes.putLong(at, 0);
        }
    }

    public void put(byte[] from, int start, int size) {
        bytes.put(0, from, start, size);
    }

    void get(byte[] to, int start, int size) {
        bytes.get(0, to, start, size);
    }

    public void put(int at, byte[] from) {
        bytes.put(at, from);
    }

    public byte[] bytes(int size) {
        return bytes(0, size);
    }

    public byte[] bytes(int at, int size) {
        byte[] copy = new byte[size];
        bytes.get(at, copy);
        return copy;
    }

    /// Writes a text that ends with a zero.
    ///
    /// @return its address
    long text(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        if (encoded.length >= size()) {
            throw new IllegalArgumentException("this path is too long: " + text);
        }
        bytes.put(0, encoded).put(encoded.length, (byte) 0);
        return address;
    }

    /// Writes a list of texts as C has it: their addresses, a zero, and then the texts.
    ///
    /// @return its address
    long texts(List<String> texts) {
        int next = Long.BYTES * (texts.size() + 1);
        for (int i = 0; i < texts.size(); i++) {
            byte[] encoded = (texts.get(i) + '\0').getBytes(StandardCharsets.UTF_8);
            if (next + encoded.length > size()) {
                throw new IllegalArgumentException("this is too long: " + texts.getFirst() + " …");
            }
            bytes.putLong(Long.BYTES * i, address + next).put(next, encoded);
            next += encoded.length;
        }
        bytes.putLong(Long.BYTES * texts.size(), 0);
        return address;
    }
}
