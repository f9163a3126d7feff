package dev.ordeal.virtual.world;

import java.util.Arrays;

/// What one machine sent to another with one write or packet, and what became of it. The head of an HTTP message and its body count as
/// one, and its headers are left out, because they would fill the beginning that is kept.
final class Message {
    static final int KEPT_BYTES = 160;

    /// The end of a longer head is not looked for.
    private static final int LONGEST_HEAD = 2_048;

    private static final byte[] HTTP = {'H', 'T', 'T', 'P', '/', '1', '.'};
    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] HEAD_END = {'\r', '\n', '\r', '\n'};

    /// Why a message did not simply arrive.
    enum Trouble {
        NONE,
        /// A cut held it back. It may have arrived later.
        HELD,
        /// A cut stopped a packet, or an attempt to connect.
        DROPPED,
        /// A fault delayed it on its way.
        LATE,
        /// A fault dropped a packet.
        LOST,
        /// A fault delivered a packet once more. This is the copy.
        REPEATED,
        /// Only a part of it arrived before its connection ended.
        TRUNCATED,

        /// The other side no longer knew its connection.
        FORGOTTEN,

        /// Nobody listened for a connection.
        REFUSED,
        /// The receiver had closed the connection, or had ended.
        UNREAD
    }

    /// A socket.
    record End(String machine, int port) {}

    final long sentNanos;
    final End from;
    final End to;
    private byte[] beginning = new byte[0];
    private int size;
    private int partsUnderway;
    private boolean lacksBody;

    /// Negative: it has not arrived.
    private long arrivedNanos = -1;

    Trouble trouble = Trouble.NONE;

    Message(long sentNanos, End from, End to) {
        this.sentNanos = sentNanos;
        this.from = from;
        this.to = to;
    }

    /// Whether these bytes, which are the next on its connection, are its body.
    boolean goesOnWith(byte[] bytes) {
        return lacksBody && lengthOfHead(bytes) == 0;
    }

    void add(byte[] bytes) {
        int head = lengthOfHead(bytes);
        if (head > 0) {
            keep(bytes, 0, find(LINE_END, bytes, head) + 1);
        }
        keep(bytes, head, bytes.length);
        lacksBody = head > 0 && head == bytes.length;
        size += bytes.length;
        partsUnderway++;
        arrivedNanos = -1;
    }

    void partArrives(long nanos) {
        if (--partsUnderway == 0) {
            arrivedNanos = nanos;
        }
    }

    long arrivedNanos() {
        return arrivedNanos;
    }

    int size() {
        return size;
    }

    /// The beginning in printable ASCII: a space for white space, and a dot for each other byte.
    String text() {
        StringBuilder text = new StringBuilder(beginning.length);
        for (byte each : beginning) {
            if (each >= ' ' && each <= '~') {
                text.append((char) each);
            } else {
                text.append(each == '\r' || each == '\n' || each == '\t' ? ' ' : '.');
            }
        }
        return text.toString().strip();
    }

    private void keep(byte[] bytes, int start, int end) {
        int kept = beginning.length;
        int more = Math.min(end - start, KEPT_BYTES - kept);
        beginning = Arrays.copyOf(beginning, kept + more);
        System.arraycopy(bytes, start, beginning, kept, more);
    }

    /// 0 if the bytes do not begin with the whole head of an HTTP message.
    private static int lengthOfHead(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] < 'A' || bytes[0] > 'Z') {
            return 0;
        }
        int limit = Math.min(bytes.length, LONGEST_HEAD);
        if (find(HTTP, bytes, find(LINE_END, bytes, limit)) < 0) {
            return 0;
        }
        int end = find(HEAD_END, bytes, limit);
        return end < 0 ? 0 : end + HEAD_END.length;
    }

    /// The first place of `wanted` before `limit`, or -1.
    private static int find(byte[] wanted, byte[] bytes, int limit) {
        for (int at = 0; at + wanted.length <= limit; at++) {
            if (bytes[at] == wanted[0]
                    && Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length)) {
                return at;
            }
        }
        return -1;
    }
}
