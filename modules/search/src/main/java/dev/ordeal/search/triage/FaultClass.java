package dev.ordeal.search.triage;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// How severe a fault is, from the mildest to the harshest. Faults of one class can often stand in for each other: a partition and a pause
/// both depose a leader.
public enum FaultClass {
    NONE("no fault"),
    /// Something is late, and nothing is lost: partitions, pauses, slow links and disks, wrong clocks.
    DELAY("a delay"),
    /// A process loses its memory.
    CRASH("a crash"),
    /// No fault has this class. A crash in a system of several services has it in place of the last two, because a killed peer and a
    /// broken connection give it the same error.
    DELAY_OR_CRASH("a fault"),
    /// A disk loses, refuses or damages what was written.
    LOST_WRITES("lost disk writes"),
    /// Nodes are replaced, as in an upgrade. The report says whether their version must change.
    DEPLOYMENT("a deployment"),
    /// No fault has this class. A bug has it if shrinking ended before it was known which faults matter.
    UNKNOWN(Signature.NOT_SHRUNK),
    /// The same, if the plan still loses disk writes. It is kept apart, so that a known bug that was not shrunk hides no missing fsync.
    UNKNOWN_WITH_LOST_WRITES("with disk faults, " + Signature.NOT_SHRUNK);

    private static final Set<Control> LOSING_WRITES =
            Set.of(
                    Control.POWER,
                    Control.DAMAGE_DISK,
                    Control.DAMAGE_FILES,
                    Control.FAIL_SYNC,
                    Control.FILL_DISK,
                    Control.REPLACE_DISK);

    private final String words;

    FaultClass(String words) {
        this.words = words;
    }

    /// The class of the harshest fault in a plan.
    public static FaultClass of(Scenario plan) {
        return allIn(plan).getLast();
    }

    /// [#NONE] and the classes of all faults in a plan, the mildest first.
    static List<FaultClass> allIn(Scenario plan) {
        return Stream.of(
                        Stream.of(NONE),
                        plan.strikes().stream().map(strike -> of(strike.fault())),
                        plan.exam().filter(any -> !plan.strikes().isEmpty()).stream()
                                .flatMap(exam -> exam.listFaults().stream())
                                .map(FaultClass::of),
                        plan.deliveries().stream().map(delivery -> DELAY))
                .flatMap(classes -> classes)
                .distinct()
                .sorted()
                .toList();
    }

    static FaultClass of(Fault fault) {
        if (fault instanceof Upgrade) {
            return DEPLOYMENT;
        }
        if (fault == CallFault.FAIL || !Collections.disjoint(fault.needs(), LOSING_WRITES)) {
            return LOST_WRITES;
        }
        if (fault.needs().contains(Control.KILL)) {
            return CRASH;
        }
        return fault.needs().contains(Control.CHORE) ? NONE : DELAY;
    }

    /// What the id of a crash says if its plan has this class.
    FaultClass forCrashIn(Scenario plan) {
        return (this == DELAY || this == CRASH) && plan.spec().services().all().size() > 1
                ? DELAY_OR_CRASH
                : this;
    }

    public boolean isKnown() {
        return this != UNKNOWN && this != UNKNOWN_WITH_LOST_WRITES;
    }

    boolean hasVictims() {
        return this == CRASH || this == LOST_WRITES;
    }

    public boolean isAtMost(FaultClass other) {
        return compareTo(other) <= 0;
    }

    /// Whether shrinking has shown that a bug needs a node to restart.
    public static boolean needsRestart(Signature bug) {
        return bug.needs()
                .filter(List.of(CRASH.needed(), LOST_WRITES.needed())::contains)
                .isPresent();
    }

    /// Part of the id of a bug, so these words must not change.
    public String needed() {
        return isKnown() ? Signature.NEEDS + words : words;
    }
}
