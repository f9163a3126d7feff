package dev.ordeal.results.night;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordeal.checker.Bound;
import dev.ordeal.results.migration.NightMigration;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The summary of a night of tests: the content of `results/nights/NIGHT/nightly.json`, which is
/// rewritten while the night runs.
///
/// @param night its date, such as `2026-03-01`; a second night of that date is `2026-03-01-2`
/// @param revision the revision of the tested system; empty if unknown
/// @param startedAt ISO 8601, with the offset from UTC
/// @param endedAt empty while the night is running, or if it was stopped
/// @param signatures the ids of [its bugs][#bugs]
/// @param warnings why the night does not pass, apart from its bugs. In a night of a release before 0.7.0, also its bounds and notes
/// @param bounds what it has left out or made up for
/// @param notes advice that does not bear on its exit code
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
        List<String> warnings,
        List<Bound> bounds,
        List<String> notes) {
    /// Orders the names of nights by their date, and then by their number within that date.
    public static final Comparator<String> ORDER =
            Comparator.<String, String>comparing(name ->
                            name.substring(0, Math.min(name.length(), "2026-03-01".length())))
                    .thenComparingInt(String::length)
                    .thenComparing(Comparator.naturalOrder());

    private static final String FILE = "nightly.json";

    public Night {
        campaigns = List.copyOf(campaigns);
        signatures = List.copyOf(signatures);
        warnings = List.copyOf(warnings);
        bounds = List.copyOf(bounds);
        notes = List.copyOf(notes);
    }

    /// Its warnings, bounds and notes, each as a line that says which it is.
    public List<String> listRemarks() {
        return Stream.of(
                        warnings.stream().map("warning: "::concat),
                        bounds.stream().map(Bound::toLine),
                        notes.stream().map("note: "::concat))
                .flatMap(Function.identity())
                .toList();
    }

    public Night withBounds(List<Bound> others) {
        return new Night(
                night,
                suite,
                revision,
                startedAt,
                endedAt,
                exitCode,
                sentence,
                campaigns,
                signatures,
                warnings,
                others,
                notes);
    }

    public boolean hasEnded() {
        return !endedAt.isEmpty();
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
            Map<String, Long> coverage,
            Tested tested) {
        /// The coverage has the number of faults that took effect under this word and their kind.
        public static final String EFFECTIVE = "effective ";

        /// Those of them that Ordeal added for its probes are also counted under this text and their kind.
        public static final String FOR_PROBES = "added for probes: ";

        /// The strikes that the system felt and the clients observed are counted under this word and their entry of `--faults`.
        public static final String COUNTED = "counted ";

        /// In the coverage, the opportunities for a mistake are counted under this text and its id.
        public static final String OPPORTUNITIES = "opportunities for ";

        /// Under this name, the coverage has the number of searches and tests that may hide a violation.
        public static final String DOUBTS = "inconclusive results";

        public Campaign {
            coverage = Collections.unmodifiableMap(new LinkedHashMap<>(coverage));
        }

        public boolean hasDoubts() {
            return coverage.containsKey(DOUBTS);
        }

        /// The faults that were asked for, and of which no strike counted in any run.
        public List<String> neverStruck() {
            return findZeros(COUNTED);
        }

        /// The ids of the mistakes that its runs were meant to test, and for which none had an opportunity.
        public List<String> neverTested() {
            return findZeros(OPPORTUNITIES);
        }

        private List<String> findZeros(String prefix) {
            return coverage.entrySet().stream()
                    .filter(each -> each.getKey().startsWith(prefix) && each.getValue() == 0)
                    .map(each -> each.getKey().substring(prefix.length()))
                    .sorted()
                    .toList();
        }
    }

    /// What a campaign did. It stays when the records of its runs are deleted.
    ///
    /// @param commands what it ran, without the seeds
    /// @param repeated the number of its runs that repeated a seed or a plan of an earlier night
    /// @param records the names of its directories in `results/runs`
    /// @param uncounted those of them that are not among its runs: the records of triage, and runs that were repeated after an incident
    /// @param searches the names of its directories in `results/searches`
    /// @param undecided the first few runs that got no verdict
    /// @param notes what its searches say about their coverage
    /// @param medians of the figures of its recorded runs, under their names in `summary.json`
    /// @param skipped the files or commands that it had to test, but that did not fit into the budget
    public record Tested(
            List<String> commands,
            long repeated,
            List<String> records,
            List<String> uncounted,
            List<String> searches,
            List<Undecided> undecided,
            List<String> notes,
            Map<String, Double> medians,
            List<String> skipped) {
        /// What the campaign did was not recorded.
        public static final Tested UNKNOWN =
                new Tested(
                        List.of(), 0, List.of(), List.of(), List.of(), List.of(), List.of(),
                        Map.of(), List.of());

        public Tested {
            commands = List.copyOf(commands);
            records = List.copyOf(records);
            uncounted = List.copyOf(uncounted);
            searches = List.copyOf(searches);
            undecided = List.copyOf(undecided);
            skipped = List.copyOf(skipped);
            notes = List.copyOf(notes);
            medians = Collections.unmodifiableMap(new LinkedHashMap<>(medians));
        }
    }

    /// A run without a verdict, and the command that repeats it.
    public record Undecided(String reason, String command) {}

    /// One id of a [Bug] in this night.
    ///
    /// @param id of the [Signature]
    /// @param state that of its bug
    /// @param runs the number of runs of this night that showed it
    /// @param group the first id of its bug
    /// @param details null if they were not recorded
    public record Seen(
            String id,
            String title,
            State state,
            long runs,
            @JsonUnwrapped Listing listing,
            String group,
            @Nullable Details details) {
        /// Describes an id by itself, from the memory alone.
        static Seen recall(Sightings bug) {
            String id = bug.signature().id();
            return new Seen(
                    id,
                    bug.title(),
                    bug.count().gone() ? State.GONE : State.KNOWN,
                    0,
                    Listing.NONE,
                    id,
                    new Details(
                            bug.campaign(),
                            null,
                            bug.sentence(),
                            new Period(bug.count().first(), null, null),
                            bug.smallest().command(),
                            bug.smallest().report(),
                            false,
                            null));
        }

        /// Takes the details from the memory if the night has not recorded them.
        public Seen completeFrom(Signatures memory) {
            return details != null
                    ? this
                    : memory.find(id)
                            .map(bug -> recall(bug).details)
                            .map(known -> new Seen(id, title, state, runs, listing, group, known))
                            .orElse(this);
        }

        public Seen addRuns(long more) {
            return new Seen(id, title, state, runs + more, listing, group, details);
        }

        public boolean failsJob() {
            return details != null && details.failsJob;
        }

        /// The name of the run that the night links to, if there is one.
        public Stream<String> quotedRecords() {
            return Sightings.recordsOf(Stream.ofNullable(details == null ? null : details.report));
        }

        /// The smallest run that shows what its title says.
        public Sightings.Smallest smallestIn(Signatures memory) {
            return details != null && details.smallest != null
                    ? details.smallest
                    : memory.find(id).orElseThrow().smallest();
        }
    }

    /// What was known about an id at the end of this night.
    ///
    /// @param symptom the one in its title, without a class of fault; null if it was not recorded
    /// @param period that of its bug
    /// @param report the path in the results directory; null if it has no record
    /// @param smallest the run that shows the symptom in its title; null if that is the id's own symptom
    public record Details(
            String campaign,
            @Nullable Signature symptom,
            String sentence,
            @JsonUnwrapped Period period,
            String command,
            @Nullable String report,
            boolean failsJob,
            Sightings.@Nullable Smallest smallest) {}

    /// The latest time during which a bug was open.
    ///
    /// @param since the night that first saw it, or that saw it return
    /// @param lastWithout the last night before that one which ran its campaign; null if there was none
    /// @param goneOn the last night that declared it gone; null if none did
    public record Period(
            Sightings.Sight since,
            Sightings.@Nullable Sight lastWithout,
            Sightings.@Nullable Sight goneOn) {}

    /// The states of a bug, the most urgent first.
    public enum State {
        /// Seen for the first time.
        NEW,
        /// Seen again after it was gone.
        BACK,
        /// Seen after the date until which the suite lists it.
        EXPIRED,
        /// Open since an earlier night, or listed in the suite.
        KNOWN,
        /// None of its ids was seen for as many nights as the suite demands.
        GONE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The bugs that this night has seen, those of its suite that are still open, and those that are gone since this night. The most urgent
    /// come first.
    public List<Bug> bugs() {
        return Bug.group(signatures);
    }

    public List<Bug> bugsThatAre(State state) {
        return bugs().stream().filter(bug -> bug.state() == state).toList();
    }

    public Sightings.Sight sight() {
        return new Sightings.Sight(night, revision);
    }

    /// Returns the date in the name of a night.
    public static LocalDate dateOf(String night) {
        return LocalDate.parse(night.substring(0, "2026-03-01".length()));
    }

    public static Path folder(Path results, String night) {
        return results.resolve("nights").resolve(night);
    }

    /// Empty if there is no such night.
    public static Optional<Night> read(Path results, String night) {
        return StoredJson.find(file(results, night), Night.class, NightMigration::upgrade);
    }

    /// All nights, from the first to the last.
    public static List<Night> all(Path results) {
        return latest(results, Integer.MAX_VALUE);
    }

    /// The last nights, from the first to the last.
    public static List<Night> latest(Path results, int count) {
        return newestFirst(results).limit(count).toList().reversed();
    }

    /// All nights. Each is read only when the stream reaches it.
    public static Stream<Night> newestFirst(Path results) {
        return listNames(results).stream().flatMap(name -> read(results, name).stream());
    }

    /// Lists the names of all nights, the newest first.
    static List<String> listNames(Path results) {
        Path nights = results.resolve("nights");
        try {
            List<Path> folders = Folders.listIfDirectory(nights);
            return folders.stream()
                    .map(folder -> folder.getFileName().toString())
                    .sorted(ORDER.reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path file(Path results, String night) {
        return folder(results, night).resolve(FILE);
    }

    public void write(Path results) {
        StoredJson.write(file(results, night), this);
    }
}
