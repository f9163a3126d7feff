package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.search.Specs;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.ProgramFingerprints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JournalTest {
    /// As `365a9e97` wrote them: a valid try, a violated one whose number of nodes was dropped, and a finding.
    private static final String VERSION_1 =
            """
            {"lesson":{"observation":{"result":"VALID","cause":"","sentence":"","virtualNanos":5,"outageNanos":0,"behaviours":{"pair write wal > fsync wal":7,"fault kill":-1}},"known":""},"discovery":null}
            {"lesson":{"observation":{"result":"UNDECIDED","cause":"","sentence":"stale read of k1","virtualNanos":5,"outageNanos":0,"behaviours":{}},"known":"AQ=="},"discovery":null}
            {"lesson":{"observation":{"result":"VIOLATED","cause":"nodes","sentence":"panic","virtualNanos":5,"outageNanos":0,"behaviours":{}},"known":""},"discovery":{"index":2,"cause":"nodes","sentence":"panic","run":"runs/a","cpuSeconds":3,"hasPowerFailure":false}}
            """;

    private final List<String> notes = new ArrayList<>();

    @TempDir private Path directory;

    private RunSpec spec() {
        return Specs.ofRegisters(directory.resolve("ordeal.yaml").toString(), 1);
    }

    private Space space() {
        return new Space(spec(), RunRules.DEFAULT, Set.of(), null, null, null);
    }

    private Journal begin() {
        return Journal.begin(directory.resolve("search"), spec(), null);
    }

    private Journal resume() {
        return Journal.resume(directory.resolve("search"), spec(), notes::add);
    }

    @BeforeEach
    void describeTheStore() throws IOException {
        Specs.describeStore(directory);
    }

    @Test
    void aRunningSearchCanBeNeitherResumedNorReplaced() {
        Journal running = begin();
        try (running) {
            assertThatThrownBy(this::resume).hasMessageContaining("another search is using");
            assertThatThrownBy(this::begin).hasMessageContaining("another search is using");
        }
        resume().close();
    }

    @Test
    void aRepeatedSearchLeavesTheEarlierOneWhole() throws IOException {
        SearchDirectory first = SearchDirectory.create(directory, "store-1");
        Journal.begin(first.path(), spec(), null).close();
        Path tries = Files.writeString(first.path().resolve("tries.jsonl"), VERSION_1);
        SearchDirectory second = SearchDirectory.create(directory, "store-1");
        Journal.begin(second.path(), spec(), null).close();
        SearchDirectory.create(directory, "store-1");
        SearchDirectory.create(directory, "store-12");

        assertThatThrownBy(() -> Journal.begin(first.path(), spec(), null))
                .hasMessageContaining("a file is in the way");
        assertThat(tries).hasContent(VERSION_1);
        assertThat(second.path()).hasFileName("store-1-2");
        assertThat(SearchDirectory.listResumable(directory, "store-1"))
                .containsExactly(first, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"store.py", "ordeal.yaml"})
    void aChangedSystemIsNotResumed(String file) throws IOException {
        try (Journal journal = begin()) {
            journal.addUsedFiles(List.of(directory.resolve("store.py").toString()));
        }
        resume().close();
        Files.writeString(directory.resolve(file), "# changed\n", StandardOpenOption.APPEND);

        assertThatThrownBy(this::resume).hasMessageStartingWith(file + " has changed");
    }

    @Test
    void aNewerVersionIsRefused() throws IOException {
        begin().close();
        Files.writeString(directory.resolve("search/search.json"), "{\"formatVersion\": 99}");

        assertThatThrownBy(this::resume).hasMessageContaining("a newer Ordeal");
    }

    @Test
    void version1IsResumedAndItsDroppedTryCounts() throws IOException, InterruptedException {
        Files.writeString(
                Files.createDirectory(directory.resolve("search")).resolve("tries.jsonl"),
                VERSION_1);

        try (Journal journal = resume()) {
            SearchSummary summary =
                    new Exploration(
                                    space(),
                                    journal,
                                    directory,
                                    new KnownBugs(List.of()),
                                    finding -> {})
                            .run(new Threads(), Duration.ofDays(1), Duration.ZERO, 3);

            assertThat(summary.tries()).isEqualTo(3);
            assertThat(summary.sentence()).isEqualTo("try 2: panic");
            assertThat(summary.whyIncomplete().orElseThrow()).contains("stale read of k1");
        }
        assertThat(notes).singleElement().asString().contains("an earlier release");
    }

    @Test
    void aCorpusIsUsedUntilTheDescriptionChanges() throws IOException {
        Corpus corpus = new Corpus();
        corpus.keep(
                List.of(
                        new Corpus.Entry(
                                new Feature(Feature.Kind.PAIR, "log a > b", "log c > d"),
                                5,
                                Candidate.of(new GuidedPlans(space()).plan(0)))));
        Feature event = Feature.Kind.EVENT.of("log a");
        corpus.count(List.of(event));
        Path file = directory.resolve("corpus.json.gz");
        CorpusFile.write(
                file, corpus, EarlierSearches.NONE, ProgramFingerprints.NONE, List.of(), space());

        Corpus next = new Corpus();
        assertThat(CorpusFile.find(file).orElseThrow().addPlansTo(next, space()))
                .endsWith("1 plan");
        assertThat(next.rarestPlans(9)).isEqualTo(corpus.rarestPlans(9));
        assertThat(next.counts()).isEqualTo(new Corpus.Counts(1, Map.of(event, 2)));

        Specs.describeStore(directory, "tolerates: {kill: false}");
        assertThat(CorpusFile.find(file).orElseThrow().addPlansTo(new Corpus(), space()))
                .endsWith("the description has changed");
    }
}
