package dev.ordeal.workloads.plan;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the settings of a plan and its system that turn a check off, so that a valid verdict can name them. Those with a bound or
/// a line of their own, such as `may_lose_commits`, are not among them.
public final class ChecksTurnedOff {
    private ChecksTurnedOff() {}

    /// Returns one bound that names all such settings; empty if there are none.
    public static Optional<Bound> find(Scenario scenario) {
        List<String> parts =
                Stream.of(
                                describeIgnored(scenario),
                                describeClaim(scenario),
                                describeAvailability(scenario))
                        .flatMap(Optional::stream)
                        .toList();
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Bound.Kind.CHECK_OFF.saying("turned off: " + String.join(", ", parts)));
    }

    /// Refuses a quorum that the nodes of a new run can never form.
    ///
    /// @throws IllegalArgumentException with a message for the user
    public static void requirePossibleQuorum(RunSpec spec) {
        int nodes = spec.services().nodes().size();
        Optional<Integer> quorum =
                KnownSystems.named(spec.system())
                        .flatMap(system -> system.availability(nodes))
                        .filter(promise -> !promise.equals(Availability.NONE))
                        .map(Availability::quorum);
        if (quorum.orElse(0) > nodes) {
            throw new IllegalArgumentException(
                    "availability asks for a quorum of %s, but the run has %s: use more --nodes, or a smaller quorum"
                            .formatted(quorum.orElseThrow(), Plural.plain(nodes, "node")));
        }
    }

    private static Optional<String> describeIgnored(Scenario scenario) {
        List<String> ignored = scenario.rules().judging().ignoredChecks();
        return ignored.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(" and ", ignored) + " (--ignore)");
    }

    private static Optional<String> describeClaim(Scenario scenario) {
        RunSpec spec = scenario.spec();
        String claim = scenario.rules().judging().claim();
        boolean isWeaker = claim.equals(Claims.STALE_READS) && spec.staleReadsCheck("").isEmpty();
        return isWeaker
                ? Optional.of("linearizable reads (--claim " + claim + ")")
                : Optional.empty();
    }

    /// A run without faults or replicas would not check availability anyway.
    private static Optional<String> describeAvailability(Scenario scenario) {
        RunSpec spec = scenario.spec();
        int nodes = spec.services().nodes().size();
        TestedSystem system = KnownSystems.named(spec.system()).orElse(null);
        if (system == null || spec.faults().isEmpty() || !Goals.hasReplicas(spec)) {
            return Optional.empty();
        }
        return system.availability(nodes)
                .filter(promise -> promise.quorum() >= nodes)
                .map(promise ->
                        "availability during faults (%s)".formatted(nameSetting(promise, system)));
    }

    private static String nameSetting(Availability promise, TestedSystem system) {
        if (!promise.equals(Availability.NONE)) {
            return "quorum: " + promise.quorum();
        }
        return system.failover() == Failover.NONE ? "failover: false" : "availability: false";
    }
}
