package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.Batchable;
import dev.ordeal.virtual.kernel.fd.Epoll;
import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The calls of a turn that a process answers itself, because each way to the supervisor and back costs more than the call. Nothing else
/// runs during a turn, so it is known beforehand what a connection has to read, that it has room, and that a poll has nothing to tell.
/// That is offered in shared memory, and `batch.c` lists there what the program made of it. Then the calls are carried out in their order,
/// and the run is the same as if each had come alone.
public final class Batch {

    // `struct batch`
    private static final int MOST_OFFERS = 24;
    private static final int MOST_CALLS = 32;
    private static final int MOST_BYTES = 48 << 10;
    private static final int OFFER_BYTES = 16;
    private static final int CALL_BYTES = 24;
    private static final int CALLS_LEFT = 3 * SharedMemory.PAGE;
    private static final int QUIET_POLL = CALLS_LEFT + 4;
    private static final int OFFERS_MADE = CALLS_LEFT + 8;
    private static final int CALLS_MADE = CALLS_LEFT + 12;
    private static final int BYTES_USED = CALLS_LEFT + 16;
    private static final int OFFERS = CALLS_LEFT + 24;
    private static final int CALLS = OFFERS + MOST_OFFERS * OFFER_BYTES;
    private static final int BYTES = CALLS + MOST_CALLS * CALL_BYTES;

    /// More is read by calls of its own, and not copied for each turn until then.
    private static final int MOST_UNREAD = 4096;

    private static final Scratch SHARED = SharedMemory.BYTES;

    private record Connection(int fd, Batchable socket) {}

    private final LinuxProcess process;

    /// Those that it has used lately, the oldest first.
    private final List<Connection> connections = new ArrayList<>();

    private @Nullable Epoll poll;
    private int pollDescriptor;
    private long closingsSeen;
    private boolean isOpen;

    /// Whether a call of the batch that was closed last has read or written something.
    boolean hasMovedData;

    Batch(LinuxProcess process) {
        this.process = process;
    }

    /// To be called outside of a simulation, where files are real.
    public static void load() {
        SHARED.put(SharedMemory.BATCH_ENTRY, Launcher.resource("batch-x86_64"));
    }

    /// Offers what the next calls of a thread may need, which is about to get an answer.
    void open(LinuxThread thread, int mostCalls) {
        forgetClosed();
        learn(thread);
        int used = 0;
        int at = OFFERS;
        for (int i = 0; i < connections.size(); i++, at += OFFER_BYTES) {
            Connection each = connections.get(i);
            boolean isPlain = each.socket.isPlain();
            int unread = each.socket.available();
            boolean canRead = isPlain && unread <= Math.min(MOST_UNREAD, MOST_BYTES - used);
            int from = canRead ? used : -1;
            if (canRead && unread > 0) {
                SHARED.put(BYTES + used, each.socket.unread());
                used += unread;
            }
            boolean canWrite = isPlain && each.socket.room() >= MOST_BYTES;
            SHARED.putInts(at, each.fd, from).putInts(at + 8, used, canWrite ? 1 : 0);
        }
        SHARED.putInt(QUIET_POLL, poll != null && poll.ready() == 0 ? pollDescriptor : -1);
        SHARED.putInt(OFFERS_MADE, connections.size());
        SHARED.putInt(CALLS_MADE, 0).putInt(BYTES_USED, used);
        SHARED.putInt(CALLS_LEFT, Math.min(mostCalls, MOST_CALLS));
        isOpen = true;
    }

    private void forgetClosed() {
        FdTable descriptors = process.fds;
        if (closingsSeen != descriptors.closings) {
            closingsSeen = descriptors.closings;
            connections.removeIf(each -> !each.socket.equals(descriptors.get(each.fd)));
            poll = descriptors.get(pollDescriptor) == poll ? poll : null;
        }
    }

    /// A call that came alone shows what is worth an offer.
    private void learn(LinuxThread thread) {
        int fd = (int) thread.arguments[0];
        if (thread.call == SystemCall.EPOLL_PWAIT) {
            poll = process.fds.get(fd) instanceof Epoll found ? found : null;
            pollDescriptor = fd;
        } else if ((thread.call == SystemCall.READ || thread.call == SystemCall.WRITE)
                && process.fds.get(fd) instanceof Batchable socket) {
            connections.removeIf(each -> each.socket.equals(socket));
            if (connections.size() == MOST_OFFERS) {
                connections.removeFirst();
            }
            connections.add(new Connection(fd, socket));
        }
    }

    /// Carries out the calls that were answered since the offer, when the thread stands still again or has ended.
    ///
    /// @return their number
    int close() {
        hasMovedData = false;
        if (!isOpen) {
            return 0;
        }
        isOpen = false;
        SHARED.putInt(CALLS_LEFT, 0);
        int count = SHARED.getInt(CALLS_MADE);
        for (int at = CALLS; at < CALLS + count * CALL_BYTES; at += CALL_BYTES) {
            int call = SHARED.getInt(at);
            int answer = SHARED.getInt(at + 4);
            process.program.sharedClock.catchUp(SHARED.getLong(at + 16));
            if (answer > 0) {
                hasMovedData = true;
                Batchable socket = connections.get(SHARED.getInt(at + 8)).socket;
                Result done =
                        call == SystemCall.READ.number
                                ? socket.skip(answer)
                                : write(
                                        socket,
                                        SHARED.bytes(BYTES + SHARED.getInt(at + 12), answer));
                if (done.raw() != answer) {
                    throw new IllegalStateException(
                            process + " was told " + answer + " by a call that gives " + done);
                }
            }
            process.program.traceCall(call, answer);
        }
        return count;
    }

    private Result write(Batchable socket, byte[] bytes) {
        Program program = process.program;
        Endpoint connection = socket.endpoint();
        if (program.isWatched && program.events().areWanted() && connection != null) {
            Event event =
                    CallEvents.ofMessage(program, connection, bytes, bytes.length, () -> bytes);
            if (event != null) {
                var _ = program.events().report(event);
            }
        }
        return socket.writeBytes(bytes);
    }
}
