package dev.ordeal.nemesis.cluster;

/// Quotes the output of a command, or the answer of a node, as one line of limited length.
public final class OneLine {
    private static final int MAX_OUTPUT = 400;

    private OneLine() {}

    /// Long output keeps its beginning and its end.
    public static String quote(String output) {
        String line = output.strip().replaceAll("\\s+", " ");
        if (line.codePointCount(0, line.length()) <= MAX_OUTPUT) {
            return line;
        }
        // A part of a secret could not be masked, so the words at the cuts are left out.
        int headEnd = line.offsetByCodePoints(0, MAX_OUTPUT / 2);
        while (headEnd > 0 && isWithinWord(line, headEnd)) {
            headEnd--;
        }
        int tailStart = line.offsetByCodePoints(line.length(), -MAX_OUTPUT / 2);
        while (tailStart < line.length() && isWithinWord(line, tailStart)) {
            tailStart++;
        }
        return line.substring(0, headEnd).strip() + " … " + line.substring(tailStart).strip();
    }

    /// Whether the characters on both sides of an index may belong to one token.
    private static boolean isWithinWord(String line, int index) {
        return line.substring(index - 1, index + 1).matches("[\\w+/=.~-]{2}");
    }
}
