package dev.ordeal.checker.failure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the names of the failed tests in the output of a test runner.
public final class FailedTests {
    /// The first group is the name, without its parameters, which may be random. The first pattern that matches any line decides.
    private static final List<Pattern> RUNNERS =
            Stream.of(
                            // pytest: its summary, its verbose lines, and the headings of failures
                            "(?:FAILED|ERROR) (\\S+::[^\\s\\[]+).*",
                            "(\\S+::[^\\s\\[]+).* FAILED\\b.*",
                            "_{3,} ((?:\\w+\\.)?test[^\\s\\[]*).* _{3,}",
                            // unittest
                            "(?:FAIL|ERROR): (\\w+ \\([\\w.]+\\)).*",
                            // Go
                            "\\s*--- FAIL: ([^\\s/]+).*",
                            // Cargo
                            "test (\\S+) \\.\\.\\. FAILED",
                            "---- (\\S+) stdout ----",
                            // TAP, the default reporter of Node.js, Jest, Vitest
                            "\\s*not ok(?: \\d+)? (?:- )?(?!.*# (?:TODO|SKIP))(.+?)(?: #.*)?",
                            "\\s*✖ (.+) \\([\\d.]+m?s\\)",
                            "\\s*● (?!Console$)(.+)",
                            "\\s*FAIL +(\\S+ > .+)",
                            // RSpec, Minitest
                            "rspec \\S+ # (.+)",
                            "([\\w:]+#test[^\\[]*?)(?: \\[.*])?:",
                            // Maven, Gradle, PHPUnit, dotnet
                            "\\[ERROR] ([^\\s(\\[]+)\\S* +(?:-- )?Time elapsed.*<<< .*",
                            "(\\S+ > .+) FAILED",
                            "\\d+\\) (\\S+::\\w+).*",
                            "\\s+Failed ([\\w.]+).* \\[[^]]+]")
                    .map(Pattern::compile)
                    .toList();

    private FailedTests() {}

    /// The name of each failed test, with the index of the first line that names it; empty if the runner is unknown.
    public static Map<String, Integer> in(List<String> output) {
        List<String> lines = output.stream().map(StackTrace::plain).toList();
        Map<String, Integer> tests = new LinkedHashMap<>();
        for (Pattern runner : RUNNERS) {
            for (int i = 0; i < lines.size(); i++) {
                Matcher line = runner.matcher(lines.get(i));
                if (line.matches()) {
                    tests.putIfAbsent(line.group(1), i);
                }
            }
            if (!tests.isEmpty()) {
                break;
            }
        }
        return tests;
    }
}
