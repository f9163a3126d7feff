package dev.ordeal.workloads.execute;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.Bound;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.ContainerNotes;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Derives the [RunFacts] of a record from its plan.
final class RecordFacts {
    private RecordFacts() {}

    /// The specification of a run, as the judge and the reports read it.
    ///
    /// @param requestedTime the length of the load before the plan was extended
    static RunFacts of(
            Scenario scenario,
            Duration requestedTime,
            long originNanos,
            OffsetDateTime at,
            String repeat,
            List<String> reservations,
            List<Bound> bounds) {
        RunSpec spec = scenario.spec();
        return new RunFacts(
                spec.workload().name(),
                spec.systemName(),
                spec.cluster().toString(),
                spec.nodes(),
                spec.clients(),
                spec.rate(),
                spec.time().toNanos(),
                spec.timeout().toNanos(),
                spec.keys(),
                spec.faults().stream().map(Fault::text).toList(),
                spec.seed(),
                spec.bug(),
                spec.fsync(),
                spec.stopOnViolation(),
                scenario.checks(),
                originNanos,
                at.toString(),
                repeat,
                reservations,
                Stream.concat(ChecksTurnedOff.find(scenario).stream(), bounds.stream()).toList(),
                /* ofSearch= */ false,
                Math.max(0, spec.time().minus(requestedTime).toNanos()));
    }

    /// Lists what the reader of a verdict should know about this plan: what the maintainers of the system do not promise under its
    /// faults, and what it leaves out.
    static List<String> listReservations(Scenario scenario) {
        List<String> sentences = new ArrayList<>(listUnpromised(scenario.spec()));
        Patience.whyNone(scenario.spec()).ifPresent(sentences::add);

        if (scenario.spec().upgradeFrom() != null && scenario.plan().upgrade().isEmpty()) {
            sentences.add(
                    "this result does not need the upgrade: all nodes ran the new version from the start");
        }
        return sentences;
    }

    /// Lists the checks that the user has asked for, and this plan cannot make. In a search, other tries make them.
    static List<Bound> listSkippedChecks(Scenario scenario) {
        if (scenario.isApplicationTry()) {
            return List.of();
        }
        List<String> sentences = new ArrayList<>();
        List<String> ignored = List.copyOf(scenario.rules().judging().ignoredChecks());
        if (scenario.spec().finalChecks().serial() != null && !ignored.contains(SerialCheck.NAME)) {
            sentences.add(
                    "this run did not make the serial check, which needs the tries of ordeal explore");
        }
        if (scenario.spec().versionComparison().isPresent()
                && !scenario.plan().upgrade().isEmpty()
                && !scenario.plan().onlyUpgrades()
                && !ignored.contains(VersionCheck.NAME)) {
            sentences.add(
                    "this run did not make the check \"%s\", which needs a run in which the upgrade is the only fault"
                            .formatted(VersionCheck.NAME));
        }
        return sentences.stream().map(Bound.Kind.SKIPPED_CHECK::saying).toList();
    }

    /// Lists how the containers of a simulation differed from those that the user has described.
    static List<Bound> listContainerBounds(RunSpec spec, RunDirectory directory) {
        Optional<Bound> ignored =
                findSystem(spec)
                        .flatMap(system ->
                                system instanceof FromImages images
                                        ? images.describeIgnoredSettings()
                                        : Optional.empty())
                        .map(Bound.Kind.DIFFERENT_SETUP::saying);
        return Stream.concat(
                        ignored.stream(), new ContainerNotes(directory.nodes()).bounds().stream())
                .toList();
    }

    private static Optional<TestedSystem> findSystem(RunSpec spec) {
        return spec.cluster() == ClusterKind.SIM
                ? Optional.empty()
                : Systems.named(spec.system()).map(spec.cluster()::running);
    }

    private static List<String> listUnpromised(RunSpec spec) {
        Optional<TestedSystem> system = findSystem(spec);
        List<String> sentences = new ArrayList<>();
        system.flatMap(TestedSystem::reservation).ifPresent(sentences::add);
        if (spec.needs(Control.POWER)) {
            system.flatMap(TestedSystem::lateSync).ifPresent(sentences::add);
        }
        return sentences;
    }
}
