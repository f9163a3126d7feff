package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// A few rules, each of one kind of event and one fault, which strike again and again. Kinds are drawn, and not events, so a rare one is
/// hit as often as an append.
record AtEvents() implements Way {
    /// Crashes are most frequent, because the exact place matters most for them.
    private static final List<String> KINDS =
            List.of(
                    "power",
                    "power",
                    "power",
                    "power",
                    "kill",
                    "kill",
                    "partition",
                    "partition",
                    "pause",
                    "swizzle",
                    "fail");

    @Override
    public int percent() {
        return 55;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Strike> strikes = new ArrayList<>();
        for (long rules = dice.logBetween(1, 4); rules > 0; rules--) {
            stretch.events()
                    .any(dice)
                    .ifPresent(
                            event -> strikes.addAll(rule(stretch, event, dice.logBetween(2, 16))));
        }
        return strikes;
    }

    /// The first strike waits from the beginning of the stretch.
    static List<Strike> rule(Stretch stretch, String event, long repeats) {
        Dice dice = stretch.dice();
        List<Fault> faults = faultsAt(stretch, event);
        if (faults.isEmpty()) {
            return List.of();
        }
        List<Fault> ofOne = faults.stream().filter(AtEvents::hitsOne).toList();
        Fault fault = dice.oneOf(!ofOne.isEmpty() && dice.percent(40) ? ofOne : faults);
        boolean after = fault != CallFault.FAIL && dice.percent(60);
        boolean restartsAtOnce = isCrash(fault) && dice.percent(60);
        LongSupplier duration = isCrash(fault) ? stretch::anyDuration : stretch::noticeable;
        List<Strike> strikes = new ArrayList<>();
        for (int i = 0; i < repeats; i++) {
            Trigger trigger =
                    new Trigger(
                            event, null, i == 0 ? 1 : (int) dice.logBetween(1, 3), after, false);
            strikes.add(
                    stretch.strike(
                                    i == 0 ? stretch.fromNanos() : stretch.anyTime(),
                                    restartsAtOnce ? Stretch.MILLI : duration.getAsLong(),
                                    fault)
                            .triggeredBy(trigger));
        }
        return strikes;
    }

    /// Up to three crashes in the first start, after which the node restarts at once.
    static List<Strike> inFirstStart(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> crashes = stretch.faults(fault -> isCrash(fault) && hitsOne(fault));
        List<Strike> strikes = new ArrayList<>();
        for (int i = 0; i < Math.min(3, stretch.spec().nodes()) && !crashes.isEmpty(); i++) {
            stretch.events()
                    .ofStart(dice)
                    .map(event ->
                            new Trigger(
                                    event,
                                    null,
                                    (int) dice.logBetween(1, 2L * stretch.spec().nodes()),
                                    dice.percent(50),
                                    true))
                    .ifPresent(trigger ->
                            strikes.add(
                                    stretch.strike(0, Stretch.MILLI, dice.oneOf(crashes))
                                            .triggeredBy(trigger)));
        }
        return strikes;
    }

    /// The variants of one drawn kind. The node at the event takes the place of a leader.
    private static List<Fault> faultsAt(Stretch stretch, String event) {
        List<Fault> fitting =
                stretch.faults(fault ->
                        !fault.aimsAtTheLeader()
                                && (fault != CallFault.FAIL || EventCatalog.writesOrSyncs(event)));
        List<List<Fault>> kinds =
                KINDS.stream()
                        .map(kind ->
                                fitting.stream()
                                        .filter(fault -> fault.kind().equals(kind))
                                        .toList())
                        .filter(variants -> !variants.isEmpty())
                        .toList();
        return kinds.isEmpty() ? List.of() : stretch.dice().oneOf(kinds);
    }

    private static boolean hitsOne(Fault fault) {
        return fault.variant().split(":", 2)[0].equals("one");
    }

    private static boolean isCrash(Fault fault) {
        return fault.kind().equals("kill") || fault.kind().equals("power");
    }
}
