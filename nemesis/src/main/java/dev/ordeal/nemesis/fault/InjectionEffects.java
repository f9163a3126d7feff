package dev.ordeal.nemesis.fault;

import static dev.ordeal.checker.history.StrikeEffect.CHANGES_MEMBERS;
import static dev.ordeal.checker.history.StrikeEffect.CUTS_LINKS;
import static dev.ordeal.checker.history.StrikeEffect.DAMAGES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.DELAYS_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.DISTURBS_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.DROPS_CONNECTIONS;
import static dev.ordeal.checker.history.StrikeEffect.ERASES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.FAILS_DISK;
import static dev.ordeal.checker.history.StrikeEffect.FAILS_DISK_CALL;
import static dev.ordeal.checker.history.StrikeEffect.FAILS_OUTSIDE_SERVICE;
import static dev.ordeal.checker.history.StrikeEffect.HOLDS_MESSAGE;
import static dev.ordeal.checker.history.StrikeEffect.KILLS;
import static dev.ordeal.checker.history.StrikeEffect.LOSES_MESSAGES;
import static dev.ordeal.checker.history.StrikeEffect.LOSES_UNSYNCED_DATA;
import static dev.ordeal.checker.history.StrikeEffect.PAUSES;
import static dev.ordeal.checker.history.StrikeEffect.PROMPTS_WORK;
import static dev.ordeal.checker.history.StrikeEffect.REPLACES_PROGRAM;
import static dev.ordeal.checker.history.StrikeEffect.SHIFTS_CLOCK;
import static dev.ordeal.checker.history.StrikeEffect.SLOWS_DISK;
import static dev.ordeal.checker.history.StrikeEffect.STALLS_THREAD;
import static dev.ordeal.checker.history.StrikeEffect.STAYS_DOWN;
import static dev.ordeal.checker.history.StrikeEffect.STOPS;
import static dev.ordeal.checker.history.StrikeEffect.TRANSFERS_LEADERSHIP;
import static dev.ordeal.checker.history.StrikeEffect.VARIES;

import dev.ordeal.checker.history.StrikeEffects;

/// Says what an injection does to the system. The history records that, and planners classify faults by it.
public final class InjectionEffects {
    private InjectionEffects() {}

    /// Returns the effects of an injection of this fault. The fault matters only where the injection does not tell: the steps that a
    /// system defines, and the stops of an upgrade.
    public static StrikeEffects of(Fault fault, Injection injection) {
        return switch (injection) {
            case Injection.Cut _, Injection.Unreachable _ -> StrikeEffects.of(CUTS_LINKS);
            case Injection.Killed _ -> StrikeEffects.of(KILLS);
            case Injection.Lost _ -> StrikeEffects.of(KILLS, STAYS_DOWN);
            case Injection.Stopped _ ->
                    fault instanceof Upgrade
                            ? StrikeEffects.of(STOPS, REPLACES_PROGRAM)
                            : StrikeEffects.of(STOPS);
            case Injection.Paused _ -> StrikeEffects.of(PAUSES);
            case Injection.PowerLoss _ -> StrikeEffects.of(KILLS, LOSES_UNSYNCED_DATA);
            case Injection.Silenced _ ->
                    StrikeEffects.of(KILLS, LOSES_UNSYNCED_DATA, DROPS_CONNECTIONS);
            case Injection.AtConnections it -> of(it.effect());
            case Injection.Impaired it -> of(it.impairment());
            case Injection.Sized it ->
                    StrikeEffects.of(it.lost() > 0 ? LOSES_MESSAGES : DELAYS_MESSAGES);
            case Injection.Late _, Injection.LateMessages _ -> StrikeEffects.of(DELAYS_MESSAGES);
            case Injection.DiskFailed it -> of(it.failure());
            case Injection.FilesDamaged _ -> StrikeEffects.of(KILLS, DAMAGES_DATA);
            case Injection.ClockSkew _ -> StrikeEffects.of(SHIFTS_CLOCK);
            case Injection.Reconfigured it -> of(it.change());
            case Injection.Storm _, Injection.Maintained _ -> StrikeEffects.of(PROMPTS_WORK);
            case Injection.AtCall it -> of(it.fault());
            case Injection.Preempted _ -> of(CallFault.PREEMPT);
            case Injection.AtOutside _ -> StrikeEffects.of(FAILS_OUTSIDE_SERVICE);
            case Injection.Steps steps -> ofSteps(fault, steps);
        };
    }

    private static StrikeEffects ofSteps(Fault fault, Injection.Steps steps) {
        if (AtService.unwrap(fault) instanceof DefinedFault defined) {
            return defined.effects();
        }
        return steps.fault().equals(Wipe.KIND)
                ? StrikeEffects.of(KILLS, ERASES_DATA)
                : StrikeEffects.UNKNOWN;
    }

    private static StrikeEffects of(Tcp.Effect effect) {
        return StrikeEffects.of(
                switch (effect) {
                    case SPLIT, SMALL_BUFFERS -> DISTURBS_MESSAGES;
                    case BREAK -> LOSES_MESSAGES;
                    case FORGET -> DROPS_CONNECTIONS;
                });
    }

    private static StrikeEffects of(Impairment impairment) {
        return StrikeEffects.of(
                switch (impairment) {
                    case SLOW, SLOW_LINK, DUPLICATE, REORDER -> DISTURBS_MESSAGES;
                    case THROTTLED -> DELAYS_MESSAGES;
                    case LOSSY, FLAPPING, RESET -> LOSES_MESSAGES;
                });
    }

    private static StrikeEffects of(DiskFailure failure) {
        return switch (failure) {
            case SLOW -> StrikeEffects.of(SLOWS_DISK);
            case FULL -> StrikeEffects.of(FAILS_DISK);
            case FAIL -> StrikeEffects.of(FAILS_DISK, LOSES_UNSYNCED_DATA);
            case FLIP -> StrikeEffects.of(KILLS, DAMAGES_DATA);
        };
    }

    private static StrikeEffects of(MembershipChange change) {
        return switch (change) {
            case REMOVE_ONE, REMOVE_LEADER, DEMOTE -> StrikeEffects.of(CHANGES_MEMBERS);
            case SEVERAL -> StrikeEffects.of(CHANGES_MEMBERS, VARIES);
            case REPLACE -> StrikeEffects.of(CHANGES_MEMBERS, KILLS, ERASES_DATA);
            case TRANSFER -> StrikeEffects.of(TRANSFERS_LEADERSHIP);
        };
    }

    private static StrikeEffects of(CallFault fault) {
        return StrikeEffects.of(
                switch (fault) {
                    case STARVE, PREEMPT -> STALLS_THREAD;
                    case HOLD -> HOLDS_MESSAGE;
                    case FAIL -> FAILS_DISK_CALL;
                });
    }
}
