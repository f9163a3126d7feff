package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.benchmarks.realbugs.ExploredBug.Release;
import dev.ordeal.benchmarks.realbugs.ExploredResult.Hunt;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The section of the board's page about the [ApplicationBugs].
final class ApplicationTable {
    private static final String INTRODUCTION =
"""

## Bugs of applications

`ordeal explore operations` searches these with no fault named, and with the programs' default timers. A library runs inside a small service.
We knew each bug when we wrote the services and checks (`modules/benchmarks/src/main/resources/benchmarks/released`), and while we tuned the search. A few tries
without a find prove little.

`./ordeal real-bugs --rows ID` installs both versions from npm or Maven Central, and searches them. The rows need Node.js 20, and some need Redis,
Debian's PostgreSQL or a JDK. With `--install VERSION` it only installs that version, and prints the command that searches it.

| row | Ordeal | problem | a violation counts if | affected | result | control | result of control | other violations |
|---|---|---|---|---|---|---|---|---|
""";

    private ApplicationTable() {}

    static String section(Board board) {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (ExploredBug bug : ApplicationBugs.ALL) {
            ExploredResult result =
                    board.of(bug).orElse(new ExploredResult(bug.id(), List.of(), null));
            Release control = Objects.requireNonNull(bug.control());
            List<Hunt> controlHunts = Stream.ofNullable(result.control()).toList();
            page.append(
                    "| %s | %s | %s | %s | %s | %s | %s | %s |\n"
                            .formatted(
                                    board.firstCells(bug.id(), bug.thread()),
                                    bug.what(),
                                    bug.evidence().words(),
                                    bug.faulty().version(),
                                    cell(result.faulty(), "**found**"),
                                    control.version(),
                                    cell(controlHunts, "**ALARM**"),
                                    result.otherSymptoms()));
        }
        return page.toString();
    }

    private static String cell(List<Hunt> hunts, String ifFound) {
        return hunts.isEmpty()
                ? "not searched"
                : hunts.stream()
                        .map(hunt -> outcome(hunt, ifFound))
                        .collect(Collectors.joining("; "));
    }

    private static String outcome(Hunt hunt, String ifFound) {
        String effort =
                "%s s, %s %s"
                        .formatted(
                                hunt.cpuSeconds(),
                                hunt.tries(),
                                hunt.tries() == 1 ? "try" : "tries");
        if (hunt.found()) {
            return ifFound + " after " + effort;
        }
        int undecided = Objects.requireNonNullElse(hunt.undecided(), 0);
        return "not found in "
                + effort
                + (undecided == 0 ? "" : " (" + undecided + " without a verdict)");
    }
}
