package dev.ordeal.checker.io;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Reports a line that is not text in the encoding of its file. The message follows the name of the line or the file, and has the
/// cause and the remedy. It quotes no text, which may be a secret.
public final class NotTextException extends IOException {
    private final long line;

    private NotTextException(long line, String problem) {
        super(problem);
        this.line = line;
    }

    static NotTextException malformed(long line, Charset charset, byte first) {
        return new NotTextException(
                line,
                charset.equals(StandardCharsets.UTF_8)
                        ? String.format(
                                Locale.ROOT,
                                "is not in UTF-8 (byte 0x%02X): convert the file from its code page, for example with iconv -f WINDOWS-1252 -t UTF-8",
                                first)
                        : "is not in %s, which the byte order mark announces: save the file again as UTF-8"
                                .formatted(charset));
    }

    static NotTextException zeroByte(long line) {
        return new NotTextException(line, TextFiles.ZERO_BYTES);
    }

    /// The line, from 1.
    public long line() {
        return line;
    }
}
