package dev.ordeal.virtual.kernel.patch;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Scratch;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.Set;

/// The memory of a process, with the right to write over its code.
public final class AddressSpace {
    private static final Scratch CODE = new Scratch(512);

    final int hostPid;
    public final Memory memory;

    /// The regions of code that [Preparation] has seen.
    public final Set<Long> scanned = new HashSet<>();

    private int memoryFile = -1;

    public AddressSpace(int hostPid) {
        this.hostPid = hostPid;
        memory = new Memory(hostPid);
    }

    /// Writes anywhere, also over code.
    void write(long at, byte... bytes) {
        CODE.put(bytes, 0, bytes.length);
        long written =
                Linux.call(SystemCall.PWRITE64, memoryFile(), CODE.address, bytes.length, at);
        if (written != bytes.length) {
            throw new IllegalStateException(
                    "cannot prepare the process "
                            + hostPid
                            + ": a write to /proc/PID/mem returned "
                            + Errno.ofRaw(written));
        }
    }

    void jump(long from, long to) {
        write(
                from,
                ByteBuffer.allocate(5)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put((byte) 0xe9)
                        .putInt((int) (to - from - 5))
                        .array());
    }

    /// Its memory as a file, by which also code can be written.
    private int memoryFile() {
        if (memoryFile < 0) {
            memoryFile = Linux.open("/proc/" + hostPid + "/mem", O_RDWR);
        }
        return memoryFile;
    }

    public void close() {
        if (memoryFile >= 0) {
            Linux.close(memoryFile);
            memoryFile = -1;
        }
    }
}
