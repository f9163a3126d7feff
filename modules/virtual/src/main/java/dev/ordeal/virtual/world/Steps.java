package dev.ordeal.virtual.world;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Every step of a run in a file, to find the first one in which two runs of a seed differ: there something decides that no seed does.
public final class Steps implements AutoCloseable {
    private final PrintWriter writer;

    Steps(Path file) {
        try {
            writer = new PrintWriter(Files.newBufferedWriter(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void step(long nanos, Strand strand, int others) {
        String place = strand.place();
        writer.print("%s %s, of %s, goes on at %s\n".formatted(nanos, strand, others + 1, place));
    }

    void note(long nanos, String node, String what) {
        writer.print(nanos + " " + node + ": " + what.replace('\n', ' ') + "\n");
    }

    @Override
    public void close() {
        writer.close();
        if (writer.checkError()) {
            throw new IllegalStateException("the steps of a run could not be written");
        }
    }

    /// The first step in which two runs differ.
    ///
    /// @param number counted from 1
    /// @param before the last step that both have in common
    /// @param one what one run did next, and `other` what the other did; "the end" if nothing
    public record Difference(long number, String before, String one, String other) {
        @Override
        public String toString() {
            return "step %s: after \"%s\" came once \"%s\", and once \"%s\""
                    .formatted(number, before, one, other);
        }
    }

    /// Compares the files of two runs. Empty: they are the same.
    public static Optional<Difference> difference(Path one, Path other) {
        try (BufferedReader first = Files.newBufferedReader(one);
                BufferedReader second = Files.newBufferedReader(other)) {
            String before = "the start";
            for (long number = 1; ; number++) {
                String left = first.readLine();
                String right = second.readLine();
                if (left == null && right == null) {
                    return Optional.empty();
                }
                if (left == null || !left.equals(right)) {
                    return Optional.of(
                            new Difference(
                                    number,
                                    before,
                                    left == null ? "the end" : left,
                                    right == null ? "the end" : right));
                }
                before = left;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
