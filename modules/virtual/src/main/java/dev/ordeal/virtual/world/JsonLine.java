package dev.ordeal.virtual.world;

import java.io.IOException;
import java.io.Writer;
import java.util.HexFormat;
import java.util.List;

/// A flat JSON object on one line. This module is on the boot class path of tested JVMs, so it cannot bring a JSON library.
final class JsonLine {
    private final StringBuilder text = new StringBuilder(320);

    JsonLine put(String name, long number) {
        field(name).append(number);
        return this;
    }

    JsonLine put(String name, String value) {
        field(name);
        quote(value);
        return this;
    }

    JsonLine put(String name, List<String> values) {
        field(name).append('[');
        for (int i = 0; i < values.size(); i++) {
            text.append(i == 0 ? "" : ",");
            quote(values.get(i));
        }
        text.append(']');
        return this;
    }

    private void quote(String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            if (each < ' ' || Character.isSurrogate(each)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                text.append(each == '"' || each == '\\' ? "\\" : "").append(each);
            }
        }
        text.append('"');
    }

    /// Omits a flag that is not set.
    JsonLine flag(String name, boolean isSet) {
        if (isSet) {
            field(name).append(true);
        }
        return this;
    }

    private StringBuilder field(String name) {
        return text.append(text.isEmpty() ? "{\"" : ",\"").append(name).append("\":");
    }

    void writeTo(Writer out) throws IOException {
        out.append(text).append("}\n");
    }
}
