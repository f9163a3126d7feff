package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.FinalChecks;
import dev.ordeal.nemesis.system.OwnLoad;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// How long after healing a run waits for what its checks miss.
///
/// @param ofDeclared and `ofPrograms`: for work that the user's checks miss; zero: not beyond `settle`
/// @param ofProgress for the answers of an application; zero: not beyond the cluster's [usual limit][RunSpec.ClusterKind#healing]
public record Patience(Duration ofDeclared, Duration ofPrograms, Duration ofProgress) {
    /// Celery hands a job out again after an hour. It finds such jobs by polling, so a program's timers do not tell how long to wait.
    private static final Duration IN_VIRTUAL_TIME = Duration.ofMinutes(70);

    private static final Duration IN_REAL_TIME = Duration.ofMinutes(2);

    /// The times at which a run reads again.
    private static final List<Duration> READS =
            List.of(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(15),
                    Duration.ofSeconds(45),
                    IN_REAL_TIME,
                    Duration.ofMinutes(10),
                    IN_VIRTUAL_TIME);

    /// One try in this many waits although nothing is missing, and one in the other number waits as long as it can.
    private static final int TRIES_PER_WAIT = 4;

    private static final int TRIES_PER_LONGEST_WAIT = 64;

    public static Patience of(Scenario plan) {
        return of(plan.spec(), plan.rules());
    }

    private static Patience of(RunSpec spec, RunRules rules) {
        FinalChecks checks = spec.finalChecks();
        boolean isVirtual = spec.cluster().isVirtual();
        Duration bound = bound(spec, rules);
        return new Patience(
                checks.mayWait() && !checks.declared().isEmpty() ? bound : Duration.ZERO,
                programsMayMissWork(spec) && (isVirtual || checks.lastOnlyRead())
                        ? bound
                        : Duration.ZERO,
                spec.workload()
                        .own()
                        .filter(own -> spec.testsApplication())
                        .map(own -> checks.mayWait() ? bound : own.settle())
                        .orElse(Duration.ZERO));
    }

    private static Duration bound(RunSpec spec, RunRules rules) {
        return spec.cluster().isVirtual() && !rules.waits().isImpatient()
                ? IN_VIRTUAL_TIME
                : IN_REAL_TIME;
    }

    /// The check of compatible versions waits like a declared one.
    public static Patience ofVersionCheck(Scenario plan) {
        return new Patience(
                plan.spec().finalChecks().mayWait()
                        ? bound(plan.spec(), plan.rules())
                        : Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO);
    }

    private static boolean programsMayMissWork(RunSpec spec) {
        return spec.finalChecks().mayWait()
                && spec.finalChecks().hasPrograms()
                && !spec.workload().own().orElseThrow().last().isEmpty();
    }

    /// Why a run does not wait although its description allows it.
    public static Optional<String> whyNone(RunSpec spec) {
        return Optional.of(
                        "check programs cannot wait for late work in real time, because an operation with  at: end  may change something: set settle, or use --cluster virtual")
                .filter(why ->
                        programsMayMissWork(spec)
                                && of(spec, RunRules.DEFAULT).ofPrograms.isZero()
                                && !spec.checkPrograms().stream()
                                        .allMatch(
                                                program -> Boolean.FALSE.equals(program.waits())));
    }

    public Duration longest() {
        return Collections.max(List.of(ofWork(), ofProgress));
    }

    private Duration ofWork() {
        return Collections.max(List.of(ofDeclared, ofPrograms));
    }

    /// The pause between healing and the first reads of the end.
    public static Duration settle(RunSpec spec, RunRules rules) {
        Duration described =
                spec.workload()
                        .own()
                        .filter(own -> !own.last().isEmpty() || !own.checks().declared().isEmpty())
                        .map(OwnLoad::settle)
                        .orElse(Duration.ZERO);
        return runsAgain(spec)
                ? Collections.max(List.of(described, plannedWait(spec, rules)))
                : described;
    }

    /// How long after healing a run reads once more although nothing is missing; zero: it does not.
    public static Duration plannedWait(RunSpec spec, RunRules rules) {
        return Collections.min(List.of(rules.waits().settle(), of(spec, rules).ofWork()));
    }

    /// Whether a later read needs a run of its own.
    private static boolean runsAgain(RunSpec spec) {
        return spec.cluster().isVirtual() && programsMayMissWork(spec);
    }

    /// The same plan as it runs first: it reads soon after healing.
    public static Scenario withoutPause(Scenario plan) {
        return !plan.rules().waits().settle().isZero() && runsAgain(plan.spec())
                ? plan.withRules(plan.rules().withSettle(Duration.ZERO))
                : plan;
    }

    /// When to read again; empty if the time is over.
    public Optional<Duration> readAfter(Duration waited) {
        return READS.stream()
                .filter(time -> time.compareTo(waited) > 0 && time.compareTo(ofWork()) <= 0)
                .findFirst();
    }

    /// The same plan with a longer pause; empty if it has the longest. A run costs more than a read, so the steps are larger.
    public static Optional<Scenario> longer(Scenario plan) {
        Duration waited = plan.rules().waits().settle();
        return READS.stream()
                .filter(time -> time.compareTo(waited) > 0 && time.compareTo(IN_REAL_TIME) >= 0)
                .filter(time -> time.compareTo(of(plan).ofPrograms) <= 0)
                .findFirst()
                .map(time -> plan.withRules(plan.rules().withSettle(time)));
    }

    /// The same plan with a short wait for late work, which is much cheaper to run; empty if its wait is short already.
    public static Optional<Scenario> shortened(Scenario plan) {
        Waits waits = plan.rules().waits();
        Duration settle = Collections.min(List.of(waits.settle(), IN_REAL_TIME));
        return plan.spec().finalChecks().mayWait() && of(plan).longest().compareTo(IN_REAL_TIME) > 0
                ? Optional.of(withWaits(plan, waits.withSettle(settle).withImpatience(true)))
                : Optional.empty();
    }

    /// A [#shortened] plan that waits for late work as usual.
    public static Scenario restored(Scenario plan) {
        return withWaits(plan, plan.rules().waits().withImpatience(false));
    }

    private static Scenario withWaits(Scenario plan, Waits waits) {
        return plan.withRules(plan.rules().with(waits));
    }

    /// A duplicate can come late too, so some tries of a search read again later.
    public static Scenario inTry(long index, Scenario plan) {
        if ((index + 1) % TRIES_PER_WAIT != 0
                || plan.endsWithLoad()
                || of(plan).ofWork().isZero()) {
            return plan;
        }
        boolean isLongest = (index + 1) % TRIES_PER_LONGEST_WAIT == TRIES_PER_LONGEST_WAIT / 4;
        return plan.withRules(plan.rules().withSettle(isLongest ? IN_VIRTUAL_TIME : IN_REAL_TIME));
    }
}
