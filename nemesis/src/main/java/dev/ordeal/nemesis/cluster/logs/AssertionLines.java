package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Appends the assertions of one writer to a file that several share. It writes only whole lines, so that writers do not mix, and a killed
/// one leaves no fragment. The end of a JSON object counts as the end of its line.
public final class AssertionLines implements Consumer<byte[]> {
    private final Path file;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int depth;
    private boolean inString;
    private boolean escaped;

    public AssertionLines(Path file) {
        this.file = file;
    }

    @Override
    public void accept(byte[] bytes) {
        for (byte each : bytes) {
            if (each != '\n') {
                line.write(each);
            }
            if (each == '\n' || endsObject(each) || line.size() == GrowingFile.BURST_BYTES) {
                endLine();
            }
        }
    }

    private boolean endsObject(byte next) {
        if (inString) {
            inString = escaped || next != '"';
            escaped = !escaped && next == '\\';
            return false;
        }
        inString = next == '"';
        depth += next == '{' ? 1 : 0;
        return next == '}' && --depth == 0;
    }

    private void endLine() {
        if (line.size() > 0) {
            line.write('\n');
            // One write, so that it is appended as a whole.
            try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
                line.writeTo(out);
            } catch (IOException e) {
                throw new ClusterException("cannot write " + file + ": " + e.getMessage(), e);
            }
        }
        line.reset();
        depth = 0;
        inString = false;
        escaped = false;
    }
}
