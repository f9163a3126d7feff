package dev.ordeal.search.triage;

import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Tolerance;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Variants of a plan that need a milder [FaultClass]: its harsher strikes are left out, or replaced. A power failure becomes a kill, and
/// a kill becomes a partition or a pause.
///
/// @param tolerated the only faults that may be brought in
record MilderFaults(Scenario plan, List<Fault> tolerated) {
    /// The nodes notice a crash at once, but a partition or a pause only after a timeout.
    private static final long MIN_DELAY_NANOS = 1_500_000_000;

    static List<Fault> toleratedIn(Scenario plan) {
        return plan.spec().cluster() == ClusterKind.SIM
                ? Faults.all()
                : Tolerance.faults(plan.spec());
    }

    /// The mildest first.
    Stream<Scenario> variants() {
        FaultClass current = FaultClass.of(plan);
        return Stream.of(
                        without(FaultClass.NONE),
                        without(FaultClass.DELAY),
                        replaced(FaultClass.DELAY, "partition"),
                        replaced(FaultClass.DELAY, "pause"),
                        replaced(FaultClass.CRASH, "kill"),
                        without(FaultClass.CRASH),
                        without(FaultClass.LOST_WRITES))
                .filter(variant -> !current.isAtMost(FaultClass.of(variant)))
                .distinct();
    }

    /// The variants that lose no disk writes, with two seeds each, because a change of the faults also changes the timing.
    Stream<Scenario> withIntactDisks() {
        return Stream.of(without(FaultClass.CRASH), replaced(FaultClass.CRASH, "kill"))
                .distinct()
                .flatMap(
                        variant -> Stream.of(variant, variant.withSeed(variant.spec().seed() + 1)));
    }

    /// The variants whose harshest strikes hit only one of the services that they may hit now.
    Stream<Scenario> withOneVictim() {
        FaultClass harshest = FaultClass.of(plan);
        List<String> services = Victims.possible(plan, harshest);
        if (services.size() < 2) {
            return Stream.empty();
        }
        return services.stream()
                .map(service ->
                        plan.withStrikes(
                                plan.strikes().stream()
                                        .flatMap(strike ->
                                                FaultClass.of(strike.fault()) == harshest
                                                        ? aimedAt(service, strike).stream()
                                                        : Stream.of(strike))
                                        .toList()));
    }

    private Optional<Strike> aimedAt(String service, Strike strike) {
        List<String> victims = Victims.possible(strike, plan);
        if (!victims.contains(service)) {
            return Optional.empty();
        }
        if (victims.size() == 1) {
            return Optional.of(strike);
        }
        return Optional.of(new AtService(strike.fault(), service))
                .filter(fault -> fault.canHit(plan.spec().services().nodes()))
                .map(fault -> withFault(strike.open(), fault, strike.durationNanos()));
    }

    private Scenario without(FaultClass limit) {
        return limitedTo(limit, strike -> Optional.empty());
    }

    private Scenario replaced(FaultClass limit, String kind) {
        return limitedTo(limit, strike -> replacement(strike, kind));
    }

    private Scenario limitedTo(FaultClass limit, Function<Strike, Optional<Strike>> replacement) {
        ExamPlan exam =
                plan.exam()
                        .flatMap(whole ->
                                whole.keepOnly(fault -> FaultClass.of(fault).isAtMost(limit)))
                        .orElse(null);
        return plan.withExam(exam)
                .withStrikes(
                        plan.strikes().stream()
                                .flatMap(strike ->
                                        FaultClass.of(strike.fault()).isAtMost(limit)
                                                ? Stream.of(strike)
                                                : replacement.apply(strike).stream())
                                .toList());
    }

    private Optional<Strike> replacement(Strike strike, String kind) {
        boolean isKill = kind.equals("kill");
        boolean isInStart = strike.trigger() != null && strike.trigger().inStart();
        if ((isInStart && !isKill) || (kind.equals("partition") && plan.spec().nodes() == 1)) {
            return Optional.empty();
        }
        Fault harsh = AtService.unwrap(strike.fault());
        String service = strike.fault() instanceof AtService aimed ? aimed.service() : null;
        return Stream.of(harsh.variant(), "one")
                .flatMap(variant ->
                        Faults.all().stream()
                                .filter(fault ->
                                        fault.kind().equals(kind)
                                                && fault.variant().equals(variant)))
                .flatMap(fault -> {
                    Fault aimed = service == null ? fault : new AtService(fault, service);
                    return tolerated.contains(fault) || tolerated.contains(aimed)
                            ? Stream.of(aimed)
                            : Stream.empty();
                })
                .findFirst()
                .map(fault ->
                        withFault(
                                strike,
                                fault,
                                isKill
                                        ? strike.durationNanos()
                                        : Math.max(strike.durationNanos(), MIN_DELAY_NANOS)));
    }

    /// With the same seed and trigger, the new fault chooses the same nodes.
    private Strike withFault(Strike strike, Fault fault, long durationNanos) {
        Strike open = strike.open().withFault(fault).lasting(durationNanos);
        Course course = strike.course();
        return course == null
                ? open
                : open.aimAt(course.touched().first(), plan.spec().services().nodes());
    }
}
