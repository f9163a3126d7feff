package dev.ordeal.virtual.world;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/// A DNS query with one question, and the responses to it (RFC 1035, section 4.1). Additional records, such as that of EDNS, are ignored.
final class DnsQuery {
    static final int A = 1;
    static final int PTR = 12;
    static final int AAAA = 28;

    private static final int HEADER_BYTES = 12;
    private static final int RECORD_HEADER_BYTES = 12;
    private static final int MAX_LABEL = 63;
    private static final int MAX_NAME = 253;
    private static final int QR = 0x8000;
    private static final int OPCODE = 0x7800;
    private static final int TC = 0x200;
    private static final int RD = 0x100;
    private static final int RA = 0x80;
    private static final int NXDOMAIN = 3;
    private static final short CLASS_IN = 1;
    private static final short POINTER_TO_QUESTION = (short) (0xc000 | HEADER_BYTES);

    /// As Docker's.
    private static final int TTL_SECONDS = 600;

    /// In lower case, without a dot at the end.
    final String name;

    final int type;

    /// The header and the question, which a response repeats.
    private final byte[] head;

    private DnsQuery(String name, int type, byte[] head) {
        this.name = name;
        this.type = type;
        this.head = head;
    }

    /// Empty if the message is no such query.
    static Optional<DnsQuery> parse(byte[] message) {
        ByteBuffer fields = ByteBuffer.wrap(message);
        if (message.length <= HEADER_BYTES
                || (fields.getShort(2) & (QR | OPCODE)) != 0
                || fields.getShort(4) != 1) {
            return Optional.empty();
        }
        StringJoiner name = new StringJoiner(".");
        int at = HEADER_BYTES;
        while (message[at] != 0) {
            int length = message[at++] & 0xff;
            if (length > MAX_LABEL || at + length >= message.length) {
                return Optional.empty();
            }
            name.add(new String(message, at, length, ISO_8859_1).toLowerCase(Locale.ROOT));
            at += length;
        }
        int end = at + 1 + 2 * Short.BYTES;
        return end > message.length || name.length() > MAX_NAME
                ? Optional.empty()
                : Optional.of(
                        new DnsQuery(
                                name.toString(),
                                fields.getChar(at + 1),
                                Arrays.copyOf(message, end)));
    }

    /// A name as the data of a record.
    static byte[] encode(String name) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String label : (name + ".").split("\\.", -1)) {
            int length = Math.min(label.length(), MAX_LABEL);
            bytes.write(length);
            bytes.write(label.getBytes(ISO_8859_1), 0, length);
        }
        return bytes.toByteArray();
    }

    byte[] noSuchName() {
        return response(NXDOMAIN, List.of());
    }

    /// A response with as many of the records as fit. It is marked as truncated if some do not.
    ///
    /// @param records the data of each, of the type of the question
    byte[] answer(List<byte[]> records, int maxBytes) {
        int count = records.size();
        while (size(records.subList(0, count)) > maxBytes) {
            count--;
        }
        return response(count < records.size() ? TC : 0, records.subList(0, count));
    }

    private int size(List<byte[]> records) {
        return head.length
                + records.stream().mapToInt(data -> RECORD_HEADER_BYTES + data.length).sum();
    }

    private byte[] response(int flags, List<byte[]> records) {
        ByteBuffer response = ByteBuffer.allocate(size(records)).put(head);
        response.putShort(2, (short) (QR | (response.getShort(2) & RD) | RA | flags));
        response.putShort(6, (short) records.size()).putInt(8, 0);
        for (byte[] data : records) {
            response.putShort(POINTER_TO_QUESTION).putShort((short) type).putShort(CLASS_IN);
            response.putInt(TTL_SECONDS).putShort((short) data.length).put(data);
        }
        return response.array();
    }
}
