package dev.ordeal.junit;

import static dev.ordeal.junit.ShownOutput.assertShows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A fenced block of a page of the manual.
///
/// @param file where the block is to be; empty: nowhere
record Block(String language, String file, String text) {
    private static final Pattern FENCED =
            Pattern.compile(
                    "(?ms)^(?:<!-- every run prints: ([^\n]*) -->\n)?```(\\w+) ?(\\S*)\n(.*?)^```$");

    static List<Block> of(String page) throws IOException {
        return in(Files.readString(Path.of(System.getProperty("ordeal.home"), "docs", page)));
    }

    static List<Block> in(String text) {
        return FENCED.matcher(text).results().map(Block::found).toList();
    }

    /// An output that differs between runs is shown as one run printed it. A comment before it has the lines that all print.
    private static Block found(MatchResult fenced) {
        String text = fenced.group(4);
        if (fenced.group(1) != null) {
            String common = fenced.group(1).replace(" | ", "\n");
            assertShows(text, common);
            text = common;
        }
        return new Block(fenced.group(2), fenced.group(3), text);
    }
}
