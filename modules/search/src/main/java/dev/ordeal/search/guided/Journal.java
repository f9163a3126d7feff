package dev.ordeal.search.guided;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.Bound;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.Share;
import dev.ordeal.search.migration.JournalMigration;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.ProgramFingerprints;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The directory of a search. It has a line for each try as soon as that is over, from which a stopped search goes on, and the plans of
/// the tries that somebody should look at.
public final class Journal implements AutoCloseable {
    private static final String TRIES = "tries.jsonl";
    private static final String INITIAL_CORPUS = "initial-corpus.json.gz";
    private static final String LOCK = "lock";
    private static final String SHARE = "share.json";

    /// The version of the format, and the fingerprints of the programs.
    private static final String HEADER = "search.json";

    /// Each line has it, because a resumed search may append to lines of another version.
    private static final int VERSION = 8;

    private static final String VERSION_FIELD = "formatVersion";

    /// A line of the journal.
    sealed interface Entry {}

    /// A try.
    ///
    /// @param discoveries the bugs that this try was the first to show
    /// @param unlearnedIndex the index of a try that the end of the search cut short or put out of order. It counts for the verdict, but a
    ///     resumed search runs it again. Null for all others
    /// @param evaluatedChecks those that came to a verdict
    /// @param bounds those of the try whose kinds no earlier one had
    /// @param isPlanUnknown whether the planner would draw another plan for its index, so that nothing tells which experiments it had
    record Line(
            CoverageDelta lesson,
            List<Discovery> discoveries,
            @Nullable Integer unlearnedIndex,
            SyscallCounter.Counts syscalls,
            List<String> evaluatedChecks,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                    List<Bound> bounds,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isPlanUnknown)
            implements Entry {
        /// Whether the try is violated, but only by bugs that the user has listed or that earlier tries have found.
        boolean hasOnlyKnownBugs() {
            return lesson.observation().result() == ExitCode.VIOLATED
                    && discoveries.stream().allMatch(found -> found.run().isEmpty());
        }
    }

    /// What a serial try has shown that a resumed search runs again.
    ///
    /// @param ofTry null if its plan is unknown
    record Anomalies(@Nullable Integer ofTry, SerialLesson lesson) implements Entry {}

    /// A run that was to confirm anomalies of the serial check. Like a triage, it is no try.
    ///
    /// @param repeated the ids of its experiments, by their keys; empty if they are unknown
    /// @param hidden the findings that a less specific id of a known bug has matched, in words
    /// @param doubt null unless the run has also violated another check, and that did not repeat
    record Confirmation(
            Map<String, String> repeated,
            SerialLesson lesson,
            List<Discovery> discoveries,
            List<String> hidden,
            SearchSummary.@Nullable Doubt doubt)
            implements Entry {}

    private final Path directory;
    private final RunSpec spec;
    private final FileChannel lock;
    private final Set<String> usedFiles = new HashSet<>();
    private ProgramFingerprints programs = ProgramFingerprints.NONE;

    private Journal(Path directory, RunSpec spec) {
        this.directory = directory;
        this.spec = spec;
        lock = lock(directory);
    }

    static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(TRIES));
    }

    /// Deletes what only `--resume` needs. The page of the search and its plans stay.
    public static void deleteTries(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(TRIES));
        Files.deleteIfExists(directory.resolve(INITIAL_CORPUS));
    }

    /// Begins a search that has no shards.
    public static Journal begin(Path directory, RunSpec spec, @Nullable Path corpus) {
        return begin(directory, spec, Shard.WHOLE, corpus);
    }

    /// Begins a search in a [new directory][SearchDirectory#create].
    ///
    /// @param corpus a [CorpusFile] to start from, which need not exist; null: none
    /// @throws RecordException if the directory has a search already
    public static Journal begin(Path directory, RunSpec spec, Shard shard, @Nullable Path corpus) {
        Journal journal = new Journal(directory, spec);
        try {
            Files.createFile(journal.file());
            if (corpus != null && Files.exists(corpus)) {
                Files.copy(corpus, journal.initialCorpus());
            }
            Share share =
                    new Share(
                            shard.number() - 1,
                            shard.of(),
                            CorpusFile.find(journal.initialCorpus())
                                    .map(journal::inherit)
                                    .orElse(EarlierSearches.NONE));
            journal.writeHeader();
            if (!share.equals(Share.ALL)) {
                StoredJson.write(directory.resolve(SHARE), share);
            }
            return journal;
        } catch (IOException e) {
            journal.close();
            throw RunDirectory.unwritable(directory, e);
        } catch (RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    /// Inherited passes also depend on the files that only the earlier searches have used, so their fingerprints stay.
    private EarlierSearches inherit(CorpusFile corpus) {
        Optional<ProgramFingerprints> unchanged = corpus.unchangedPrograms(spec);
        programs = unchanged.orElse(programs);
        return unchanged.isPresent() ? corpus.searches() : corpus.searches().afterChange();
    }

    ProgramFingerprints programs() {
        return programs;
    }

    /// Opens a search to go on with it.
    ///
    /// @throws RecordException if it is still running, a newer Ordeal wrote it, or the tested system has changed
    public static Journal resume(Path directory, RunSpec spec, Consumer<String> notes) {
        RecordedSecrets.findResultsOf(directory.resolve(TRIES))
                .ifPresent(RecordedSecrets::registerThoseOfResults);
        Journal journal = new Journal(directory, spec);
        try {
            StoredJson.find(directory.resolve(HEADER), ProgramFingerprints.class)
                    .ifPresentOrElse(
                            stored -> journal.programs = stored,
                            () ->
                                    notes.accept(
                                            "note: an earlier release began this search, so Ordeal cannot check that its programs are unchanged"));
            journal.changedPrograms()
                    .ifPresent(change -> {
                        throw new RecordException(
                                change
                                        + ", so its tries say nothing about the current system: search without --resume");
                    });
            journal.writeHeader();
            return journal;
        } catch (RuntimeException e) {
            journal.close();
            throw e;
        }
    }

    /// The kernel releases the lock when a search is killed.
    private static FileChannel lock(Path directory) {
        try {
            FileChannel channel =
                    FileChannel.open(
                            PrivateFolders.create(directory).resolve(LOCK),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                return channel;
            }
            channel.close();
        } catch (OverlappingFileLockException e) {
            // This process has it.
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory, e);
        }
        throw new RecordException(
                "another search is using "
                        + directory
                        + ": wait for it, or search without --resume");
    }

    private Optional<String> changedPrograms() {
        List<String> changes = programs.changes(spec);
        String others = changes.size() > 1 ? " (and %s more)".formatted(changes.size() - 1) : "";
        return changes.stream()
                .findFirst()
                .map(first -> first + " has changed since this search began" + others);
    }

    /// Stores the fingerprints of the files that a try has used for the first time.
    void addUsedFiles(List<String> paths) {
        List<String> added = paths.stream().filter(usedFiles::add).toList();
        boolean isFirst = programs.equals(ProgramFingerprints.NONE);
        if (isFirst || !added.isEmpty()) {
            programs = (isFirst ? ProgramFingerprints.of(spec) : programs).with(spec, added);
            writeHeader();
        }
    }

    private void writeHeader() {
        StoredJson.write(directory.resolve(HEADER), programs);
    }

    Path directory() {
        return directory;
    }

    /// The experiments that were left to the search when it began.
    Share share() {
        Path file = directory.resolve(SHARE);
        ObjectNode share = StoredJson.find(file, ObjectNode.class).orElse(null);
        if (share == null) {
            return Share.ALL;
        }
        JournalMigration.migrateShare(share);
        try {
            return StoredJson.JSON.treeToValue(share, Share.class);
        } catch (JsonProcessingException e) {
            throw new RecordException(file + " cannot be read: search without --resume", e);
        }
    }

    /// A copy of the corpus that the search started from, so that it draws the same plans when it is resumed.
    Path initialCorpus() {
        return directory.resolve(INITIAL_CORPUS);
    }

    void append(Entry line) {
        ObjectNode json = JSON.<ObjectNode>valueToTree(line).put(VERSION_FIELD, VERSION);
        RecordedSecrets.findResultsOf(file())
                .ifPresent(results -> RecordedSecrets.storeQuotedSecrets(results, json));
        try {
            Files.writeString(
                    file(), JSON.writeValueAsString(json) + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory, e);
        }
    }

    /// Gives the stored lines to a reader, in their order.
    ///
    /// @param results has the records of the findings
    void replay(Space space, Path results, Consumer<Entry> reader) {
        JournalMigration migration = new JournalMigration(spec, space.ownChecks(), results);
        try {
            cutTornLine();
            try (MappingIterator<ObjectNode> lines =
                    JSON.readerFor(ObjectNode.class).readValues(file().toFile())) {
                while (lines.hasNextValue()) {
                    ObjectNode line = lines.nextValue();
                    migration.migrate(line);
                    reader.accept(toEntry(line));
                }
            }
        } catch (IOException e) {
            throw new RecordException(file() + " cannot be read: search without --resume", e);
        }
    }

    private static Entry toEntry(ObjectNode line) throws JsonProcessingException {
        line.remove(VERSION_FIELD);
        if (line.has("ofTry")) {
            return JSON.treeToValue(line, Anomalies.class);
        }
        if (line.has("repeated")) {
            return JSON.treeToValue(line, Confirmation.class);
        }
        return JSON.treeToValue(line, Line.class);
    }

    /// A killed search may have left a part of one.
    private void cutTornLine() throws IOException {
        try (RandomAccessFile lines = new RandomAccessFile(file().toFile(), "rw")) {
            long length = lines.length();
            for (; length > 0; length--) {
                lines.seek(length - 1);
                if (lines.read() == '\n') {
                    break;
                }
            }
            lines.setLength(length);
        }
    }

    Path planOf(int index) {
        return directory.resolve("try-" + index + ".plan.json");
    }

    void keepPlan(int index, Scenario scenario) {
        PlanJson.write(scenario, planOf(index));
    }

    private Path file() {
        return directory.resolve(TRIES);
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
