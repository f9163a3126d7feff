package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.virtual.world.World;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What counts as a failure in a run, and its date. A plan stores its rules, so that every run of it is judged in the same way.
///
/// @param ignoredChecks the names of the checks that do not judge the run
/// @param allowedFailures the expected failures of nodes, as texts or patterns of [LogRules]
/// @param startTimeout how long the nodes may take to start; they get more time while they make progress
/// @param settle a longer pause before the reads of the end, for a description that has no `settle`; zero: none
/// @param isImpatient whether it waits for late work only as long as a run in real time; set while a plan is shrunk
/// @param date the day on which a run in virtual time starts
/// @param hasLegacyReads whether the user's checks read as in plans before version 7: only after the pause of `settle`, without lookups
/// that such a plan did not have, and with only the last round in the history
/// @param hasShortWaits whether a fault in real time waits only briefly for the cluster to answer, as in plans before version 8
/// @param keptLogLines patterns of [LogRules] for lines that are failures although they only have the level FATAL, because a kept finding
/// expects them
/// @param plannedInVersion the version of `plan.json` in which the plan was first stored. It stays when the plan is
/// replayed, shrunk or stored again
/// @param retiresKeys whether the runner replaces the planned keys by fresh ones as they age
/// @param claim the level to check in place of the one that the system claims; empty: none
public record RunRules(
        List<String> ignoredChecks,
        List<String> allowedFailures,
        Duration startTimeout,
        Duration settle,
        boolean isImpatient,
        LocalDate date,
        boolean hasLegacyReads,
        boolean hasShortWaits,
        List<String> keptLogLines,
        int plannedInVersion,
        boolean retiresKeys,
        String claim) {
    public static final RunRules DEFAULT =
            new RunRules(List.of(), List.of(), ClusterSpec.START_TIMEOUT);

    /// @throws IllegalArgumentException if an allowed failure is empty, or an invalid regular expression
    public RunRules {
        ignoredChecks = List.copyOf(ignoredChecks);
        allowedFailures = new LogRules(List.of(), allowedFailures).allowed();
        keptLogLines = new LogRules(keptLogLines, List.of()).failures();
    }

    public RunRules(
            List<String> ignoredChecks, List<String> allowedFailures, Duration startTimeout) {
        this(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                Duration.ZERO,
                false,
                World.DEFAULT_DATE,
                false,
                false,
                List.of(),
                PlanJson.VERSION,
                false,
                "");
    }

    /// Whether the plan is older than this version of `plan.json`, and so must run without what that version added.
    public boolean predates(int version) {
        return plannedInVersion < version;
    }

    /// Adds checks to the ignored ones.
    public RunRules ignoring(List<String> checks) {
        return new RunRules(
                union(ignoredChecks, checks),
                allowedFailures,
                startTimeout,
                settle,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                claim);
    }

    /// Adds failures to the allowed ones.
    public RunRules allowing(List<String> failures) {
        return new RunRules(
                ignoredChecks,
                union(allowedFailures, failures),
                startTimeout,
                settle,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                claim);
    }

    public RunRules keepingLogLine(String pattern) {
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                settle,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                union(keptLogLines, List.of(pattern)),
                plannedInVersion,
                retiresKeys,
                claim);
    }

    public RunRules withStartTimeout(Duration timeout) {
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                timeout,
                settle,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                claim);
    }

    public RunRules withSettle(Duration pause) {
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                pause,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                claim);
    }

    /// The same rules with the date that the description of the system has today.
    public RunRules withDateOf(RunSpec spec) {
        LocalDate described =
                Optional.of(spec)
                        .filter(run -> run.cluster().isVirtual())
                        .flatMap(run -> KnownSystems.named(run.system()))
                        .flatMap(system -> RunPreferences.of(system).date())
                        .orElse(World.DEFAULT_DATE);
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                settle,
                isImpatient,
                described,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                claim);
    }

    RunRules withImpatience(boolean impatient) {
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                settle,
                impatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                claim);
    }

    public RunRules claiming(String level) {
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                settle,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                retiresKeys,
                level);
    }

    /// The same rules with keys that retire, if reads may lag in such a run.
    public RunRules retiringKeysIfReadsLag(RunSpec spec) {
        return spec.staleReadsCheck(claim).isPresent() && spec.userChecks().isEmpty()
                ? retiringKeys()
                : this;
    }

    RunRules retiringKeys() {
        return new RunRules(
                ignoredChecks,
                allowedFailures,
                startTimeout,
                settle,
                isImpatient,
                date,
                hasLegacyReads,
                hasShortWaits,
                keptLogLines,
                plannedInVersion,
                true,
                claim);
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
