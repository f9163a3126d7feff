package dev.ordeal.results.report;

import java.util.List;

/// What the terminal says about a run apart from its report, and the files of that report say too.
///
/// @param notes remarks on the run, such as the evidence that was excused
public record Guidance(List<NextStep> nextSteps, List<String> notes) {
    public static final Guidance NONE = new Guidance(List.of(), List.of());
}
