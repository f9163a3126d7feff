package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Padding;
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
/// @param valueBytes the length to which clients [pad][Padding] the values that they write; 0: they do not
/// @param replaySettings how the run differs from that of a new plan. They stay when the plan is replayed, shrunk or stored again
public record RunSettings(
        LocalDate date, boolean retiresKeys, int valueBytes, Set<ReplaySetting> replaySettings) {
    static final RunSettings DEFAULT = new RunSettings(World.DEFAULT_DATE, false, 0, Set.of());

    public RunSettings {
        if (valueBytes != 0 && (valueBytes < Padding.MIN_BYTES || valueBytes > Padding.MAX_BYTES)) {
            throw new IllegalArgumentException(
                    "valueBytes must be 0, or %s to %s; not %s"
                            .formatted(Padding.MIN_BYTES, Padding.MAX_BYTES, valueBytes));
        }
        replaySettings = Collections.unmodifiableSet(new TreeSet<>(replaySettings));
    }

    RunSettings withDate(LocalDate day) {
        return new RunSettings(day, retiresKeys, valueBytes, replaySettings);
    }

    RunSettings retiringKeys() {
        return new RunSettings(date, true, valueBytes, replaySettings);
    }

    RunSettings withValueBytes(int bytes) {
        return new RunSettings(date, retiresKeys, bytes, replaySettings);
    }
}
