package dev.ordeal.descriptions.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;

/// The body of a request: its bytes, and a text that shows them to a person.
public final class Payload {
    public static final Payload NONE = of("");

    private final String text;
    private final byte[] bytes;

    public Payload(String text, byte[] bytes) {
        this.text = text;
        this.bytes = bytes.clone();
    }

    public static Payload of(String text) {
        return new Payload(text, text.getBytes(StandardCharsets.UTF_8));
    }

    public String text() {
        return text;
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    public Payload gzipped() {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Payload(text, packed.toByteArray());
    }
}
