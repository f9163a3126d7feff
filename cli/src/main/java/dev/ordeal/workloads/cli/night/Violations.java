package dev.ordeal.workloads.cli.night;

import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.night.Signature;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The violations of this night and of earlier ones. It recognizes one that shows again, and announces one that is new.
final class Violations {
    private final List<Sightings> earlier;
    private final Sight tonight;
    private final PrintWriter out;
    private final Map<String, Sightings> found = new LinkedHashMap<>();

    /// Violations by the names that this version gives them, if an earlier one gave them others.
    private final Map<Signature, Sightings> renamed = new LinkedHashMap<>();

    private long sightings;

    Violations(Progress begun, PrintWriter out) {
        this.earlier = begun.before().all();
        this.tonight = new Sight(begun.night().night(), begun.night().revision());
        this.out = out;
        begun.found().forEach(seen -> found.put(seen.signature().id(), seen));
    }

    Sight tonight() {
        return tonight;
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
        return earlier.stream().filter(seen -> seen.campaign().equals(campaign.name()));
    }

    List<Long> failedSeeds(Campaign campaign) {
        return remembered(campaign).flatMap(seen -> seen.seeds().stream()).distinct().toList();
    }

    /// Notes that the plan of a remembered violation now gives this signature.
    void rename(Sightings remembered, Signature signature) {
        renamed.put(signature, remembered);
    }

    /// The same violation in this night or an earlier one.
    Optional<Sightings> like(Signature signature) {
        return first(seen -> signature.isLike(seen.signature())).or(() -> renamedLike(signature));
    }

    private Optional<Sightings> renamedLike(Signature signature) {
        return renamed.keySet().stream().filter(signature::isLike).findFirst().map(renamed::get);
    }

    /// Looks at those of this night first.
    Optional<Sightings> first(Predicate<Sightings> matches) {
        return Stream.concat(found.values().stream(), earlier.stream()).filter(matches).findFirst();
    }

    /// Adds a violation that has no seed.
    ///
    /// @param broken all violations of its run
    void add(
            Campaign campaign,
            Signature signature,
            String sentence,
            String command,
            List<String> broken) {
        add(
                Sightings.once(
                        signature, campaign.name(), sentence, tonight, command, List.of(), broken));
    }

    void add(Sightings seen) {
        like(seen.signature()).ifPresentOrElse(same -> addAs(same, seen), () -> addNew(seen));
    }

    void addAs(Sightings same, Sightings seen) {
        merge(seen.as(same.signature()));
    }

    void addNew(Sightings seen) {
        out.printf("new: %s: %s%n", seen.signature().check(), seen.sentence());
        merge(seen);
    }

    private void merge(Sightings seen) {
        found.merge(seen.signature().id(), seen, Sightings::and);
        sightings++;
    }
}
