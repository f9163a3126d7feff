package dev.ordeal.workloads.cli.night;

import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.cli.run.Plans;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.triage.KnownBugs;
import dev.ordeal.workloads.triage.Violation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The bugs of this night and of earlier ones, each with its smallest plan.
final class Violations {
    private final Signatures earlier;
    private final Sightings.Sight tonight;
    private final Path results;
    private final PrintWriter out;
    private final KnownBugs known;
    private final Map<String, Sightings> found = new LinkedHashMap<>();
    private long sightings;

    /// @param listedIds those that the suite lists under `known`
    Violations(Progress begun, Set<String> listedIds, Path results, PrintWriter out) {
        this.earlier = begun.before();
        this.tonight = new Sightings.Sight(begun.night().night(), begun.night().revision());
        this.results = results;
        this.out = out;
        known = new KnownBugs(listedIds);
        Stream.concat(earlier.all().stream(), begun.found().stream())
                .forEach(stored -> known.add(stored, () -> planOf(stored.signature())));
        begun.found().forEach(seen -> found.put(seen.signature().id(), seen));
    }

    /// Those that are listed or stored, and those that this night has found so far.
    KnownBugs known() {
        return known;
    }

    /// The signature by which this violation is known. It counts for [KnownBugs#notes].
    Optional<Signature> recognize(Violation violation) {
        Optional<Signature> signature = known.match(violation);
        signature.ifPresent(match -> known.counted(violation, match));
        return signature;
    }

    List<Sightings> ofTonight() {
        return List.copyOf(found.values());
    }

    /// How often a violation was added.
    long sightings() {
        return sightings;
    }

    /// Those that a campaign found in earlier nights.
    Stream<Sightings> remembered(Campaign campaign) {
        return earlier.all().stream().filter(seen -> seen.campaign().equals(campaign.name()));
    }

    List<Long> failedSeeds(Campaign campaign) {
        return remembered(campaign).flatMap(seen -> seen.seeds().stream()).distinct().toList();
    }

    /// The smallest plan of a bug; empty if it has none, or none that fits the system as it is now.
    Optional<Scenario> planOf(Signature signature) {
        boolean isStored =
                Stream.concat(
                                Stream.ofNullable(found.get(signature.id())),
                                earlier.find(signature.id()).stream())
                        .anyMatch(seen -> seen.smallest().plan() != null);
        try {
            return isStored
                    ? Optional.of(Plans.read(results.resolve(planName(signature))))
                    : Optional.empty();
        } catch (RecordException | InvalidSystemException e) {
            out.printf("the plan of %s is not used: %s%n", signature.id(), Failure.inOneLine(e));
            return Optional.empty();
        }
    }

    /// Stores the smallest plan of a bug that this night has seen.
    ///
    /// @param run the recorded run of that plan; null if there is none
    void keep(Signature signature, Scenario plan, String repeats, @Nullable JudgedRun run) {
        List<String> story = run == null ? List.of() : run.story();
        String report =
                Optional.ofNullable(run)
                        .map(JudgedRun::report)
                        .map(Path::getParent)
                        .map(RunDirectory::new)
                        .map(ResultsSite::reportOf)
                        .orElse(null);
        Path file = results.resolve(planName(signature));
        Plans.write(plan, file);
        Sightings.Smallest smallest =
                new Sightings.Smallest(
                        planName(signature),
                        repeats,
                        story,
                        Program.command("replay", file),
                        report);
        found.computeIfPresent(signature.id(), (id, seen) -> seen.shownBy(smallest));
    }

    private static String planName(Signature signature) {
        return "plans/" + signature.id() + ".json";
    }

    /// Counts one run with a bug, and announces the bug if it is new.
    ///
    /// @param seeds with which the next night begins
    void add(
            Campaign campaign,
            Signature signature,
            String sentence,
            String command,
            List<Long> seeds) {
        if (!known.contains(signature.id())) {
            out.printf("new: %s: %s%n", signature.check(), sentence);
        }
        Sightings seen =
                Sightings.once(
                        signature,
                        campaign.name(),
                        sentence,
                        tonight,
                        command,
                        seeds,
                        List.of(signature.violation()));
        found.merge(signature.id(), seen, Sightings::and);
        if (signature.needs().isPresent()) {
            known.add(seen, Optional::empty);
        }
        sightings++;
    }
}
