package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Padding;
import dev.ordeal.virtual.world.World;
import java.time.LocalDate;

/// The part of the [RunRules] that changes what a run does.
///
/// @param date the day on which a run in virtual time starts
/// @param retiresKeys whether the runner replaces the planned keys by fresh ones as they age
/// @param valueBytes the length to which clients [pad][Padding] the values that they write; 0: they do not
/// @param enablesAssertions whether the JVMs of the nodes get `-ea`
/// @param joinsDuringFaults whether a removed node [returns while other faults are in force][dev.ordeal.nemesis.cluster.Cluster#allowJoinsDuringFaults]
public record RunSettings(
        LocalDate date,
        boolean retiresKeys,
        int valueBytes,
        boolean enablesAssertions,
        boolean joinsDuringFaults) {
    static final RunSettings DEFAULT =
            new RunSettings(LocalDate.parse(World.DEFAULT_DATE), false, 0, false, true);

    public RunSettings {
        if (valueBytes != 0 && (valueBytes < Padding.MIN_BYTES || valueBytes > Padding.MAX_BYTES)) {
            throw new IllegalArgumentException(
                    "valueBytes must be 0, or %s to %s; not %s"
                            .formatted(Padding.MIN_BYTES, Padding.MAX_BYTES, valueBytes));
        }
    }

    RunSettings withDate(LocalDate day) {
        return new RunSettings(day, retiresKeys, valueBytes, enablesAssertions, joinsDuringFaults);
    }

    RunSettings retiringKeys() {
        return new RunSettings(date, true, valueBytes, enablesAssertions, joinsDuringFaults);
    }

    RunSettings withValueBytes(int bytes) {
        return new RunSettings(date, retiresKeys, bytes, enablesAssertions, joinsDuringFaults);
    }

    RunSettings enablingAssertions() {
        return new RunSettings(date, retiresKeys, valueBytes, true, joinsDuringFaults);
    }
}
