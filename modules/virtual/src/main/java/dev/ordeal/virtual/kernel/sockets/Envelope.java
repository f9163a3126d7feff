package dev.ordeal.virtual.kernel.sockets;

import dev.ordeal.virtual.kernel.abi.Structs.Cmsghdr;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// What a program can learn beside the bytes that it receives: who sent them, how many there were, and control messages.
final class Envelope {
    /// A control message, such as descriptors or the address at which a packet arrived.
    @SuppressWarnings("ArrayRecordComponent") // It is read once, and never compared.
    record Cmsg(int level, int type, byte[] data) {

        /// The control messages that a program sends.
        static List<Cmsg> all(ByteBuffer control) {
            List<Cmsg> cmsgs = new ArrayList<>();
            for (int at = 0; at + Cmsghdr.SIZE <= control.limit(); ) {
                int end = at + Math.clamp(control.getLong(at), Cmsghdr.SIZE, control.limit() - at);
                byte[] data = new byte[end - at - Cmsghdr.SIZE];
                control.get(at + Cmsghdr.SIZE, data);
                cmsgs.add(
                        new Cmsg(
                                control.getInt(at + Cmsghdr.CMSG_LEVEL),
                                control.getInt(at + Cmsghdr.CMSG_TYPE),
                                data));
                at = aligned(end);
            }
            return cmsgs;
        }

        boolean is(int level, int type) {
            return this.level == level && this.type == type;
        }

        ByteBuffer numbers() {
            return ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    /// Empty for TCP, and for a socket without a name.
    byte[] sender = {};

    /// The size of the packet, of which the program may have got less; 0 for a stream.
    int packetSize;

    final List<Cmsg> cmsgs = new ArrayList<>(0);

    private static int aligned(int size) {
        return (size + 7) & ~7;
    }

    /// The control messages as a program reads them, cut off where there is no more room.
    byte[] control(int room) {
        ByteBuffer control = ByteBuffer.allocate(room).order(ByteOrder.LITTLE_ENDIAN);
        for (Cmsg each : cmsgs) {
            if (control.remaining() < Cmsghdr.SIZE) {
                break;
            }
            int size = Math.min(each.data.length, control.remaining() - Cmsghdr.SIZE);
            control.putLong(Cmsghdr.SIZE + (long) size).putInt(each.level).putInt(each.type);
            control.put(each.data, 0, size);
            control.position(Math.min(room, aligned(control.position())));
        }
        return Arrays.copyOf(control.array(), control.position());
    }

    /// How much room all control messages need.
    int controlSize() {
        int size = 0;
        for (Cmsg each : cmsgs) {
            size = aligned(size) + Cmsghdr.SIZE + each.data.length;
        }
        return size;
    }
}
