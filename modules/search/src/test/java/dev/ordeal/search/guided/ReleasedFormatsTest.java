package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.record.StoredJson;
import dev.ordeal.search.Specs;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.HeaderMask;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.ProgramFingerprints;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads every version of journals, corpora and shards. Where no release has left a file of a version, the test has one in its form.
final class ReleasedFormatsTest {
    private static final Path RELEASED = Path.of("../lab/src/test/resources/released");

    private static final String JOURNAL_2 =
            """
            {"lesson":{"observation":{"result":"VALID","cause":"","sentence":"","virtualNanos":9,"outageNanos":0,"behaviours":{},\
            "measurements":{"activeNanos":7,"longestFaultNanos":3,"longestUptimeNanos":8,"timers":[],"struck":[],"sites":[],\
            "calibration":null,"startCost":null}},"known":""},"discoveries":[],"unlearnedIndex":null}
            """;

    /// Returns a shard of format 1, completed by the bounds, which the first releases did not have.
    private static String formatFirstShard(String bounds) {
        return """
        {"command":"explore","shard":{"number":1,"of":1},"work":{},"results":{"results":{"VALID":6},"virtualNanos":9,"curve":[1],
        "reach":{"nodeCounts":[3],"electionNanos":0,"events":{},"faults":{"kill":true},"expected":{},"milestones":{}},
        "doubts":[],"discoveries":[]%s}}
        """
                .formatted(bounds);
    }

    @TempDir private Path directory;

    /// Finds the one file or directory whose name begins with a prefix.
    private static Path find(Path parent, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private List<Journal.Line> readTries(String lines, RunSpec spec, Path results)
            throws IOException {
        Files.writeString(directory.resolve("tries.jsonl"), lines);
        List<Journal.Entry> entries = new ArrayList<>();
        try (Journal journal = Journal.resume(directory, spec, note -> {})) {
            Space space = new Space(spec, RunRules.DEFAULT, Set.of(), null, null, null);
            journal.replay(space, results, entries::add);
        }
        return entries.stream()
                .filter(Journal.Line.class::isInstance)
                .map(Journal.Line.class::cast)
                .toList();
    }

    private List<Journal.Line> readTries(String release, String search, Path results)
            throws IOException {
        Path project = RELEASED.resolve(release).resolve("programs");
        RunSpec spec =
                search.equals("likes")
                        ? Specs.ofOperations(project.resolve("ordeal.yaml"), 2)
                        : Specs.ofRegisters(project.resolve("store/ordeal.yaml").toString(), 1);
        Path journal = find(project.resolve("night/searches"), search);
        return readTries(Files.readString(journal.resolve("tries.jsonl")), spec, results);
    }

    /// Versions 1, 3, 4, 5 and 6.
    @ParameterizedTest
    @CsvSource({
        "365a9e97, my-store",
        "2361dd8d, likes",
        "e8cdd63f, likes",
        "270f23da, likes",
        "270f23da, my-store",
        "7f742185, likes",
        "7f742185, my-store"
    })
    void everyTryOfAJournalIsComplete(String release, String search) throws IOException {
        assertThat(readTries(release, search, directory))
                .hasSizeGreaterThan(2)
                .allSatisfy(line -> {
                    assertThat(line).hasNoNullFieldsOrPropertiesExcept("unlearnedIndex");
                    assertThat(line.isPlanUnknown()).isTrue();
                    assertThat(line.lesson().observation().activeNanos()).isPositive();
                    assertThat(line.lesson().observation().measurements().application().episodes())
                            .isNotNull();
                    assertThat(line.lesson().observation().serialLesson().otherJobs())
                            .hasNoNullFieldsOrProperties();
                });
    }

    @Test
    void aJournalOfVersion2KeepsItsMeasurements() throws IOException {
        Specs.describeStore(directory);
        RunSpec spec = Specs.ofRegisters(directory.resolve("ordeal.yaml").toString(), 1);

        Journal.Line line = readTries(JOURNAL_2, spec, directory).getFirst();

        assertThat(line).hasNoNullFieldsOrPropertiesExcept("unlearnedIndex");
        assertThat(line.lesson().observation().activeNanos()).isEqualTo(7);
        assertThat(line.lesson().observation().measurements().longestFaultNanos()).isEqualTo(3);
    }

    @Test
    void aFindingOfVersion1IsIdentifiedByItsRecordIfThatIsLeft() throws IOException {
        assertThat(readTries("365a9e97", "my-store", RELEASED.resolve("365a9e97/programs/night")))
                .flatMap(Journal.Line::discoveries)
                .map(Discovery::label)
                .anyMatch(label ->
                        label.endsWith(
                                "my-store: linearizable register: stale read, needs a delay"));
        assertThat(readTries("365a9e97", "my-store", directory))
                .flatMap(Journal.Line::discoveries)
                .isNotEmpty()
                .allMatch(found -> found.signature() == null);
    }

    @Test
    void aCorpusOfVersion1HasTestedNothing() throws IOException {
        CorpusFile corpus = readCorpus("{\"formatVersion\":1,\"description\":\"\",\"plans\":[]}");

        assertThat(corpus).hasNoNullFieldsOrProperties();
        assertThat(corpus.searches().experiments()).isEqualTo(EarlierSearches.NONE.experiments());
    }

    @ParameterizedTest
    @CsvSource({"2361dd8d, 2", "e8cdd63f, 3", "270f23da, 3", "7f742185, 4"})
    void aCorpusKeepsItsExperiments(String release, int version) throws IOException {
        CorpusFile corpus = readCorpus(release, "likes");

        assertThat(corpus).hasNoNullFieldsOrProperties();
        assertThat(corpus.formatVersion()).isEqualTo(version);
        assertThat(corpus.searches().experiments()).isNotEmpty();
    }

    @Test
    void aCorpusOfVersion4KeepsItsSurveys() throws IOException {
        RunSpec spec = Specs.ofRegisters(RELEASED + "/7f742185/programs/store/ordeal.yaml", 1);

        assertThat(readCorpus("7f742185", "my-store").listKeptSurveys(spec))
                .hasSize(1)
                .allMatch(survey ->
                        survey.seen().surveyFacts().orElseThrow().mask().equals(HeaderMask.NONE));
    }

    @Test
    void aCorpusOfVersion4KeepsItsPlansWithTheirCounts() throws IOException {
        CorpusFile corpus =
                readCorpus(
                        """
                        {"formatVersion":4,"description":"","surveys":[],"plans":[{"plan":"{}","endNanos":9,
                        "features":[{"feature":"event log leads","atNanos":5,"tries":2}]}],
                        "searches":%s,"programs":%s}
                        """
                                .formatted(
                                        StoredJson.JSON.valueToTree(EarlierSearches.NONE),
                                        StoredJson.JSON.valueToTree(ProgramFingerprints.NONE)));

        Feature line = Feature.Kind.EVENT.of("log leads");
        assertThat(corpus.plans().getFirst().features())
                .containsExactly(new CorpusFile.StoredFeature(line, 5));
        assertThat(corpus.counts()).isEqualTo(new Corpus.Counts(0, Map.of(line, 3)));
    }

    private CorpusFile readCorpus(String json) throws IOException {
        Path file = directory.resolve("corpus.json.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(json.getBytes(StandardCharsets.UTF_8));
        }
        return CorpusFile.find(file).orElseThrow();
    }

    private static CorpusFile readCorpus(String release, String search) throws IOException {
        return CorpusFile.find(find(RELEASED.resolve(release + "/programs/night/corpus"), search))
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ",\"known\":[],\"bounds\":{\"activeNanos\":9,\"longestFaultNanos\":3,\"longestUptimeNanos\":8,\"timers\":[],\"faultsOff\":[],\"grid\":[]}"
            })
    void aShardOfVersion1IsMerged(String bounds) throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("search-1-of-1.json"), formatFirstShard(bounds));

        assertThat(merge(List.of(file, file)).sentence())
                .isEqualTo("no violation in 12 tries, of which 12 are valid");
    }

    /// Versions 2 and 3.
    @ParameterizedTest
    @CsvSource({"270f23da, 12, no violation", "7f742185, 6, stale read of k1"})
    void shardsAreMerged(String release, int tries, String sentence) throws IOException {
        try (Stream<Path> files =
                Files.list(RELEASED.resolve(release + "/programs/sharded-search/shards"))) {
            SearchSummary merged = merge(files.sorted().toList());

            assertThat(merged.tries()).isEqualTo(tries);
            assertThat(merged.sentence()).contains(sentence);
        }
    }

    private SearchSummary merge(List<Path> shards) throws IOException {
        MergedSearch merged = new MergedSearch("search", directory);
        for (Path path : shards) {
            ShardFile file = ShardFile.read(path);
            merged.add(SearchShard.fromJson(file.results()), file.shard().number(), directory);
        }
        return merged.finish("");
    }
}
