package dev.ordeal.results.night;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.night.Night.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// How a night has ended, in the words of its banner and its summary.
///
/// @param headline counts the bugs of the night by their state
/// @param job a sentence that says whether the job failed, and why
public record NightOutcome(Kind kind, String headline, String job) {
    private static final int VIOLATED = 1;
    private static final int UNDECIDED = 2;

    /// Determines the colour and the sign of the night on the pages.
    public enum Kind {
        VALID,
        /// The job passed, although bugs are open.
        KNOWN,
        /// A bug is new or back.
        NEW,
        /// The job failed because of a violation, but no bug is new or back.
        FAILING,
        UNDECIDED,
        FAILED,
        UNFINISHED;

        @JsonValue
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static NightOutcome of(Night night) {
        Kind kind = classify(night);
        return new NightOutcome(kind, writeHeadline(night, kind), describeJob(night));
    }

    private static Kind classify(Night night) {
        if (count(night, State.NEW) + count(night, State.BACK) > 0) {
            return Kind.NEW;
        }
        if (!night.hasEnded()) {
            return Kind.UNFINISHED;
        }
        boolean hasViolations =
                count(night, State.KNOWN) > 0
                        || night.campaigns().stream().anyMatch(campaign -> campaign.violated() > 0);
        return switch (night.exitCode()) {
            case 0 -> hasViolations ? Kind.KNOWN : Kind.VALID;
            case VIOLATED -> Kind.FAILING;
            case UNDECIDED -> Kind.UNDECIDED;
            default -> Kind.FAILED;
        };
    }

    private static String writeHeadline(Night night, Kind kind) {
        List<String> counts = countBugs(night);
        String bugs = String.join("; ", counts);
        String appended = counts.isEmpty() ? "" : "; " + bugs;
        return switch (kind) {
            case NEW -> bugs;
            case VALID -> "Nothing new: no violation" + (counts.isEmpty() ? "" : ", and " + bugs);
            case KNOWN -> counts.isEmpty() ? night.sentence() : "Nothing new: " + bugs;
            case FAILING -> "No new bug, but the job failed" + appended;
            case UNDECIDED ->
                    "Undecided: no new bug was found, but not everything was tested" + appended;
            case FAILED ->
                    "No new bug was found, but the night could not run all its tests" + appended;
            case UNFINISHED -> "Unfinished: no new bug so far" + appended;
        };
    }

    /// Returns a phrase for each state that a bug of the night has, the most urgent first.
    private static List<String> countBugs(Night night) {
        List<String> phrases = new ArrayList<>();
        for (State state : State.values()) {
            List<Bug> bugs = night.bugsThatAre(state);
            if (!bugs.isEmpty()) {
                phrases.add(
                        switch (state) {
                            case NEW -> Plural.of(bugs.size(), "new bug") + describeRevision(bugs);
                            case BACK -> sayAre(bugs.size(), "bug", "back");
                            case EXPIRED -> describeExpiry(bugs);
                            case KNOWN -> sayAre(bugs.size(), "known bug", "still open");
                            case GONE -> sayAre(bugs.size(), "bug", "gone");
                        });
            }
        }
        return phrases;
    }

    /// Names the revision in which all these bugs appeared, if there is one.
    private static String describeRevision(List<Bug> bugs) {
        List<String> revisions =
                bugs.stream()
                        .map(bug -> bug.lead().details())
                        .filter(Objects::nonNull)
                        .map(details -> details.period().since().revision())
                        .distinct()
                        .toList();
        return revisions.size() == 1 && !revisions.getFirst().isEmpty()
                ? ", seen since revision " + abbreviate(revisions.getFirst())
                : "";
    }

    private static String abbreviate(String revision) {
        return revision.replaceFirst("^([0-9a-f]{12})[0-9a-f]+$", "$1");
    }

    private static String describeExpiry(List<Bug> bugs) {
        return bugs.size() == 1
                ? "the listing of 1 bug " + bugs.getFirst().describeExpiry()
                : "the listings of %s have expired".formatted(Plural.of(bugs.size(), "bug"));
    }

    private static String describeJob(Night night) {
        if (!night.hasEnded()) {
            return "The night is unfinished: it is still running, or was stopped. The same command resumes it.";
        }
        if (night.exitCode() == 0) {
            return "The job passed.";
        }
        String failed = "The job failed with exit code " + night.exitCode();
        List<String> causes = listCauses(night);
        if (!causes.isEmpty()) {
            return failed + ", because " + String.join(", and ", causes) + ".";
        }
        if (night.warnings().isEmpty()) {
            return failed + ".";
        }
        int more = night.warnings().size() - 1;
        return "%s: %s%s."
                .formatted(
                        failed,
                        night.warnings().getFirst(),
                        more == 0 ? "" : " (and %s)".formatted(Plural.of(more, "more warning")));
    }

    /// Lists how the bugs of the night fail the job.
    private static List<String> listCauses(Night night) {
        List<String> causes = new ArrayList<>();
        for (State state : State.values()) {
            List<Bug> failing = night.bugsThatAre(state).stream().filter(Bug::failsJob).toList();
            if (!failing.isEmpty()) {
                causes.add(
                        switch (state) {
                            case NEW, BACK -> sayAre(failing.size(), "bug", state.word());
                            case EXPIRED -> describeExpiry(failing);
                            case KNOWN, GONE ->
                                    sayAre(failing.size(), "open bug", "not listed under known");
                        });
            }
        }
        return causes;
    }

    private static int count(Night night, State state) {
        return night.bugsThatAre(state).size();
    }

    private static String sayAre(int count, String noun, String predicate) {
        return Plural.of(count, noun) + (count == 1 ? " is " : " are ") + predicate;
    }
}
