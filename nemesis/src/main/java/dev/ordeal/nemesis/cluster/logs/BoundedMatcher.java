package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.nemesis.cluster.Drive;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Matches patterns against the lines of one log with bounded work. It counts the characters that a pattern reads instead of its time, so
/// that it gives up on the same lines on every machine. For one thread at a time.
public final class BoundedMatcher {
    private static final long STEPS_PER_CHARACTER = 200;

    /// Enough for a quadratic pattern such as `.*leads` on a line of several thousand characters.
    private static final long EXTRA_STEPS = 100_000_000;

    /// `java.util.regex` recurses for each repetition of a group. Where that overflows an ordinary stack depends on what the JIT has
    /// compiled, so such patterns get a deep stack for all long lines.
    private static final Pattern REPEATED_GROUP = Pattern.compile("\\)[*+{]");

    private static final int LONG_LINE = 300;
    private static final long DEEP_STACK_BYTES = 256L << 20;

    private final Executor outside;
    private final Consumer<String> unchecked;

    /// The patterns that were given up on some line. They get no extra steps any more.
    private final Set<String> givenUp = new HashSet<>();

    /// @param outside runs a task where it can start a thread of the operating system, and waits for it
    /// @param unchecked is told once of each pattern that is given up
    BoundedMatcher(Executor outside, Consumer<String> unchecked) {
        this.outside = outside;
        this.unchecked = unchecked;
    }

    /// The first match; empty if there is none, or the pattern was given up.
    public Optional<MatchResult> find(Pattern pattern, String line) {
        try {
            return search(pattern, line);
        } catch (TooMuchWork e) {
            giveUp(pattern, line);
            return Optional.empty();
        }
    }

    /// Returns whether one of the patterns occurs in the line.
    ///
    /// @param inDoubt whether a pattern that is given up counts as found
    public boolean findsAny(List<Pattern> patterns, String line, boolean inDoubt) {
        for (Pattern pattern : patterns) {
            try {
                if (search(pattern, line).isPresent()) {
                    return true;
                }
            } catch (TooMuchWork e) {
                giveUp(pattern, line);
                if (inDoubt) {
                    return true;
                }
            }
        }
        return false;
    }

    private void giveUp(Pattern pattern, String line) {
        if (givenUp.add(pattern.pattern())) {
            unchecked.accept(
                    "the pattern /%s/ backtracks too much, so a line of %s characters was not checked against it: simplify the pattern. The line begins \"%.80s\""
                            .formatted(pattern, line.length(), line));
        }
    }

    /// A pattern sees a line as the report shows it, without colours. One that names the colour codes matches, too.
    private Optional<MatchResult> search(Pattern pattern, String line) {
        String plain = NodeLog.withoutColours(line);
        Optional<MatchResult> match = searchExactly(pattern, plain);
        return match.isPresent() || plain.length() == line.length()
                ? match
                : searchExactly(pattern, line);
    }

    private Optional<MatchResult> searchExactly(Pattern pattern, String line) {
        long extra = givenUp.contains(pattern.pattern()) ? 0 : EXTRA_STEPS;
        Matcher matcher =
                pattern.matcher(new CountedLine(line, STEPS_PER_CHARACTER * line.length() + extra));
        boolean isDeep =
                line.length() > LONG_LINE && REPEATED_GROUP.matcher(pattern.pattern()).find();
        return (isDeep ? findsOnDeepStack(matcher) : finds(matcher))
                ? Optional.of(matcher)
                : Optional.empty();
    }

    private boolean findsOnDeepStack(Matcher matcher) {
        AtomicBoolean found = new AtomicBoolean();
        Executor thread =
                task -> new Thread(null, task, "pattern", DEEP_STACK_BYTES, false).start();
        outside.execute(() ->
                found.set(
                        Drive.result(CompletableFuture.supplyAsync(() -> finds(matcher), thread))));
        return found.get();
    }

    private static boolean finds(Matcher matcher) {
        try {
            return matcher.find();
        } catch (StackOverflowError e) {
            throw new TooMuchWork();
        }
    }

    private static final class TooMuchWork extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static final class CountedLine implements CharSequence {
        private final String text;
        private long stepsLeft;

        CountedLine(String text, long steps) {
            this.text = text;
            this.stepsLeft = steps;
        }

        @Override
        public char charAt(int index) {
            if (stepsLeft-- == 0) {
                throw new TooMuchWork();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
