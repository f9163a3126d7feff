package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.ReplaySetting;
import dev.ordeal.virtual.world.World;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// The part of the [RunRules] that changes what a run does.
///
/// @param date the day on which a run in virtual time starts
/// @param retiresKeys whether the runner replaces the planned keys by fresh ones as they age
/// @param replaySettings how the run differs from that of a new plan. They stay when the plan is replayed, shrunk or stored again
public record RunSettings(LocalDate date, boolean retiresKeys, Set<ReplaySetting> replaySettings) {
    static final RunSettings DEFAULT = new RunSettings(World.DEFAULT_DATE, false, Set.of());

    public RunSettings {
        replaySettings = Collections.unmodifiableSet(new TreeSet<>(replaySettings));
    }

    RunSettings withDate(LocalDate day) {
        return new RunSettings(day, retiresKeys, replaySettings);
    }

    RunSettings retiringKeys() {
        return new RunSettings(date, true, replaySettings);
    }
}
