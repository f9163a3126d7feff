package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Rng;
import dev.ordeal.workloads.search.application.Calibration;
import dev.ordeal.workloads.search.application.Combination;
import dev.ordeal.workloads.search.application.EpisodeDesigns;
import dev.ordeal.workloads.search.application.EpisodeResults;
import dev.ordeal.workloads.search.application.Grid;
import dev.ordeal.workloads.search.application.Measurements;
import dev.ordeal.workloads.search.application.Passes;
import dev.ordeal.workloads.search.application.Profile;
import dev.ordeal.workloads.search.application.Share;
import dev.ordeal.workloads.search.application.Site;
import dev.ordeal.workloads.search.application.Survey;
import dev.ordeal.workloads.search.coverage.Candidate;
import dev.ordeal.workloads.search.serial.SerialLesson;
import dev.ordeal.workloads.search.serial.SerialSearch;
import dev.ordeal.workloads.search.strategy.Window;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Draws the tries of an application. Most are episodes, which go through the [Passes]. The others are [Crowds].
/// A load that has no episodes, such as test commands, gets only crowds.
final class ApplicationPlanner {
    private static final int TRIES_PER_CROWD_IN_FIRST_PASS = 4;

    /// A generation may end early, so that the episodes which did not count are planned again soon. It has work for this many cores.
    private static final int MIN_GENERATION = 2;

    /// Generations are short while the serial check has work, because an anomaly is confirmed only in the next one.
    private static final int MAX_SERIAL_GENERATION = 4;

    /// What a try does.
    private sealed interface Assignment {}

    private record OfPass(Passes.Turn turn) implements Assignment {}

    private record OfSerialCheck(List<Episode> episodes) implements Assignment {}

    private record OfCrowd(Crowds.Crowd crowd) implements Assignment {}

    private enum Other implements Assignment {
        SURVEY
    }

    final Grid grid;

    /// Null unless the serial check is on.
    final @Nullable SerialSearch serial;

    private final Space space;
    private final Swarm swarm;
    private final Crowds crowds;
    private final List<Fault> faults;

    private final List<Assignment> assignments = new ArrayList<>();

    /// Both are null until a survey has reached its end, and stay so unless the load has episodes.
    private @Nullable Profile profile;

    private @Nullable Passes passes;
    private int turns;

    ApplicationPlanner(Space space, Swarm swarm) {
        this.space = space;
        this.swarm = swarm;

        faults = space.faults(space.base().nodes());
        crowds = new Crowds(space, swarm);
        grid = crowds.grid;
        Share share = space.share();
        serial =
                space.checksSerially()
                        ? new SerialSearch(
                                space.base(),
                                faults,
                                pair -> SerialSearch.shardOf(pair, share.shards()) == share.shard())
                        : null;
        // Serial tries skip the user's checks, so the survey that evaluates them comes first.
        assignments.add(
                Optional.ofNullable(serial)
                        .filter(search -> space.ownChecks().isEmpty())
                        .flatMap(search -> search.assign(0))
                        .<Assignment>map(OfSerialCheck::new)
                        .orElse(Other.SURVEY));
    }

    /// The longest that clients had to wait for one; 0 if none was seen.
    long failoverNanos() {
        return crowds.failoverNanos();
    }

    Calibration calibration() {
        return crowds.calibration();
    }

    Optional<Passes> passes() {
        return Optional.ofNullable(passes);
    }

    /// The options that shape a crowd also ask for one.
    private boolean hasEpisodes() {
        return space.base().workload().name().equals(OwnLoad.OPERATIONS)
                && Collections.disjoint(
                        space.fixed(),
                        Set.of(Space.Part.TIME, Space.Part.RATE, Space.Part.CLIENTS));
    }

    /// Takes a try at once. That changes no plan, because turns are given out only between generations.
    ///
    /// @return the combinations of the grid that it has struck
    List<Combination> count(int index, Observation seen) {
        Measurements measured = seen.measurements();
        Assignment assignment = assignments.get(index);
        if (serial != null && assignment instanceof OfSerialCheck) {
            serial.learn(
                    index,
                    Optional.ofNullable(measured)
                            .map(Measurements::serial)
                            .orElse(SerialLesson.NONE));
            return List.of();
        }
        if (passes != null && assignment instanceof OfPass(var turn)) {
            passes.learn(
                    turn,
                    Optional.ofNullable(measured)
                            .map(Measurements::episodes)
                            .orElse(EpisodeResults.NONE),
                    seen.result() == ExitCode.VALID || seen.result() == ExitCode.VIOLATED,
                    seen.result() == ExitCode.VIOLATED);
        }
        if (measured == null) {
            return List.of();
        }
        for (Site site : measured.sites()) {
            grid.add(site, /* isRare= */ index > 1 && assignment != Other.SURVEY);
            if (passes != null && grid.has(site)) {
                passes.add(site);
            }
        }
        // An earlier release gave this try another plan.
        boolean isUnknown = hasEpisodes() && measured.episodes() == null;
        return !isUnknown && passes == null && assignment instanceof OfCrowd(var crowd)
                ? crowds.combinationsOf(crowd, index, measured.struck())
                : List.of();
    }

    /// The number of sites at which no try can strike.
    int leftOutSites() {
        Set<Site> leftOut = new HashSet<>(grid.leftOut());
        if (profile != null) {
            profile.points().forEach(point -> leftOut.remove(point.site()));
        }
        return leftOut.size();
    }

    /// Takes a try of the generation that is over.
    void learn(int index, Observation seen) {
        Measurements measured = seen.measurements();
        if (measured == null) {
            return;
        }
        crowds.learn(assignments.get(index) instanceof OfCrowd(var crowd) ? crowd : null, seen);
        if (assignments.get(index) == Other.SURVEY && measured.calibration() != null) {
            crowds.calibrate(measured.calibration());
        }
        if (measured.profile() != null) {
            profile = measured.profile();
            passes = new Passes(profile, calibration(), space.base(), faults, space.share());
        }
    }

    /// Decides what the tries of the next generation do, and returns the index after them, which is at most `end`.
    int assignUpTo(int end) {
        int first = assignments.size();
        for (int index = first; index < end; index++) {
            Rng rng = Rng.of(space.base().seed(), -index);
            if (serial != null && !serial.isFinished()) {
                if (index - first == MAX_SERIAL_GENERATION) {
                    break;
                }
                // Retries leave half of a generation to the other faults, and races nothing.
                Optional<List<Episode>> episodes =
                        serial.isUrgent() || index - first < MAX_SERIAL_GENERATION / 2
                                ? serial.assign(index)
                                : Optional.empty();
                if (episodes.isPresent()) {
                    assignments.add(new OfSerialCheck(episodes.get()));
                    continue;
                }
                if (serial.isUrgent()) {
                    break;
                }
            }
            if (!assignments.contains(Other.SURVEY)) {
                assignments.add(Other.SURVEY);
                break;
            }
            if (passes == null) {
                assignments.add(
                        index == first && hasEpisodes()
                                ? Other.SURVEY
                                : new OfCrowd(crowds.withoutEpisodes(index, rng)));
            } else if (index - first < MIN_GENERATION || !passes.awaitsResultsOfFirstPass()) {
                assignments.add(assign(passes, rng));
            } else {
                break;
            }
        }
        return assignments.size();
    }

    private Assignment assign(Passes open, Rng rng) {
        int turn = turns++;
        boolean replicates = !calibration().replicated().isEmpty();

        boolean isCrowd =
                (open.hasUnplannedFirstPass() && !replicates)
                        ? turn % TRIES_PER_CROWD_IN_FIRST_PASS == 2
                        : turn % 2 == 1;
        Optional<Passes.Turn> episodes = isCrowd ? Optional.empty() : open.takeTurn(rng);
        return episodes.<Assignment>map(OfPass::new)
                .orElseGet(() -> new OfCrowd(crowds.besideEpisodes(rng)));
    }

    /// Empty if the try is left to the strategies.
    Optional<Candidate> draw(int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        Assignment assignment = assignments.get(index);
        if (assignment == Other.SURVEY && hasEpisodes()) {
            return Optional.of(
                    whole(Survey.of(swarm.calmSupply(), !space.fixed().contains(Space.Part.KEYS))));
        }
        if (assignment instanceof OfSerialCheck(var episodes)) {
            return Optional.of(whole(Survey.withEpisodes(swarm.calmSupply(), episodes)));
        }
        if (assignment instanceof OfPass(var turn)) {
            return Optional.of(whole(episodes(turn, rng)));
        }
        return crowds.draw(crowdOf(index), index);
    }

    /// See [Crowds#narrow].
    Window narrow(int index, Window whole) {
        return crowds.narrow(crowdOf(index), whole);
    }

    private Crowds.Crowd crowdOf(int index) {
        return assignments.get(index) instanceof OfCrowd(var crowd) ? crowd : Crowds.Crowd.SURVEY;
    }

    private static Candidate whole(Scenario plan) {
        return new Candidate(plan, plan.spec().time().toNanos());
    }

    /// The first pass has each power failure once, so it takes the disks that lose most.
    private Scenario episodes(Passes.Turn turn, Rng rng) {
        Scenario supply = swarm.drawnSupply(calibration(), rng);
        Scenario base =
                turn.isOfFirstPass()
                        ? supply.withDisk(Objects.requireNonNullElse(space.disk(), DiskKind.STRICT))
                        : supply;
        return new EpisodeDesigns(
                        base,
                        Objects.requireNonNull(profile),
                        calibration(),
                        crowds.timeScale(),
                        crowds.fixed().faultNanos(),
                        rng)
                .plan(turn.experiments(), !turn.isOfFirstPass());
    }
}
