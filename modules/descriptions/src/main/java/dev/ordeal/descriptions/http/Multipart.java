package dev.ordeal.descriptions.http;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes a body of the type `multipart/form-data` (RFC 7578).
public final class Multipart {
    /// A field of the form.
    ///
    /// @param filename null unless it is a file
    /// @param contentType empty: none is sent
    public record Part(
            String name, @Nullable String filename, String contentType, Payload content) {}

    private final List<Part> parts;
    private final String boundary;

    /// The boundary follows from the content, so that a replay and the second copy of a request send the same bytes.
    public Multipart(List<Part> parts) {
        this.parts = List.copyOf(parts);
        String contents =
                parts.stream()
                        .map(part -> new String(part.content.bytes(), StandardCharsets.ISO_8859_1))
                        .collect(Collectors.joining());
        boundary =
                IntStream.iterate(0, number -> number + 1)
                        .mapToObj(number -> "ordeal-boundary-" + number)
                        .filter(candidate -> !contents.contains(candidate))
                        .findFirst()
                        .orElseThrow();
    }

    public String contentType() {
        return "multipart/form-data; boundary=" + boundary;
    }

    public Payload payload() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        List<String> shown = new ArrayList<>();
        for (Part part : parts) {
            body.writeBytes(head(part).getBytes(StandardCharsets.UTF_8));
            body.writeBytes(part.content.bytes());
            body.writeBytes(new byte[] {'\r', '\n'});
            shown.add(
                    part.name
                            + (part.filename == null ? "" : " (" + part.filename + ")")
                            + " = "
                            + part.content.text());
        }
        body.writeBytes(("--" + boundary + "--\r\n").getBytes(StandardCharsets.UTF_8));
        return new Payload(String.join("; ", shown), body.toByteArray());
    }

    private String head(Part part) {
        return "--"
                + boundary
                + "\r\nContent-Disposition: form-data; name="
                + quoted(part.name)
                + (part.filename == null ? "" : "; filename=" + quoted(part.filename))
                + (part.contentType.isEmpty() ? "" : "\r\nContent-Type: " + part.contentType)
                + "\r\n\r\n";
    }

    /// As browsers escape it.
    private static String quoted(String name) {
        return '"' + name.replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A") + '"';
    }
}
