package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A MySQL statement with the types of its parameters and columns, which are needed to read its values.
final class MySqlStatement {
    // enum_field_types. All other types are sent as strings.
    private static final int TINY = 1;
    private static final int SHORT = 2;
    private static final int LONG = 3;
    private static final int FLOAT = 4;
    private static final int DOUBLE = 5;
    private static final int TIMESTAMP = 7;
    private static final int LONGLONG = 8;
    private static final int INT24 = 9;
    private static final int DATE = 10;
    private static final int TIME = 11;
    private static final int DATETIME = 12;
    private static final int YEAR = 13;

    private static final int UNSIGNED_TYPE = 0x8000;
    private static final int UNSIGNED_FLAG = 0x20;
    private static final int NULL_COLUMN = 0xfb;

    final Sql sql;
    final List<String> columns = new ArrayList<>();
    private final List<Integer> columnTypes = new ArrayList<>();
    private final List<Integer> parameterTypes = new ArrayList<>();
    private final Map<Integer, String> longData = new HashMap<>();

    MySqlStatement(String text) {
        sql = Sql.ofMySql(text);
    }

    static MySqlStatement ofQuery(ByteBuffer packet, boolean hasAttributes) {
        if (hasAttributes) {
            int count = (int) lengthEncoded(packet);
            packet.get(); // The number of parameter sets is always 1.
            var _ = new MySqlStatement("").readParameters(packet, count, true);
        }
        return new MySqlStatement(new String(Input.bytes(packet), UTF_8));
    }

    void readLongData(ByteBuffer packet) {
        longData.merge(
                (int) packet.getChar(),
                Texts.of(packet),
                (start, more) -> Texts.cut(start + more, Texts.MAX_VALUE));
    }

    List<@Nullable String> readExecute(ByteBuffer packet, boolean hasAttributes) {
        packet.position(packet.position() + 5); // Flags and iteration count.
        int count =
                hasAttributes && packet.hasRemaining()
                        ? (int) lengthEncoded(packet)
                        : sql.questionMarks();
        return readParameters(packet, count, hasAttributes);
    }

    private List<@Nullable String> readParameters(ByteBuffer packet, int count, boolean haveNames) {
        BitSet nulls = BitSet.valueOf(Input.field(packet, (count + 7) / 8));
        if (count > 0 && packet.get() == 1) {
            parameterTypes.clear();
            for (int i = 0; i < count; i++) {
                parameterTypes.add((int) packet.getChar());
                if (haveNames) {
                    var _ = field(packet);
                }
            }
        }
        List<@Nullable String> values = new ArrayList<>();
        for (int i = 0; i < Math.min(count, parameterTypes.size()); i++) {
            values.add(
                    nulls.get(i) || longData.containsKey(i)
                            ? longData.remove(i)
                            : binary(packet, parameterTypes.get(i)));
        }
        return values;
    }

    void forgetColumns() {
        columns.clear();
        columnTypes.clear();
    }

    void readColumn(ByteBuffer packet) {
        for (int i = 0; i < 4; i++) {
            var _ = field(packet); // Catalog, schema, table alias and table.
        }
        columns.add(Texts.of(field(packet)));
        // MariaDB may add fields in the middle, so the fixed ones are counted from the end.
        boolean isUnsigned = (packet.get(packet.limit() - 5) & UNSIGNED_FLAG) != 0;
        columnTypes.add((packet.get(packet.limit() - 6) & 0xff) | (isUnsigned ? UNSIGNED_TYPE : 0));
    }

    List<@Nullable String> readRow(ByteBuffer packet, boolean isBinary) {
        List<@Nullable String> values = new ArrayList<>();
        if (isBinary) {
            // The bitmap of NULLs follows a header byte, and its first two bits are unused.
            BitSet nulls = BitSet.valueOf(Input.field(packet, 1 + (columns.size() + 9) / 8));
            for (int i = 0; i < columns.size(); i++) {
                values.add(nulls.get(10 + i) ? null : binary(packet, columnTypes.get(i)));
            }
            return values;
        }
        while (packet.hasRemaining()) {
            boolean isNull = (packet.mark().get() & 0xff) == NULL_COLUMN;
            values.add(isNull ? null : Texts.of(field(packet.reset())));
        }
        return values;
    }

    private static String binary(ByteBuffer packet, int type) {
        if (!packet.hasRemaining()) {
            return "…";
        }
        return switch (type & 0xff) {
            case TINY -> integer(packet.get(), 0xffL, type);
            case SHORT, YEAR -> integer(packet.getShort(), 0xffffL, type);
            case LONG, INT24 -> integer(packet.getInt(), 0xffffffffL, type);
            case LONGLONG -> integer(packet.getLong(), -1L, type);
            case FLOAT -> Float.toString(packet.getFloat());
            case DOUBLE -> Double.toString(packet.getDouble()).replaceFirst("\\.0$", "");
            case DATE, DATETIME, TIMESTAMP -> {
                ByteBuffer value = padded(packet);
                String date =
                        value.getShort()
                                + "-"
                                + digits(value.get(), 2)
                                + "-"
                                + digits(value.get(), 2);
                yield (type & 0xff) == DATE ? date : date + " " + time(0, value);
            }
            case TIME -> {
                ByteBuffer value = padded(packet);
                yield (value.get() == 1 ? "-" : "") + time(value.getInt(), value);
            }
            default -> Texts.of(field(packet));
        };
    }

    private static String integer(long value, long mask, int type) {
        return (type & UNSIGNED_TYPE) == 0
                ? Long.toString(value)
                : Long.toUnsignedString(value & mask);
    }

    /// Dates and times omit their last fields if those are zero.
    private static ByteBuffer padded(ByteBuffer packet) {
        return ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN).put(field(packet)).rewind();
    }

    private static String time(int days, ByteBuffer value) {
        String time =
                digits(24 * days + value.get(), 2)
                        + ":"
                        + digits(value.get(), 2)
                        + ":"
                        + digits(value.get(), 2);
        int micros = value.getInt();
        return micros == 0 ? time : time + "." + digits(micros, 6);
    }

    private static String digits(int number, int width) {
        String text = Integer.toString(number);
        return "0".repeat(Math.max(0, width - text.length())) + text;
    }

    private static ByteBuffer field(ByteBuffer packet) {
        return Input.field(packet, (int) lengthEncoded(packet));
    }

    static long lengthEncoded(ByteBuffer packet) {
        int first = packet.get() & 0xff;
        return switch (first) {
            case 0xfc -> packet.getChar();
            case 0xfd -> packet.getChar() | ((packet.get() & 0xffL) << 16);
            case 0xfe -> packet.getLong();
            default -> first;
        };
    }
}
