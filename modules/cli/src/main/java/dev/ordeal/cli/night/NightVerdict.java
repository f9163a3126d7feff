package dev.ordeal.cli.night;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.night.Campaign.Kind;
import dev.ordeal.cli.results.OpportunityTotals;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night.Campaign;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Progress;
import dev.ordeal.search.Tally;
import dev.ordeal.search.Tally.Conclusion;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/// The exit code and the last line of a night, and the warnings that explain them.
///
/// @param changedVerdicts see [Preparations]
record NightVerdict(
        Progress progress,
        List<Seen> seen,
        Suite suite,
        List<String> changedVerdicts,
        boolean hasEnded) {
    ExitCode exitCode() {
        List<ExitCode> codes =
                new ArrayList<>(List.of(hasEnded ? ExitCode.VALID : ExitCode.UNDECIDED));
        endedCampaigns().forEach(campaign -> codes.add(conclusion(campaign).exitCode()));
        if (seen.stream().anyMatch(Seen::failsJob) || !changedVerdicts.isEmpty()) {
            codes.add(ExitCode.VIOLATED);
        }
        return ExitCode.worst(codes);
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        changedVerdicts.forEach(
                change -> warnings.add("the verdict of a stored run has changed: " + change));
        for (Campaign campaign : endedCampaigns()) {
            warning(campaign, conclusion(campaign))
                    .ifPresent(warning -> warnings.add(campaign.name() + ": " + warning));
            if (hasSkipped(campaign)) {
                warnings.add(
                        campaign.name()
                                + ": skipped, because the budget was too short: "
                                + String.join("; ", campaign.tested().skipped()));
            }
            if (lacksFaults(campaign)) {
                warnings.add(
                        campaign.name()
                                + ": "
                                + (campaign.neverStruck().isEmpty()
                                        ? OpportunityTotals.describe(campaign.neverTested())
                                        : "faults that never took effect while clients were active: "
                                                + String.join(", ", campaign.neverStruck())));
            }
        }
        suite.campaigns().stream()
                .filter(campaign -> !progress.ended().contains(campaign.name()))
                .forEach(campaign -> warnings.add(campaign.name() + ": not finished"));
        return warnings;
    }

    private List<Campaign> endedCampaigns() {
        return progress.night().campaigns().stream()
                .filter(campaign -> progress.ended().contains(campaign.name()))
                .toList();
    }

    private static boolean hasSkipped(Campaign campaign) {
        return !campaign.tested().skipped().isEmpty();
    }

    /// Without its violations, which the memory of the nights judges.
    private Conclusion conclusion(Campaign campaign) {
        int percent = suite.undecidedPercent();
        // A search has weighed its undecided tries itself.
        boolean isSearch = campaign.kind().equals(Kind.EXPLORE.key());
        return new Tally()
                .count(ExitCode.VALID, campaign.valid())
                .count(ExitCode.VIOLATED, campaign.violated())
                .count(ExitCode.UNDECIDED, campaign.undecided())
                .count(ExitCode.FAILED, campaign.failed())
                .note(Conclusion.DOUBT, campaign.hasDoubts() && percent < 100)
                .note(Conclusion.NOT_EXERCISED, lacksFaults(campaign) || hasSkipped(campaign))
                .conclusion(
                        new Tally.Thresholds(
                                1, 0, isSearch ? 100 : percent, OptionalInt.of(percent)));
    }

    /// The faults of a simulation are drawn, so nobody asked for them.
    private static boolean lacksFaults(Campaign campaign) {
        return campaign.kind().equals(Kind.RUN.key())
                && !(campaign.neverStruck().isEmpty() && campaign.neverTested().isEmpty());
    }

    /// A doubt got its warning when it arose.
    private Optional<String> warning(Campaign campaign, Conclusion conclusion) {
        if (campaign.runs() == campaign.failed() && !hasSkipped(campaign)) {
            return Optional.of("nothing was tested");
        }
        if (conclusion == Conclusion.BROKEN) {
            return Optional.of(
                    String.format(
                            Locale.ROOT,
                            "%,d of %,d runs were aborted, because their environment is broken",
                            campaign.failed(),
                            campaign.runs()));
        }
        if (conclusion == Conclusion.TOO_FEW_DECIDED) {
            return Optional.of(
                    String.format(
                            Locale.ROOT,
                            "%,d of %,d runs are undecided; the suite allows %d %%",
                            campaign.undecided(),
                            campaign.runs(),
                            suite.undecidedPercent()));
        }
        return Optional.empty();
    }

    String sentence() {
        List<String> violations = new ArrayList<>();
        for (State state : State.values()) {
            List<Bug> bugs = Bug.group(seen).stream().filter(bug -> bug.state() == state).toList();
            int ids = bugs.stream().mapToInt(bug -> bug.members().size()).sum();
            if (!bugs.isEmpty()) {
                violations.add(
                        bugs.size()
                                + " "
                                + state.word()
                                + (bugs.size() < ids ? " (" + ids + " related ids)" : ""));
            }
        }
        long runs = progress.night().campaigns().stream().mapToLong(Campaign::runs).sum();
        String all = "violations: " + String.join(", ", violations);
        return (violations.isEmpty() ? "no violation" : all)
                + " in "
                + Plural.of(runs, "run")
                + describeUnlisted()
                + (changedVerdicts.isEmpty() ? "" : "; stored runs have other verdicts")
                + shortfall();
    }

    /// The count of the known bugs does not tell whether they fail the job.
    private String describeUnlisted() {
        long unlisted =
                Bug.group(seen).stream()
                        .filter(bug -> bug.state() == State.KNOWN && bug.failsJob())
                        .count();
        return unlisted == 0 ? "" : "; %s not listed under known".formatted(unlisted);
    }

    private String shortfall() {
        if (!hasEnded) {
            return "; the night is unfinished";
        }
        List<String> skipping =
                endedCampaigns().stream()
                        .filter(NightVerdict::hasSkipped)
                        .map(Campaign::name)
                        .toList();
        return switch (exitCode()) {
            case UNDECIDED ->
                    "; too little was tested"
                            + (skipping.isEmpty()
                                    ? ""
                                    : ": the budget was too short for "
                                            + String.join(", ", skipping));
            case FAILED -> "; the environment of a campaign is broken";
            case VALID, VIOLATED, BAD_ARGUMENTS -> "";
        };
    }
}
