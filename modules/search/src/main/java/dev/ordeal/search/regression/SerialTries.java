package dev.ordeal.search.regression;

import dev.ordeal.applicationchecks.serial.Exposure;
import dev.ordeal.applicationchecks.serial.PairResult;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialHistory;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.search.Try;
import dev.ordeal.search.serial.SerialVariants;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// The retest of a finding of the serial check: its plan, and then its pair at each call of today's program.
final class SerialTries implements RetestPlans {
    private static final String NO_CALL = "the replay showed no call at which to disturb its pair";

    private final List<Scenario> plans = new CopyOnWriteArrayList<>();
    private final Exposure exposure;
    private int learned;
    private String words = "";
    private Optional<String> couldNotFail = Optional.empty();
    private Optional<String> shortfall = Optional.of("the pair was not tried at today's calls");
    private Optional<String> unconfirmed = Optional.empty();

    SerialTries(Scenario stored, Exposure exposure) {
        this.exposure = exposure;
        plans.add(stored);
    }

    @Override
    public Scenario plan(long index) {
        return plans.get(Math.toIntExact(index));
    }

    @Override
    public long size() {
        return plans.size();
    }

    @Override
    public void learn(Try run) {
        if (learned++ == 0) {
            SerialVariants.of(run.plan(), run.outcome())
                    .ifPresentOrElse(plans::add, () -> shortfall = Optional.of(NO_CALL));
        }
        couldNotFail = couldNotFail.or(() -> whyItCouldNotFail(run));
        run.outcome().judgement().findings().stream()
                .filter(finding -> finding.check().equals(SerialCheck.NAME))
                .forEach(finding -> {
                    Optional<String> sentence = Optional.of(finding.verdict().sentence());
                    if (finding.isUndecidedBecause(UndecidedReason.UNCONFIRMED)) {
                        unconfirmed = sentence;
                    }
                    if (learned > 1) {
                        shortfall =
                                finding.verdict() instanceof Verdict.Valid
                                        ? countMoments(run)
                                        : sentence;
                    }
                });
    }

    private Optional<String> whyItCouldNotFail(Try run) {
        if (PairResult.allIn(run.outcome().judgement()).size() > 1) {
            return Optional.of(
                    "its plan has several pairs, and only the first was tried at today's calls. Search again with ordeal explore");
        }
        return run.plan()
                .spec()
                .finalChecks()
                .serialCheck()
                .flatMap(check ->
                        new SerialHistory(check, run.outcome().history())
                                .exposureOf(exposure.field()))
                .flatMap(exposure::lostIn)
                .map(why ->
                        "its pair could not have shown the bug: "
                                + why
                                + ". Search again with ordeal explore");
    }

    /// A pair passes the check if any of its faults took effect. Returns why that is not enough here.
    private Optional<String> countMoments(Try run) {
        List<String> matched =
                PairResult.allIn(run.outcome().judgement()).stream()
                        .flatMap(pair -> pair.matched().stream())
                        .toList();
        Map<SerialVariants.Moment, List<String>> keys = SerialVariants.keysByMoment(run.plan());
        List<SerialVariants.Moment> missed =
                keys.keySet().stream()
                        .filter(moment ->
                                Collections.disjoint(keys.getOrDefault(moment, List.of()), matched))
                        .toList();
        words =
                missed.isEmpty()
                        ? ", with the pair disturbed at each of today's calls"
                        : ", with the pair disturbed at %s of today's %s calls"
                                .formatted(keys.size() - missed.size(), keys.size());
        Set<SerialVariants.Moment> ofFinding =
                SerialVariants.keysByMoment(plans.getFirst()).keySet();
        // If the call of the finding is gone, the bug may have moved to any other.
        boolean isCovered =
                keys.keySet().containsAll(ofFinding)
                        ? Collections.disjoint(missed, ofFinding)
                        : missed.isEmpty();
        return isCovered
                ? Optional.empty()
                : Optional.of(
                        "the fault took no effect at %s of today's %s calls, and the bug may be there"
                                .formatted(missed.size(), keys.size()));
    }

    @Override
    public boolean isFinite() {
        return true;
    }

    @Override
    public Extent extent() {
        return new Extent(words, unconfirmed.or(() -> couldNotFail).or(() -> shortfall));
    }
}
