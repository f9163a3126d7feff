package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.InotifyEvent;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.host.Scratch;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Events of changed files (`inotify`). The kernel collects them in a real one, to which the program adds what it watches.
public final class Inotify extends FileDescription {
    private static final Scratch EVENTS = new Scratch(64 << 10);

    private final int real = Linux.inotifyInit();
    private int known;

    /// The kernel numbers renamed files across the whole machine.
    private final Map<Integer, Integer> cookies = new HashMap<>();

    @Override
    public int lookalike() {
        return real;
    }

    /// Looks for events after the kernel has carried out a call.
    public void poll() {
        int size = available();
        if (size > known) {
            wakeWaiters();
        }
        known = size;
    }

    @Override
    public int available() {
        return Linux.available(real);
    }

    @Override
    public int ready() {
        return available() > 0 ? POLLIN : 0;
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        if (available() == 0) {
            return BLOCKED;
        }
        int room = Math.min(Memory.size(to), EVENTS.size());
        long size = Linux.call(SystemCall.READ, real, EVENTS.address, room);
        if (size > 0) {
            byte[] bytes = EVENTS.bytes((int) size);
            ByteBuffer events = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0;
                    at < size;
                    at += InotifyEvent.SIZE + events.getInt(at + InotifyEvent.LEN)) {
                int rename = events.getInt(at + InotifyEvent.COOKIE);
                if (rename != 0) {
                    int own = cookies.computeIfAbsent(rename, each -> cookies.size() + 1);
                    events.putInt(at + InotifyEvent.COOKIE, own);
                }
            }
            memory.scatter(to, bytes);
        }
        known = available();
        return Result.ofRaw(size);
    }

    @Override
    public void close() {
        Linux.close(real);
    }
}
