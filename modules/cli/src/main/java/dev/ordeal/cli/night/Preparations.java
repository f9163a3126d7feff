package dev.ordeal.cli.night;

import java.util.List;

/// What the command has learned before the first campaign of a night.
///
/// @param changedVerdicts a sentence for each check of a stored run whose result `--rejudge` has changed. They fail the job
record Preparations(List<String> changedVerdicts, List<String> notes) {
    static final Preparations NONE = new Preparations(List.of(), List.of());
}
