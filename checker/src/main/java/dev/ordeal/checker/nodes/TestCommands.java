package dev.ordeal.checker.nodes;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.failure.FailedTests;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.failure.StackTrace;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that no test command of the user failed. Each is an operation: `ok` if it passed, unknown if it could not tell, and otherwise failed, with
/// its exit code in the first line of the error, and its output in the others.
public final class TestCommands {
    public static final String NAME = "test commands";

    /// As many as the report for a terminal shows.
    private static final int LINES = 12;

    /// If more tests of one command fail, they have a common cause.
    private static final int MAX_TESTS = 10;

    /// How test runners begin the line that says most, the best first: pytest, Go, TAP, others.
    private static final List<Pattern> TELLING =
            Stream.of(
                            "^E  ",
                            "^\\s*(FAILED|--- FAIL|not ok|FAIL)\\b",
                            "^\\s*[\\w.]*(Error|Exception)\\b.*:")
                    .map(Pattern::compile)
                    .toList();

    private TestCommands() {}

    /// The event that says that a command which the verdict needs has no result.
    public static NemesisEvent unfinished(long timeNanos, String sentence) {
        return OwnEvent.UNFINISHED_TEST.at(timeNanos, Map.of("sentence", sentence));
    }

    public static Finding check(History history) {
        long loadBegan = history.enteredNanos(RunPhase.LOAD);
        long loadEnded = history.enteredNanos(RunPhase.HEAL);
        long finalPhase = history.enteredNanos(RunPhase.FINAL);
        Map<String, List<Evidence>> failures = new LinkedHashMap<>();
        boolean hasLoad = false;
        boolean hasResult = false;
        int unknown = 0;
        List<Operation> commands =
                history.operations().stream()
                        .filter(command -> !command.f().startsWith(Operation.OF_CHECK))
                        .toList();
        for (Operation command : commands) {
            boolean isOfLoad =
                    command.invokedNanos() >= loadBegan && command.invokedNanos() < loadEnded;
            hasLoad |= isOfLoad;
            if (hasFailed(command)) {
                failures.computeIfAbsent(command.f(), name -> new ArrayList<>())
                        .addAll(failures(command, command.returnedNanos() < loadBegan));
            } else if (command.outcome() != Outcome.OK) {
                unknown++;
            } else {
                hasResult |= isOfLoad || command.invokedNanos() >= finalPhase;
            }
        }
        List<String> open = new ArrayList<>();
        OwnEvent.UNFINISHED_TEST
                .streamIn(history)
                .map(event -> String.valueOf(event.value().get("sentence")))
                .distinct()
                .forEach(open::add);
        if (!hasLoad || !hasResult) {
            open.add("no test of the load came to a result: run longer, or with fewer faults");
        }
        String valid =
                "%s passed, %s could not tell"
                        .formatted(Plural.plain(commands.size() - unknown, "command"), unknown);
        return Finding.of(
                NAME,
                failures.values().stream().flatMap(TestCommands::firstOfEachTest).toList(),
                open,
                valid,
                Compared.of(commands.size() - unknown, Unit.COMMAND),
                Rule.of(Rule.Kind.DATA, failures.keySet()),
                Map.of());
    }

    public static boolean hasFailed(Operation command) {
        return command.outcome() == Outcome.FAILED
                && String.valueOf(command.error()).startsWith("exit code ");
    }

    private static Stream<Evidence> firstOfEachTest(List<Evidence> failures) {
        Set<Optional<FailureSite>> seen = new HashSet<>();
        return failures.stream()
                .filter(failure -> seen.add(Optional.ofNullable(failure.site())))
                .limit(MAX_TESTS);
    }

    /// One for each test that the output names. A script without a test runner is one test, or one for each function in which it fails.
    private static List<Evidence> failures(Operation command, boolean isBeforeLoad) {
        List<String> lines =
                String.valueOf(command.error())
                        .lines()
                        .skip(1)
                        .filter(line -> !line.isBlank())
                        .map(line -> line.replace("\t", "    "))
                        .toList();
        int telling =
                TELLING.stream()
                        .flatMapToInt(pattern ->
                                IntStream.range(0, lines.size())
                                        .filter(i -> pattern.matcher(lines.get(i)).find()))
                        .findFirst()
                        .orElse(lines.size() - 1);
        Map<String, Integer> tests = FailedTests.in(lines);
        if (tests.isEmpty()) {
            Optional<FailureSite> site =
                    StackTrace.allIn(lines).reversed().stream()
                            .findFirst()
                            .map(trace -> trace.site().frame())
                            .filter(frame -> !frame.isEmpty())
                            .map(frame -> site(command, frame));
            return List.of(failure(command, isBeforeLoad, lines, telling).at(site.orElse(null)));
        }
        List<Evidence> failures = new ArrayList<>();
        tests.forEach((test, line) ->
                failures.add(
                        failure(command, isBeforeLoad, lines, failures.isEmpty() ? telling : line)
                                .at(site(command, test))));
        return Collections.unmodifiableList(failures);
    }

    private static FailureSite site(Operation command, String test) {
        return new FailureSite("", command.f() + " failed", test, "");
    }

    /// @param telling the index of the line that the sentence quotes
    private static Evidence failure(
            Operation command, boolean isBeforeLoad, List<String> lines, int telling) {
        String reason =
                lines.isEmpty()
                        ? "it printed nothing"
                        : lines.get(telling).replaceFirst("^E  ", "").strip();
        String sentence =
                "the test command \"%s\" failed%s with %s: %s"
                        .formatted(
                                command.f(),
                                isBeforeLoad ? " before any fault" : "",
                                String.valueOf(command.error()).lines().findFirst().orElseThrow(),
                                reason);
        int skipped = Math.max(0, Math.min(telling - LINES / 2, lines.size() - LINES));
        List<NodeFact> output =
                lines.stream()
                        .skip(skipped)
                        .limit(LINES)
                        .map(line -> NodeFact.logLine("tests", line))
                        .toList();
        return new Evidence(
                command.f(), sentence, List.of(command.index()), output, List.of(), List.of());
    }
}
