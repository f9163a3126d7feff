package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Failover;
import java.util.Optional;

/// The keys `failover` and `availability`: whether another node takes over from the leader, and when the nodes must serve during faults.
///
/// @param availability empty if the file does not show whether the system elects by majority
record FailoverKeys(Failover failover, Optional<Availability> availability) {
    private static final int MAX_QUORUM = 99;

    /// Without `failover`, a system elects if it has terms or votes, or its members can change. The latter may also be replicas of a
    /// fixed primary, so they alone promise no availability.
    static FailoverKeys read(Section file, Promises promises) {
        Optional<Boolean> hasFailover = file.flag("failover");
        Optional<Availability> stated = readAvailability(file);
        if (!hasFailover.orElse(true)) {
            if (!stated.orElse(Availability.NONE).equals(Availability.NONE)) {
                file.problem(
                        "availability",
                        "availability needs a failover, but failover is false: remove one of the two keys");
            }
            return new FailoverKeys(Failover.NONE, Optional.of(Availability.NONE));
        }
        if (hasFailover.isPresent()
                || promises.invariants().stream()
                        .anyMatch(invariant -> invariant.rule().isAboutElections())) {
            return new FailoverKeys(
                    Failover.AUTOMATIC, Optional.of(stated.orElse(Availability.MAJORITY)));
        }
        boolean hasMembers = file.has("join") || file.has("members");
        return new FailoverKeys(hasMembers ? Failover.AUTOMATIC : Failover.UNKNOWN, stated);
    }

    private static Optional<Availability> readAvailability(Section file) {
        if (!file.isMap("availability")) {
            return file.flag("availability")
                    .map(isPromised -> isPromised ? Availability.MAJORITY : Availability.NONE);
        }
        Section keys = file.section("availability").orElseThrow();
        Availability availability =
                new Availability(
                        keys.number("quorum", 1, MAX_QUORUM).orElse(Availability.MAJORITY.quorum()),
                        keys.flag("partial_partitions").orElse(false),
                        keys.flag("removed_nodes").orElse(false));
        keys.nothingElse();
        return Optional.of(availability);
    }
}
