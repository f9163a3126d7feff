package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.ESRCH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.IOV_MAX;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Structs.Rusage;
import dev.ordeal.virtual.kernel.abi.Structs.Timespec;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The memory of one process, as its system calls mean it.
///
/// @param process its number, as the supervisor sees it
public record Memory(int process) {
    /// The program gave an address at which it has no memory: the call is answered so.
    public static final class BadAddress extends RuntimeException {
        BadAddress(long address) {
            super("no memory at " + Long.toHexString(address), null, false, false);
        }
    }

    /// The program gave a `struct timespec` that is out of range: the call fails with `EINVAL`.
    public static final class BadTime extends RuntimeException {
        BadTime() {
            super(null, null, false, false);
        }
    }

    /// A process has ended while it was looked at.
    public static final class Gone extends RuntimeException {
        Gone(int process) {
            super("process " + process + " has ended", null, false, false);
        }
    }

    /// Programs say "for ever" with the greatest number, which has no room in nanoseconds.
    private static final long MOST_SECONDS = 4_000_000_000L;

    private static final int PIECE = 1 << 20;
    private static final int PAGE = 4096;
    private static final Scratch BUFFER = new Scratch(PIECE);
    private static final Scratch HERE = new Scratch(16);
    private static final Scratch THERE = new Scratch(16);

    private static final SystemCall READ = SystemCall.PROCESS_VM_READV;
    private static final SystemCall WRITE = SystemCall.PROCESS_VM_WRITEV;

    private void move(SystemCall direction, long address, int size) {
        HERE.putLong(0, BUFFER.address).putLong(8, size);
        THERE.putLong(0, address).putLong(8, size);
        long moved = Linux.call(direction, process, HERE.address, 1, THERE.address, 1, 0);
        if (ESRCH.is(moved)) {
            throw new Gone(process);
        }
        if (EPERM.is(moved) || ENOSYS.is(moved)) {
            throw new HostException(
                    "reach the memory of a program", direction.toString(), Errno.ofRaw(moved));
        }
        if (moved != size) {
            throw new BadAddress(address);
        }
    }

    // Reading

    public int i32(long address) {
        move(READ, address, 4);
        return BUFFER.getInt(0);
    }

    public long i64(long address) {
        move(READ, address, 8);
        return BUFFER.getLong(0);
    }

    public byte[] bytes(long address, int size) {
        byte[] bytes = new byte[size];
        for (int done = 0; done < size; done += PIECE) {
            int part = Math.min(PIECE, size - done);
            move(READ, address + done, part);
            BUFFER.get(bytes, done, part);
        }
        return bytes;
    }

    public byte[] bytes(MemoryMap.Region region) {
        return bytes(region.from(), readableBytes(region));
    }

    /// A mapping may reach beyond the end of its file, as the first one of an older library does.
    public int readableBytes(MemoryMap.Region region) {
        int readable = 0;
        int most = (int) (Math.min(region.to() - region.from(), Integer.MAX_VALUE) / PAGE);
        for (int pages = most; readable < most; pages = (readable + most + 1) / 2) {
            try {
                move(READ, region.from() + (long) pages * PAGE - 1, 1);
                readable = pages;
            } catch (BadAddress beyondTheFile) {
                most = pages - 1;
            }
        }
        return readable * PAGE;
    }

    /// A structure, to take numbers out of it.
    public ByteBuffer structure(long address, int size) {
        return ByteBuffer.wrap(bytes(address, size)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// A text that ends with a zero.
    public String text(long address) {
        return text(address, StandardCharsets.UTF_8);
    }

    private String text(long address, Charset charset) {
        byte[] bytes = {};
        for (long at = address; bytes.length < 16 * PAGE; ) {
            byte[] part = bytes(at, (int) (PAGE - (at & (PAGE - 1))));
            int end = 0;
            while (end < part.length && part[end] != 0) {
                end++;
            }
            int before = bytes.length;
            bytes = Arrays.copyOf(bytes, before + end);
            System.arraycopy(part, 0, bytes, before, end);
            if (end < part.length) {
                break;
            }
            at += part.length;
        }
        return new String(bytes, charset);
    }

    /// Seconds and nanoseconds, in nanoseconds.
    public long nanos(long address) {
        long nanos = time(address, 1);
        long nsec = BUFFER.getLong(Timespec.TV_NSEC);
        if (BUFFER.getLong(Timespec.TV_SEC) < 0 || nsec < 0 || nsec >= 1_000_000_000L) {
            throw new BadTime();
        }
        return nanos;
    }

    /// Seconds and microseconds, in nanoseconds.
    public long micros(long address) {
        return time(address, 1_000);
    }

    private long time(long address, int unit) {
        move(READ, address, 16);
        return Math.min(BUFFER.getLong(0), MOST_SECONDS) * 1_000_000_000L
                + BUFFER.getLong(8) * unit;
    }

    // Writing

    public void put(long address, byte[] bytes, int from, int size) {
        for (int done = 0; done < size; done += PIECE) {
            int part = Math.min(PIECE, size - done);
            BUFFER.put(bytes, from + done, part);
            move(WRITE, address + done, part);
        }
    }

    public void put(long address, byte[] bytes) {
        put(address, bytes, 0, bytes.length);
    }

    public void putInt(long address, int value) {
        BUFFER.putInt(0, value);
        move(WRITE, address, 4);
    }

    public void putInts(long address, int first, int second) {
        BUFFER.putInt(0, first).putInt(4, second);
        move(WRITE, address, 8);
    }

    public void putLongs(long address, long... values) {
        for (int i = 0; i < values.length; i++) {
            BUFFER.putLong(8 * i, values[i]);
        }
        move(WRITE, address, 8 * values.length);
    }

    /// As seconds and nanoseconds.
    public void putNanos(long address, long nanos) {
        putLongs(
                address,
                Math.floorDiv(nanos, 1_000_000_000L),
                Math.floorMod(nanos, 1_000_000_000L));
    }

    /// As seconds and microseconds.
    public void putMicros(long address, long nanos) {
        putLongs(address, nanos / 1_000_000_000L, nanos % 1_000_000_000L / 1_000);
    }

    /// As the user time in a `struct rusage` that is empty otherwise.
    public void putRusage(long address, long nanos) {
        put(address, new byte[Rusage.SIZE]);
        putMicros(address + Rusage.RU_UTIME, nanos);
    }

    // Iovecs

    /// The pieces of memory that a call reads from or writes to, one after the other.
    public record Iovec(long address, int size) {
        /// Linux reads and writes no more in one call.
        public static final int MAX_RW_COUNT = 0x7fff_f000;

        /// The buffer of a call that has one address and one size.
        public static List<Iovec> single(long address, long size) {
            return List.of(new Iovec(address, Math.clamp(size, 0, MAX_RW_COUNT)));
        }
    }

    public List<Iovec> iovecs(long address, int count) {
        if (count < 0 || count > IOV_MAX) {
            throw new BadAddress(address);
        }
        ByteBuffer list = structure(address, 16 * count);
        List<Iovec> iovecs = new ArrayList<>(count);
        while (list.hasRemaining()) {
            long at = list.getLong();
            int size = (int) Math.min(list.getLong(), Integer.MAX_VALUE / 2);
            if (size > 0) {
                iovecs.add(new Iovec(at, size));
            }
        }
        return iovecs;
    }

    public byte[] gather(List<Iovec> iovecs) {
        if (iovecs.size() == 1) {
            return bytes(iovecs.getFirst().address, iovecs.getFirst().size);
        }
        byte[] all = new byte[size(iovecs)];
        int at = 0;
        for (Iovec each : iovecs) {
            System.arraycopy(bytes(each.address, each.size), 0, all, at, each.size);
            at += each.size;
        }
        return all;
    }

    public void scatter(List<Iovec> iovecs, byte[] bytes) {
        int done = 0;
        for (Iovec each : iovecs) {
            int size = Math.min(each.size, bytes.length - done);
            if (size <= 0) {
                return;
            }
            put(each.address, bytes, done, size);
            done += size;
        }
    }

    /// What is left of the pieces behind so many bytes.
    public static List<Iovec> behind(List<Iovec> iovecs, int bytes) {
        if (bytes == 0) {
            return iovecs;
        }
        List<Iovec> rest = new ArrayList<>(iovecs.size());
        int left = bytes;
        for (Iovec each : iovecs) {
            if (left < each.size) {
                rest.add(new Iovec(each.address + left, each.size - left));
            }
            left = Math.max(0, left - each.size);
        }
        return rest;
    }

    public static int size(List<Iovec> iovecs) {
        int size = 0;
        for (int i = 0; i < iovecs.size(); i++) {
            size += iovecs.get(i).size;
        }
        return size;
    }
}
