package dev.ordeal.virtual.protocol;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The parameters of a Bind and the columns of a DataRow, in text or binary format.
final class PostgresValues {
    // The OIDs of pg_type.
    private static final int BOOL = 16;
    private static final int INT8 = 20;
    private static final int INT2 = 21;
    private static final int INT4 = 23;
    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int DATE = 1082;
    private static final int TIMESTAMP = 1114;
    private static final int TIMESTAMPTZ = 1184;
    private static final int NUMERIC = 1700;
    private static final int UUID_TYPE = 2950;
    private static final int JSONB = 3802;

    private static final int NUMERIC_NEG = 0x4000;
    private static final int MAX_NUMERIC_BYTES = 100;
    private static final LocalDate EPOCH = LocalDate.of(2000, 1, 1);

    private PostgresValues() {}

    /// Reads a count, and as many numbers of the given size.
    static List<Integer> numbers(ByteBuffer message, int size) {
        List<Integer> numbers = new ArrayList<>();
        for (int left = message.hasRemaining() ? message.getChar() : 0; left > 0; left--) {
            numbers.add(size == Short.BYTES ? message.getShort() : message.getInt());
        }
        return numbers;
    }

    static List<@Nullable String> read(
            ByteBuffer message, List<Integer> formats, List<Integer> types) {
        List<@Nullable String> values = new ArrayList<>();
        int count = message.getChar();
        for (int i = 0; i < count && message.hasRemaining(); i++) {
            int length = message.getInt();
            if (length < 0) {
                values.add(null);
            } else if (formats.isEmpty() || formats.get(formats.size() == 1 ? 0 : i) == 0) {
                values.add(Texts.of(Input.field(message, length)));
            } else {
                values.add(
                        binary(Input.field(message, length), i < types.size() ? types.get(i) : 0));
            }
        }
        return values;
    }

    private static String binary(ByteBuffer value, int type) {
        return switch (type) {
            case BOOL -> value.get() == 0 ? "f" : "t";
            case INT2 -> Short.toString(value.getShort());
            case INT4 -> Integer.toString(value.getInt());
            case INT8 -> Long.toString(value.getLong());
            case FLOAT4 -> Float.toString(value.getFloat());
            case FLOAT8 -> Double.toString(value.getDouble());
            case DATE -> EPOCH.plusDays(value.getInt()).toString();
            case TIMESTAMP, TIMESTAMPTZ ->
                    EPOCH.atStartOfDay().plus(value.getLong(), ChronoUnit.MICROS).toString();
            case NUMERIC -> numeric(value);
            case UUID_TYPE -> new UUID(value.getLong(), value.getLong()).toString();
            case JSONB -> Texts.of(value.position(1));
            default -> textOrHex(value);
        };
    }

    private static String textOrHex(ByteBuffer value) {
        byte[] bytes = Input.bytes(Input.field(value.duplicate(), Texts.MAX_VALUE));
        for (byte each : bytes) {
            if (each >= 0 && each < '\t') {
                return Texts.cut("\\x" + HexFormat.of().formatHex(bytes), Texts.MAX_VALUE);
            }
        }
        return Texts.of(value);
    }

    /// Digits of base 10,000, after their count, the weight of the first one, the sign and the scale.
    private static String numeric(ByteBuffer value) {
        int sign = value.getChar(4);
        if (sign > NUMERIC_NEG || value.remaining() > MAX_NUMERIC_BYTES) {
            return textOrHex(value);
        }
        BigDecimal number = BigDecimal.ZERO;
        for (int i = 0; i < value.getShort(0); i++) {
            number =
                    number.add(
                            BigDecimal.valueOf(
                                    value.getShort(8 + 2 * i), 4 * (i - value.getShort(2))));
        }
        return (sign == NUMERIC_NEG ? "-" : "")
                + number.setScale(value.getShort(6), RoundingMode.DOWN).toPlainString();
    }
}
