package dev.ordeal.descriptions.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/// Converts between the bytes of a header and its text, so that a cookie goes back with the bytes that it came with.
/// The bytes are read as UTF-8. If they are something else, each byte above 127 becomes a character of a private use area.
final class HeaderText {
    /// A byte that is not decoded becomes the character with this number plus its own.
    private static final int ESCAPE_BASE = 0xF700;

    private HeaderText() {}

    /// @param raw has one character for each byte, as HttpCore reads a header
    static String decode(String raw) {
        if (raw.chars().allMatch(next -> next < 0x80)) {
            return raw;
        }
        byte[] bytes = raw.getBytes(ISO_8859_1);
        String text = new String(bytes, UTF_8);
        if (Arrays.equals(encode(text), bytes)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        raw.chars()
                .forEach(next -> escaped.append((char) (next < 0x80 ? next : ESCAPE_BASE + next)));
        return escaped.toString();
    }

    /// Returns the bytes of a line. A character that could end the line becomes a space.
    static byte[] encode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int next = text.codePointAt(i);
            if (next < 0x80) {
                bytes.write(isForbidden(next) ? ' ' : next);
            } else if (next >= ESCAPE_BASE + 0x80 && next <= ESCAPE_BASE + 0xFF) {
                bytes.write(next - ESCAPE_BASE);
            } else {
                bytes.writeBytes(Character.toString(next).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /// Whether this is one of the control characters that no header may contain (RFC 9110 §5.5).
    static boolean isForbidden(int character) {
        return (character < ' ' && character != '\t') || character == 0x7F;
    }
}
