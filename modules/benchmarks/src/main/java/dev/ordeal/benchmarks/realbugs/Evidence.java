package dev.ordeal.benchmarks.realbugs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// What the record of a violation must show, beside the symptom, to count as a certain bug.
///
/// @param words the symptom and this evidence, for the page
/// @param file relative to the record
/// @param pattern a regular expression that must be found in that file
public record Evidence(String words, String file, String pattern) {
    /// For a symptom that is specific enough by itself.
    static Evidence symptomOnly(String words) {
        return new Evidence(words, "verdict.json", "");
    }

    boolean isIn(Path run) throws IOException {
        // A log need not be valid UTF-8.
        String text = new String(Files.readAllBytes(run.resolve(file)), StandardCharsets.UTF_8);
        return Pattern.compile(pattern).matcher(text).find();
    }
}
