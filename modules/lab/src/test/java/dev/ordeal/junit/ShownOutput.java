package dev.ordeal.junit;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Compares what a page shows with what was printed.
final class ShownOutput {
    private ShownOutput() {}

    /// Each shown line must be part of a printed one, in the same order. `…` stands for anything within a line.
    static void assertShows(String printed, String shown) {
        List<String> unread = printed.lines().toList();
        for (String line : shown.lines().toList()) {
            unread = unread.stream().dropWhile(matches(line).negate()).toList();
            assertThat(unread)
                    .withFailMessage("\"%s\" is missing or out of order in:%n%s", line, printed)
                    .isNotEmpty();
            unread = unread.subList(1, unread.size());
        }
    }

    private static Predicate<String> matches(String shown) {
        String[] parts = shown.strip().split("…", -1);
        return Pattern.compile(Arrays.stream(parts).map(Pattern::quote).collect(joining(".*")))
                .asPredicate();
    }
}
