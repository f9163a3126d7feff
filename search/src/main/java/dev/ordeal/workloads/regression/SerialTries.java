package dev.ordeal.workloads.regression;

import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Try;
import dev.ordeal.workloads.search.serial.SerialVariants;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// The retest of a finding of the serial check: its plan, and then its pair at each call of today's program.
final class SerialTries implements RetestPlans {
    private final List<Scenario> plans = new CopyOnWriteArrayList<>();
    private int learned;
    private Optional<String> shortfall = Optional.of("the pair was not tried at today's calls");
    private Optional<String> unconfirmed = Optional.empty();

    SerialTries(Scenario stored) {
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
            SerialVariants.of(run.plan(), run.outcome()).ifPresent(plans::add);
        }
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
                                        ? Optional.empty()
                                        : sentence;
                    }
                });
    }

    @Override
    public boolean isFinite() {
        return true;
    }

    @Override
    public Extent extent() {
        return new Extent(
                ", with the pair disturbed at each of today's calls",
                unconfirmed.or(() -> shortfall));
    }
}
