package dev.ordeal.results.night;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All that is known about a signature: when it was seen, how often, and the smallest run that shows it.
///
/// @param campaign the campaign that found it last
/// @param sentence the verdict of its smallest run
/// @param seeds the seeds of the last runs that showed it, at most [#MAX_SEEDS]; later nights repeat the last one
/// @param violations all violations in its runs, as [Signature#violation] names them, also of those that have another signature
/// if they are alone
public record Sightings(
        Signature signature,
        String campaign,
        String sentence,
        @JsonUnwrapped Count count,
        @JsonUnwrapped Smallest smallest,
        List<Long> seeds,
        List<String> violations,
        Trail trail) {

    public static final int MAX_SEEDS = 5;

    public Sightings {
        violations = List.copyOf(violations);
        seeds = List.copyOf(seeds.subList(Math.max(0, seeds.size() - MAX_SEEDS), seeds.size()));
    }

    /// A night that saw the signature.
    ///
    /// @param revision the revision of the tested system; empty if unknown
    public record Sight(String night, String revision) {}

    /// How often the signature was seen.
    ///
    /// @param runs the number of runs that showed it, in all nights
    /// @param missed the number of nights since then that tested its campaign and did not see it
    /// @param gone whether it was not seen for as many nights as the suite demands
    public record Count(Sight first, Sight last, long runs, int nights, int missed, boolean gone) {
        private Count and(Count later) {
            int more = last.night().equals(later.last.night()) ? 0 : 1;
            return new Count(first, later.last, runs + later.runs, nights + more, 0, false);
        }

        private Count missedAgain(boolean isGone) {
            return new Count(first, last, runs, nights, missed + 1, isGone);
        }
    }

    /// The smallest run that shows the signature.
    ///
    /// @param plan its plan, in the results folder; null if the run was not shrunk
    /// @param repeats how the plan repeats, such as `2 of 2`; empty if there is no plan
    /// @param story what happens in the run, one event per line
    /// @param report of its record, in the results folder; null if it has none
    public record Smallest(
            @Nullable String plan,
            String repeats,
            List<String> story,
            String command,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String report) {
        public Smallest {
            story = List.copyOf(story);
        }
    }

    /// A signature that was seen in one run, which was not shrunk.
    public static Sightings once(
            Signature signature,
            String campaign,
            String sentence,
            Sight sight,
            String command,
            List<Long> seeds,
            List<String> violations) {
        return new Sightings(
                signature,
                campaign,
                sentence,
                new Count(sight, sight, 1, 1, 0, false),
                new Smallest(null, "", List.of(), command, null),
                seeds,
                violations,
                Trail.UNKNOWN);
    }

    /// It says which faults the bug needs only if shrinking has tested that.
    public String title() {
        return trail.triaged() ? signature.title() : signature.titleWithoutFaults();
    }

    /// The night that first saw it, or that saw it return.
    public Sight since() {
        return Objects.requireNonNullElse(trail.since(), count.first());
    }

    /// The names of its recorded runs, the most valuable first: the smallest, the first, and then the others from the latest.
    public List<String> recordsByValue() {

        return Stream.of(
                        recordsOfSmallest(),
                        trail.records().stream().limit(1),
                        trail.records().reversed().stream())
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    /// The names of the runs that hold its smallest plan, and the report of that.
    public Stream<String> recordsOfSmallest() {
        return recordsOf(Stream.of(smallest.report(), smallest.plan()).filter(Objects::nonNull));
    }

    /// The symptoms of its runs that are more severe than its own. Reports name the bug after one of them.
    public Stream<Trail.Symptom> worseSymptoms() {
        return trail.symptoms().stream()
                .filter(symptom ->
                        symptom.signature().severity().compareTo(signature.severity()) < 0);
    }

    /// The names of all runs that a report about this bug may quote.
    public Stream<String> quotedRecords() {
        return Stream.concat(
                recordsOfSmallest(),
                recordsOf(worseSymptoms().flatMap(symptom -> Stream.ofNullable(symptom.report()))));
    }

    /// The names of the runs that contain these files of the results directory.
    static Stream<String> recordsOf(Stream<String> files) {
        return files.filter(file -> file.startsWith("runs/")).map(file -> file.split("/", 3)[1]);
    }

    public boolean hasLatestSeed(long seed) {
        return !seeds.isEmpty() && seeds.getLast() == seed;
    }

    public Sightings with(Trail other) {
        return new Sightings(
                signature, campaign, sentence, count, smallest, seeds, violations, other);
    }

    /// Replaces the smallest run, and with it the sentence, so that a page describes what its command repeats.
    public Sightings shownBy(Smallest run, String itsSentence) {
        return new Sightings(
                signature, campaign, itsSentence, count, run, seeds, violations, trail);
    }

    /// These runs and later ones. Those have a plan only if it has replaced the stored one.
    public Sightings and(Sightings later) {
        Sightings shown = smallest.plan() == null || later.smallest.plan() != null ? later : this;
        // A seed gives another run in another campaign.
        Stream<Long> earlierSeeds =
                seeds.stream()
                        .filter(seed ->
                                campaign.equals(later.campaign) && !later.seeds.contains(seed));
        return new Sightings(
                signature,
                later.campaign,
                shown.sentence,
                count.and(later.count),
                shown.smallest,
                Stream.concat(earlierSeeds, later.seeds.stream()).toList(),
                Stream.concat(violations.stream(), later.violations.stream()).distinct().toList(),
                trail.and(later.trail));
    }

    /// The same after a night that tested the campaign and did not see the signature.
    public Sightings missedAgain(boolean isGone) {
        Count missed = count.missedAgain(isGone);
        return new Sightings(
                signature, campaign, sentence, missed, smallest, seeds, violations, trail);
    }
}
