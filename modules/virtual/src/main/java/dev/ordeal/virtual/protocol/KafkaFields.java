package dev.ordeal.virtual.protocol;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/// Reads the body of a Kafka request or response. Flexible versions (KIP-482) have varints as lengths, and tagged fields after each
/// structure.
final class KafkaFields {
    private static final int MAX_RECORDS = 5;
    private static final int COMPRESSION = 0x07;
    private static final int CONTROL_BATCH = 0x20;

    private final ByteBuffer bytes;
    private final int version;
    private final boolean isFlexible;

    KafkaFields(ByteBuffer bytes, int version, boolean isFlexible) {
        this.bytes = bytes;
        this.version = version;
        this.isFlexible = isFlexible;
    }

    boolean since(int firstVersion) {
        return version >= firstVersion;
    }

    void skip(int length) {
        bytes.position(bytes.position() + length);
    }

    /// Skips a field that was added in this version.
    void skipSince(int firstVersion, int length) {
        skip(since(firstVersion) ? length : 0);
    }

    boolean bool() {
        return bytes.get() != 0;
    }

    int int16() {
        return bytes.getShort();
    }

    int int32() {
        return bytes.getInt();
    }

    long int64() {
        return bytes.getLong();
    }

    UUID uuid() {
        return new UUID(int64(), int64());
    }

    /// Empty for null, as are [#bytes] and arrays.
    String string() {
        return Texts.of(Input.field(bytes, Math.max(0, isFlexible ? length() : int16())));
    }

    ByteBuffer bytes() {
        return Input.field(bytes, length());
    }

    int length() {
        return Math.max(0, isFlexible ? (int) Input.varint(bytes) - 1 : int32());
    }

    /// An array of structures. Of a message whose end was not kept, it has those that begin in time.
    <T> List<T> structures(Supplier<T> structure) {
        List<T> all = new ArrayList<>();
        for (int left = length(); left > 0 && bytes.hasRemaining(); left--) {
            all.add(structure.get());
            skipTaggedFields();
        }
        return all;
    }

    void skipStructures(Runnable structure) {
        for (int left = length(); left > 0; left--) {
            structure.run();
            skipTaggedFields();
        }
    }

    void skipTaggedFields() {
        for (long left = isFlexible && bytes.hasRemaining() ? Input.varint(bytes) : 0;
                left > 0;
                left--) {
            Input.varint(bytes);
            Input.field(bytes, (int) Input.varint(bytes));
        }
    }

    /// The keys and values of the first records in some batches, without the markers of transactions.
    List<String> records() {
        ByteBuffer batches = bytes();
        List<String> records = new ArrayList<>();
        // A response may end in the middle of a batch.
        while (batches.remaining() >= 26 && records.size() <= MAX_RECORDS) {
            batches.getLong();
            ByteBuffer batch = Input.field(batches, batches.getInt());
            int attributes = batch.getShort(9);
            if (batch.get(4) < 2) {
                records.add("(old message format)");
            } else if ((attributes & COMPRESSION) != 0) {
                records.add("(compressed)");
            } else if ((attributes & CONTROL_BATCH) == 0 && batch.limit() > 49) {
                batch.position(49);
                while (batch.hasRemaining() && records.size() <= MAX_RECORDS) {
                    records.add(record(sized(batch)));
                }
            }
        }
        if (records.size() > MAX_RECORDS) {
            records.set(MAX_RECORDS, "…");
        }
        return records;
    }

    private static String record(ByteBuffer record) {
        // The attributes, the timestamp and the offset.
        record.get();
        Input.varint(record);
        Input.varint(record);
        String key = Texts.of(sized(record));
        String value = Texts.of(sized(record));
        return key.isEmpty() ? value : key + ": " + value;
    }

    /// Inside a batch, lengths are zigzag-encoded, and -1 means null.
    private static ByteBuffer sized(ByteBuffer from) {
        long length = Input.varint(from);
        return Input.field(from, (length & 1) == 0 ? (int) (length >>> 1) : 0);
    }
}
