package dev.ordeal.results.night;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The summary of a night of tests: the content of `results/nights/NIGHT/nightly.json`, written when the night ends.
///
/// @param night its date, such as `2026-03-01`; a second night of that date is `2026-03-01-2`
/// @param revision the revision of the tested system; empty if unknown
/// @param startedAt ISO 8601, with the offset from UTC
/// @param signatures that were seen in this night, and those that are gone since this night; new ones first
public record Night(
        String night,
        String suite,
        String revision,
        String startedAt,
        String endedAt,
        int exitCode,
        String sentence,
        List<Campaign> campaigns,
        List<Seen> signatures,
        List<String> warnings) {
    private static final String FILE = "nightly.json";

    public Night {
        campaigns = List.copyOf(campaigns);
        signatures = List.copyOf(signatures);
        warnings = List.copyOf(warnings);
    }

    /// The result of a campaign.
    ///
    /// @param kind `sim`, `run`, `plans`, `scoreboard` or `board`
    /// @param runs each is valid, violated, undecided or failed
    /// @param failed runs without a verdict, because the environment is broken
    /// @param budgetSeconds the time that it could take
    /// @param coverage the number of events in its runs, such as `elections`
    public record Campaign(
            String name,
            String kind,
            long runs,
            long valid,
            long violated,
            long undecided,
            long failed,
            double seconds,
            double budgetSeconds,
            Map<String, Long> coverage) {
        /// The coverage has the number of faults that took effect under this word and their kind.
        public static final String EFFECTIVE = "effective ";

        /// Under this name, the coverage has the number of searches and tests that may hide a violation.
        public static final String DOUBTS = "inconclusive results";

        public Campaign {
            coverage = Collections.unmodifiableMap(new LinkedHashMap<>(coverage));
        }

        public boolean hasDoubts() {
            return coverage.containsKey(DOUBTS);
        }

        /// The kinds of faults that were asked for, and took effect in none of the runs.
        public List<String> neverStruck() {
            return coverage.entrySet().stream()
                    .filter(each -> each.getKey().startsWith(EFFECTIVE) && each.getValue() == 0)
                    .map(each -> each.getKey().substring(EFFECTIVE.length()))
                    .sorted()
                    .toList();
        }
    }

    /// A signature in this night.
    ///
    /// @param id of the [Signature]
    /// @param runs the number of runs of this night that showed it; 0 if it is gone
    /// @param issue where the suite says that it is known; empty if it does not
    public record Seen(String id, String title, State state, long runs, String issue) {}

    public enum State {
        /// Seen for the first time, or again after it was gone, or still seen after the date in the suite.
        NEW,
        /// Seen in an earlier night, or listed in the suite.
        KNOWN,
        /// Not seen for as many nights as the suite demands.
        GONE
    }

    public static Path folder(Path results, String night) {
        return results.resolve("nights").resolve(night);
    }

    /// Empty if the night has not ended.
    public static Optional<Night> read(Path results, String night) {
        return StoredJson.find(folder(results, night).resolve(FILE), Night.class);
    }

    /// The nights that have ended, from the first to the last.
    public static List<Night> all(Path results) {
        Path nights = results.resolve("nights");
        if (!Files.isDirectory(nights)) {
            return List.of();
        }
        try {
            return Folders.list(nights).stream()
                    .filter(Files::isDirectory)
                    .map(folder -> read(results, folder.getFileName().toString()))
                    .flatMap(Optional::stream)
                    .sorted(Comparator.comparing(Night::startedAt))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void write(Path results) {
        StoredJson.write(folder(results, night).resolve(FILE), this);
    }
}
