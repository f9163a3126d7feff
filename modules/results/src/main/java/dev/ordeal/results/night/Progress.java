package dev.ordeal.results.night;

import dev.ordeal.results.migration.NightMigration;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.StoredJson;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A night that has not ended, `results/nights/NIGHT/progress.json`. The file is replaced as a whole every few seconds, so an
/// interrupted night goes on from there: runs after the last replacement are repeated, and no run counts twice.
///
/// @param input identifies the suite and the revision; a night goes on only with the same
/// @param before the memory before this night
/// @param done the number of finished runs of each campaign, in the order of its runs
/// @param repetitions for each id whose seed or plan was repeated, whether that has passed
/// @param pending the bugs of runs that `done` does not count yet. They stay even if those runs do not show them again
public record Progress(
        String input,
        Signatures before,
        Night night,
        Map<String, Long> done,
        List<String> ended,
        List<Sightings> found,
        Map<String, Boolean> repetitions,
        List<Sightings> pending) {

    public Progress {
        done = Collections.unmodifiableMap(new LinkedHashMap<>(done));
        ended = List.copyOf(ended);
        found = List.copyOf(found);
        pending = List.copyOf(pending);

        repetitions = Collections.unmodifiableMap(new LinkedHashMap<>(repetitions));
    }

    public Progress withPending(List<Sightings> bugs) {
        return new Progress(input, before, night, done, ended, found, repetitions, bugs);
    }

    public Progress withNight(Night other) {
        return new Progress(input, before, other, done, ended, found, repetitions, pending);
    }

    /// All bugs of the night so far.
    public List<Sightings> bugs() {
        return Stream.concat(found.stream(), pending.stream()).toList();
    }

    /// Empty if the night never began.
    public static Optional<Progress> read(Path results, String night) {
        return StoredJson.find(file(results, night), Progress.class, NightMigration::upgrade);
    }

    public void write(Path results) {
        RecordedSecrets.storeQuotedSecrets(results, this);
        StoredJson.write(file(results, night.night()), this);
    }

    public static Path file(Path results, String night) {
        return Night.folder(results, night).resolve("progress.json");
    }
}
