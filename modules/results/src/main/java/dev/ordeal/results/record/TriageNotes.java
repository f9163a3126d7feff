package dev.ordeal.results.record;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What a triage knows about the run that confirmed its finding: `triage.json`.
///
/// @param minimal whether the shrinker could leave nothing more out
/// @param whyNotBranched why the record has no [Inevitability]; empty if it has one
/// @param bugId that of the finding; null if no triage has recorded one
/// @param check that of the finding, with which the reports begin although the run may violate others too; null like `bugId`
/// @param shrunk whether the plan is a result of shrinking, even if that ended early
public record TriageNotes(
        boolean minimal,
        String whyNotBranched,
        @Nullable String bugId,
        @Nullable String check,
        boolean shrunk) {
    public static final TriageNotes NONE =
            new TriageNotes(
                    false, "only ordeal explore measures it, after it has shrunk a finding");

    private static final String FILE = "triage.json";

    public TriageNotes {
        Objects.requireNonNull(whyNotBranched);
        shrunk |= minimal;
    }

    public TriageNotes(boolean minimal, String whyNotBranched) {
        this(minimal, whyNotBranched, null, null, false);
    }

    public TriageNotes ofShrunkPlan() {
        return new TriageNotes(minimal, whyNotBranched, bugId, check, true);
    }

    public TriageNotes withBugId(String id) {
        return new TriageNotes(minimal, whyNotBranched, id, check, shrunk);
    }

    public TriageNotes withCheck(String name) {
        return new TriageNotes(minimal, whyNotBranched, bugId, name, shrunk);
    }

    public void write(RunDirectory run) {
        StoredJson.write(run.path().resolve(FILE), this);
    }

    /// [#NONE] if the record has none, or damaged ones.
    public static TriageNotes read(RunDirectory run) {
        try {
            return StoredJson.find(run.path().resolve(FILE), TriageNotes.class).orElse(NONE);
        } catch (RecordException e) {
            return NONE;
        }
    }
}
