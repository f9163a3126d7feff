package dev.ordeal.virtual.protocol;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// A named BSON value (bsonspec.org). It is read only as far as it is asked for, and the end of a long document may be missing.
record Bson(String name, int type, ByteBuffer bytes) {
    private static final int DOUBLE = 0x01;
    private static final int STRING = 0x02;
    private static final int DOCUMENT = 0x03;
    private static final int ARRAY = 0x04;
    private static final int BINARY = 0x05;
    private static final int UNDEFINED = 0x06;
    private static final int OBJECT_ID = 0x07;
    private static final int BOOLEAN = 0x08;
    private static final int DATE = 0x09;
    private static final int NULL = 0x0a;
    private static final int REGEX = 0x0b;
    private static final int DB_POINTER = 0x0c;
    private static final int CODE = 0x0d;
    private static final int SYMBOL = 0x0e;
    private static final int CODE_WITH_SCOPE = 0x0f;
    private static final int INT32 = 0x10;
    private static final int TIMESTAMP = 0x11;
    private static final int INT64 = 0x12;
    private static final int DECIMAL128 = 0x13;
    private static final int MAX_KEY = 0x7f;
    private static final int MIN_KEY = 0xff;

    /// Not a type of BSON: documents that follow each other, as in a section of an `OP_MSG`.
    private static final int SEQUENCE = -1;

    private static final int MAX_DEPTH = 16;
    private static final int MAX_BINARY = 16;

    /// Consumes a document.
    static Bson document(ByteBuffer from) {
        return read("", DOCUMENT, from);
    }

    static Bson sequence(String name, ByteBuffer documents) {
        return new Bson(name, SEQUENCE, documents);
    }

    private static Bson read(String name, int type, ByteBuffer from) {
        ByteBuffer value = from.slice().order(LITTLE_ENDIAN);
        int length =
                switch (type) {
                    case UNDEFINED, NULL, MAX_KEY, MIN_KEY -> 0;
                    case BOOLEAN -> 1;
                    case INT32 -> 4;
                    case DOUBLE, DATE, TIMESTAMP, INT64 -> 8;
                    case OBJECT_ID -> 12;
                    case DECIMAL128 -> 16;
                    case DOCUMENT, ARRAY, CODE_WITH_SCOPE -> value.getInt();
                    case STRING, CODE, SYMBOL -> 4 + value.getInt();
                    case BINARY -> 5 + value.getInt();
                    case DB_POINTER -> 16 + value.getInt();
                    case REGEX -> {
                        Input.string(value);
                        Input.string(value);
                        yield value.position();
                    }
                    default -> throw new IllegalArgumentException("no BSON type: " + type);
                };
        Protocol.require(type != DOCUMENT || length > 4, "the length of a document");
        return new Bson(name, type, Input.field(from, length));
    }

    private ByteBuffer value() {
        return bytes.duplicate().order(LITTLE_ENDIAN);
    }

    /// The fields of a document, or the elements of an array.
    List<Bson> children() {
        List<Bson> children = new ArrayList<>();
        ByteBuffer value = value();
        while (type == SEQUENCE && value.remaining() > 4) {
            children.add(document(value));
        }
        if (type == DOCUMENT || type == ARRAY) {
            value.position(4);
            while (value.remaining() > 1) {
                int childType = value.get() & 0xff;
                children.add(read(Input.string(value), childType, value));
            }
        }
        return children;
    }

    Optional<Bson> get(String field) {
        return children().stream().filter(child -> child.name.equals(field)).findFirst();
    }

    boolean isNull() {
        return type == NULL;
    }

    /// Servers send `ok` as any kind of number.
    boolean isOne() {
        return List.of("1", "1.0", "true").contains(json());
    }

    /// A string without its quotes; empty for another type.
    String string() {
        return type == STRING ? Texts.of(value().position(4).limit(bytes.limit() - 1)) : "";
    }

    String json() {
        return json(0);
    }

    static String json(List<Bson> fields) {
        return join(fields, "{", "}", 0);
    }

    private String json(int depth) {
        ByteBuffer value = value();
        return switch (type) {
            case DOCUMENT -> join(children(), "{", "}", depth);
            case ARRAY, SEQUENCE -> join(children(), "[", "]", depth);
            case STRING -> "\"" + string().replace("\"", "\\\"") + "\"";
            case DOUBLE -> Double.toString(value.getDouble());
            case INT32 -> Integer.toString(value.getInt());
            case INT64, TIMESTAMP -> Long.toString(value.getLong());
            case BOOLEAN -> Boolean.toString(value.get() != 0);
            case UNDEFINED, NULL -> "null";
            case DATE -> "\"" + Instant.ofEpochMilli(value.getLong()) + "\"";
            case OBJECT_ID -> hex(value);
            case BINARY -> hex(value.position(5));
            case DECIMAL128 -> decimal(value.getLong(), value.getLong());
            case REGEX -> "/" + Input.string(value) + "/" + Input.string(value);
            default -> "…";
        };
    }

    private static String join(List<Bson> children, String open, String close, int depth) {
        StringJoiner text = new StringJoiner(", ", open, close);
        for (Bson child : children) {
            if (text.length() > Texts.MAX_TEXT || depth == MAX_DEPTH) {
                return text.add("…").toString();
            }
            String json = child.json(depth + 1);
            text.add(open.equals("{") ? child.name + ": " + json : json);
        }
        return text.toString();
    }

    private static String hex(ByteBuffer value) {
        String digits = HexFormat.of().formatHex(Input.bytes(Input.field(value, MAX_BINARY)));
        return "\"" + digits + (value.hasRemaining() ? "…" : "") + "\"";
    }

    /// IEEE 754's decimal128: a sign, 14 bits of a biased exponent, and 113 bits of a binary significand.
    private static String decimal(long low, long high) {
        if (((high >> 61) & 3) == 3) {
            return "NaN";
        }
        byte[] significand =
                ByteBuffer.allocate(16).putLong(high & ((1L << 49) - 1)).putLong(low).array();
        int exponent = (int) ((high >> 49) & 0x3fff) - 6176;
        return new BigDecimal(new BigInteger(high < 0 ? -1 : 1, significand), -exponent).toString();
    }
}
