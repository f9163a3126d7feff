package dev.ordeal.nemesis.cluster;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells the processes that descend from one start, also a daemon, which leaves its parent and its session, and may overwrite its
/// environment. The mark is a value of `RLIMIT_LOCKS`: Linux ignores that limit, hands it down, and shows it in `/proc`. On other
/// operating systems no process has a mark.
public record ProcessMark(long limit) {
    private static final Pattern TEXT = Pattern.compile("mark (\\d{1,18})");

    public static ProcessMark draw() {
        return new ProcessMark(ThreadLocalRandom.current().nextLong(1L << 40, 1L << 59));
    }

    /// Reads what [#toString] wrote; empty for another text.
    public static Optional<ProcessMark> parse(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(it -> new ProcessMark(Long.parseLong(it.group(1))));
    }

    /// A script that takes the mark, and becomes the command of its arguments. Bash and dash have different letters for the limit.
    public String script() {
        return "{ ulimit -S -x %1$s || ulimit -S -w %1$s; } 2>/dev/null; exec \"$@\""
                .formatted(limit);
    }

    /// A command that becomes `command`, with this mark.
    public List<String> on(List<String> command) {
        return Stream.concat(Stream.of("/bin/sh", "-c", script(), "sh"), command.stream()).toList();
    }

    /// A regular expression for the line of `/proc/PID/limits`.
    public String pattern() {
        return "Max file locks *" + limit + " ";
    }

    /// All with this mark, also zombies.
    public List<ProcessHandle> processes() {
        Pattern line = Pattern.compile(pattern());
        // ProcessHandle.allProcesses would also read the statistics of each, which takes several
        // times as long.
        return Stream.ofNullable(new File("/proc").list())
                .flatMap(Stream::of)
                .filter(name ->
                        Character.isDigit(name.charAt(0)) && line.matcher(limits(name)).find())
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .toList();
    }

    private static String limits(String pid) {
        try (InputStream in = new FileInputStream("/proc/" + pid + "/limits")) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // It has ended.
        }
    }

    @Override
    public String toString() {
        return "mark " + limit;
    }
}
