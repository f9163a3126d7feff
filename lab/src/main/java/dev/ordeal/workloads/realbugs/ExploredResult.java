package dev.ordeal.workloads.realbugs;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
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
    /// @param undecided the tries without a verdict; null in the results of earlier releases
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

    /// The section of the page.
    static String section(List<ExploredResult> results) {
        StringBuilder page =
                new StringBuilder(
"""

## Found by exploration

These searches get no hint about the bug: the command is just [`ordeal explore WORKLOAD --system …`](explore.md). Times are CPU seconds
until the bug's symptom appeared, one for each seed. The last column counts the other symptoms that appeared in either version.

A row runs only if `--rows` names it. Old versions of etcd and Redis, which conda-forge has, must be on the `PATH`, or in a directory such as
`DIR/etcd-3.4.16/bin` with `--programs DIR`.

| row | problem | affected | found after | control | found in control | other violations |
|---|---|---|---|---|---|---|
""");
        List<String> notRun = new ArrayList<>();
        for (ExploredBug bug : ExploredBug.OF_STORES) {
            ExploredResult result =
                    results.stream()
                            .filter(known -> known.bug.equals(bug.id()))
                            .findFirst()
                            .orElse(null);
            if (result == null) {
                notRun.add("[%s](%s)".formatted(bug.id(), bug.thread()));
                continue;
            }
            long others =
                    Stream.concat(result.faulty.stream(), Stream.ofNullable(result.control))
                            .flatMap(hunt -> hunt.others.stream())
                            .distinct()
                            .count();
            page.append(
                    "| [%s](%s) | %s | %s | %s | %s | %s | %s |\n"
                            .formatted(
                                    bug.id(),
                                    bug.thread(),
                                    bug.what(),
                                    bug.faulty(),
                                    result.faultyText(),
                                    Objects.toString(bug.control(), "–"),
                                    bug.control() == null ? "–" : result.controlText(),
                                    others));
        }
        if (!notRun.isEmpty()) {
            page.append("\nThese rows have not been run: ")
                    .append(String.join(", ", notRun))
                    .append(".\n");
        }
        return page.toString();
    }
}
