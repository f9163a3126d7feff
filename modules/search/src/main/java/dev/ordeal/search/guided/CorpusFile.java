package dev.ordeal.search.guided;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.migration.CorpusMigration;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StoreSurvey;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.ProgramFingerprints;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// The best plans of a search, from which a later search starts. They are not run again, only continued, so they cost no tries.
///
/// @param description the fingerprint of the system's description. With another one, the plans may have faults or settings that it forbids
/// @param searches what it and those before it have tested
/// @param programs the build with which those experiments have passed
/// @param surveys those of a replicated system with that build
record CorpusFile(
        int formatVersion,
        String description,
        List<StoredPlan> plans,
        Corpus.Counts counts,
        EarlierSearches searches,
        ProgramFingerprints programs,
        List<StoreSurvey.Finished> surveys) {
    private static final int VERSION = 5;
    private static final int MAX_PLANS = 60;

    record StoredPlan(String plan, long endNanos, List<StoredFeature> features) {}

    record StoredFeature(Feature feature, long atNanos) {}

    static void write(
            Path file,
            Corpus corpus,
            EarlierSearches searches,
            ProgramFingerprints programs,
            List<StoreSurvey.Finished> surveys,
            Space space) {
        List<StoredPlan> plans = new ArrayList<>();
        for (List<Corpus.Entry> entries : corpus.rarestPlans(MAX_PLANS)) {
            Candidate plan = entries.getFirst().plan();
            plans.add(
                    new StoredPlan(
                            PlanJson.write(plan.whole()),
                            plan.endNanos(),
                            entries.stream()
                                    .map(entry ->
                                            new StoredFeature(entry.feature(), entry.atNanos()))
                                    .toList()));
        }
        Path partial =
                file.toAbsolutePath()
                        .resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid());
        try {
            Files.createDirectories(partial.getParent());
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(partial))) {
                StoredJson.JSON.writeValue(
                        out,
                        new CorpusFile(
                                VERSION,
                                ProgramFingerprints.ofDescription(space.base()),
                                plans,
                                corpus.counts(),
                                searches,
                                programs,
                                surveys));
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw RunDirectory.unwritable(file, e);
        }
    }

    /// Empty if there is no such file, or it is damaged, or a newer Ordeal wrote it.
    static Optional<CorpusFile> find(Path file) {
        try {
            return Optional.of(read(file)).filter(stored -> stored.formatVersion <= VERSION);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Empty unless it is known that the build and the description are still the same.
    Optional<ProgramFingerprints> unchangedPrograms(RunSpec spec) {
        return Optional.of(programs)
                .filter(stored ->
                        !stored.equals(ProgramFingerprints.NONE) && stored.changes(spec).isEmpty());
    }

    /// The surveys that a search need not repeat, because its programs are unchanged. One with an old version surveys the new one itself.
    List<StoreSurvey.Finished> listKeptSurveys(RunSpec spec) {
        return spec.upgradeFrom() == null && unchangedPrograms(spec).isPresent()
                ? surveys
                : List.of();
    }

    private static CorpusFile read(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            ObjectNode corpus = StoredJson.JSON.readValue(in, ObjectNode.class);
            CorpusMigration.migrate(corpus);
            return StoredJson.JSON.treeToValue(corpus, CorpusFile.class);
        }
    }

    /// Adds the stored plans to a corpus, and returns a note for the user. A search is sound without them, so this never fails.
    String addPlansTo(Corpus corpus, Space space) {
        if (!description.equals(ProgramFingerprints.ofDescription(space.base()))) {
            return "the best plans of the last search are not used, because the description has changed";
        }
        corpus.inherit(counts);
        long added = plans.stream().filter(plan -> add(plan, corpus, space)).count();
        return "starting from the best plans of the last search: " + Plural.plain(added, "plan");
    }

    /// Says why [#find] has refused a file that exists.
    static String explainRefusal(Path file) {
        try {
            return "the best plans of the last search are not used, because a newer Ordeal wrote it, in version "
                    + read(file).formatVersion;
        } catch (IOException e) {
            return "the best plans of the last search cannot be read: "
                    + Failure.oneLine(String.valueOf(e.getMessage()));
        }
    }

    /// @return false if the plan does not fit the system as it is now
    private static boolean add(StoredPlan stored, Corpus corpus, Space space) {
        Scenario plan;
        try {
            plan = PlanJson.read(stored.plan);
        } catch (IllegalArgumentException e) {
            return false;
        }
        if (!space.faults(plan.spec().nodes()).containsAll(plan.spec().faults())) {
            return false;
        }
        Candidate candidate = new Candidate(plan, stored.endNanos);
        corpus.keep(
                stored.features.stream()
                        .map(each -> new Corpus.Entry(each.feature, each.atNanos, candidate))
                        .toList());
        return true;
    }
}
