package dev.ordeal.benchmarks.realbugs;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What `ordeal explore` has found in both versions of an [ExploredBug].
///
/// @param faulty a search for each seed
/// @param control null: not run
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExploredResult(String bug, List<Hunt> faulty, @Nullable Hunt control) {
    /// One search.
    ///
    /// @param cpuSeconds until the symptom showed, or else until the end
    /// @param others the causes of other violations
    /// @param undecided the tries without a verdict; null if they were not counted
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Hunt(
            long seed,
            boolean found,
            long cpuSeconds,
            int tries,
            List<String> others,
            @Nullable Integer undecided) {
        String text() {
            return found ? cpuSeconds + " s" : "not in " + cpuSeconds + " s";
        }
    }

    /// Whether most seeds have found it.
    public boolean found() {
        return 2 * faulty.stream().filter(Hunt::found).count() > faulty.size();
    }

    public boolean alarm() {
        return control != null && control.found;
    }

    /// Whether nothing could run, or no try of the control got a verdict.
    public boolean undecided() {
        return control == null
                ? faulty.isEmpty()
                : control.tries <= Objects.requireNonNullElse(control.undecided, 0);
    }

    public String summary() {
        return "found after: " + faultyText() + "; control: " + controlText();
    }

    private String faultyText() {
        return faulty.isEmpty()
                ? "not run"
                : faulty.stream().map(Hunt::text).collect(Collectors.joining(", "));
    }

    private String controlText() {
        return control == null ? "not run" : (control.found ? "ALARM after " : "") + control.text();
    }

    /// The number of different violations in either version that are not the bug.
    long otherSymptoms() {
        return Stream.concat(faulty.stream(), Stream.ofNullable(control))
                .flatMap(hunt -> hunt.others.stream())
                .distinct()
                .count();
    }

    /// The section of the page.
    static String section(Board board) {
        StringBuilder page =
                new StringBuilder(
"""

## Found by exploration

The command of these searches is just [`ordeal explore WORKLOAD --system …`](explore.md), with no fault named. We knew the bugs while we tuned the
search. Times are CPU seconds until the bug's symptom appeared, one for each seed. The last column counts the other symptoms in either version.

`./ordeal real-bugs --rows ID` runs one. Old versions of etcd, which conda-forge has, must be on the `PATH`, or in a directory such as
`DIR/etcd-3.4.16/bin` with `--programs DIR`.

| row | Ordeal | problem | affected | found after | control | found in control | other violations |
|---|---|---|---|---|---|---|---|
""");
        for (ExploredBug bug : ExploredBug.OF_STORES) {
            ExploredResult result = board.of(bug).orElse(null);
            if (result == null) {
                continue;
            }
            page.append(
                    "| %s | %s | %s | %s | %s | %s | %s |\n"
                            .formatted(
                                    board.firstCells(bug.id(), bug.thread()),
                                    bug.what(),
                                    bug.faulty(),
                                    result.faultyText(),
                                    Objects.toString(bug.control(), "–"),
                                    bug.control() == null ? "–" : result.controlText(),
                                    result.otherSymptoms()));
        }
        return page.toString();
    }
}
