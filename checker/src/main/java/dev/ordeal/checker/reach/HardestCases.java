package dev.ordeal.checker.reach;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Decides whether the opportunities of a [Mistake] include its [hardest cases][Premise#isHardestCase], and says how far they went. A
/// system may make a mistake only in such a case, so the easier ones do not earn a tick.
final class HardestCases {
    private final Probing probing;
    private final List<CatchUpResult> catchUps;
    final IsolationCases isolations;
    final CrashCases crashes;

    HardestCases(
            Probing probing,
            IsolationCases isolations,
            CrashCases crashes,
            List<CatchUpResult> catchUps) {
        this.probing = probing;
        this.isolations = isolations;
        this.crashes = crashes;
        this.catchUps = catchUps.stream().filter(CatchUpResult::hasLed).toList();
    }

    /// Returns how far a mistake was tested that has had opportunities. If one of its hardest cases is missing, none of them counts:
    /// it has a dash, or lacks its opportunity if the plan has a probe for that case.
    TestedMistake review(TestedMistake tested, boolean failsOver) {
        Mistake mistake = tested.mistake();
        Optional<Premise> missing =
                listMissing(mistake, failsOver).stream()
                        .min(Comparator.comparing(probing.premises()::contains));
        if (missing.isEmpty()) {
            return tested.withExtent(describe(mistake));
        }
        Premise premise = missing.get();
        if (tested.unmet() != null
                || (premise.isHardestCase() && probing.premises().contains(premise))) {
            return new TestedMistake(mistake, 0, tested.unmet(), tested.advice());
        }
        return probing.premises().contains(Premise.PROBES_HARDEST_CASES)
                ? new TestedMistake(mistake, 0, premise, advise(premise))
                : new TestedMistake(mistake, 0, Premise.PROBES_HARDEST_CASES, "run it again");
    }

    private List<Premise> listMissing(Mistake mistake, boolean failsOver) {
        return switch (mistake) {
            case DEPOSED_READ, UNREPLICATED_WRITE -> isolations.listMissing(mistake);
            case UNWRITTEN_WRITE, UNSYNCED_WRITE ->
                    failsOver ? crashes.listMissing(mistake) : List.of();
            case WRONG_AFTER_CATCH_UP ->
                    findCatchUp().isPresent() ? List.of() : List.of(Premise.PROBES_HARDEST_CASES);
            case WRONG_SNAPSHOT -> listMissingOfSnapshot();
            case STALLS_UNDER_ONE_WAY_CUT, STALLS_UNDER_BRIDGE ->
                    mistake.listPlannedCases().stream()
                            .filter(premise -> !probing.premises().contains(premise))
                            .toList();
            default -> List.of();
        };
    }

    /// Finds the catch-up after which the node was asked for all keys, without a restart in between.
    private Optional<CatchUpResult> findCatchUp() {
        return catchUps.stream()
                .filter(catchUp -> catchUp.extent().allKeys() > 0)
                .filter(catchUp -> !catchUp.extent().wasRestarted())
                .findFirst();
    }

    private List<Premise> listMissingOfSnapshot() {
        List<CatchUpResult.Extent> extents =
                catchUps.stream()
                        .filter(CatchUpResult::hadSnapshot)
                        .map(CatchUpResult::extent)
                        .toList();
        if (extents.stream().noneMatch(CatchUpResult.Extent::wasRestarted)) {
            return List.of(Premise.RESTARTS_AFTER_SNAPSHOT);
        }
        return extents.stream().anyMatch(extent -> extent.keptMemory() && !extent.wasRestarted())
                ? List.of()
                : List.of(Premise.INSTALLS_OVER_OLD_STATE);
    }

    private String advise(Premise missing) {
        if (!probing.awaitsFailover() && missing != Premise.CUTS_LEADER_ALONE) {
            boolean lacksFault =
                    missing == Premise.CUTS_LEADER_WITH_FOLLOWERS
                            && !probing.premises().contains(Premise.CUTS_IN_HALVES);
            return lacksFault ? "add --faults partition:halves" : "leave out --pace";
        }
        return switch (missing) {
            case CUTS_LEADER_ALONE -> "add --faults partition:leader";
            case CUTS_LEADER_WITH_FOLLOWERS -> "add --faults partition:halves";
            case KEEPS_OLD_LEADER_DOWN ->
                    probing.premises().contains(Premise.KNOWS_LEADER)
                            ? ""
                            : "let the system tell its leader, or say failover: false";
            case KEEPS_DEAF_LEADER_CONNECTED -> "use --cluster virtual";
            case LEAVES_LEADER_IN_MINORITY -> "use --nodes 4";
            case INSTALLS_OVER_OLD_STATE -> "add --faults partition";
            case RESTARTS_AFTER_SNAPSHOT ->
                    probing.premises().contains(Premise.RESTARTS_NODES) ? "" : "add --faults kill";
            default -> "";
        };
    }

    private String describe(Mistake mistake) {
        return switch (mistake) {
            case ISOLATED_READ, ISOLATED_WRITE -> isolations.describeFollower(mistake);
            case DEPOSED_READ, UNREPLICATED_WRITE -> isolations.describeLeader(mistake);
            case UNWRITTEN_WRITE, UNSYNCED_WRITE -> crashes.describe(mistake);
            case WRONG_AFTER_CATCH_UP -> describeKeys();
            case WRONG_SNAPSHOT -> describeKeys() + ", also after a restart";
            default -> "";
        };
    }

    private String describeKeys() {
        CatchUpResult.Extent extent = findCatchUp().orElseThrow().extent();
        return extent.readKeys() < extent.allKeys()
                ? String.format(
                        Locale.ROOT, "on %,d of %,d keys", extent.readKeys(), extent.allKeys())
                : String.format(Locale.ROOT, "on all %,d keys", extent.allKeys());
    }
}
