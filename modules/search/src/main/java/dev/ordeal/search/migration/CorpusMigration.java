package dev.ordeal.search.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.migration.Trees;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.workloads.session.ProgramFingerprints;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Converts the corpus of an older search to today's format. Its plans are texts, which the reader of plans converts.
///
/// | version | change |
/// |---|---|
/// | 2 | `finished`: by the id of an experiment, how often searches have finished it with any build |
/// | 3 | `searches` and the build with which they passed, in place of `finished` |
/// | 4 | the surveys of a replicated system |
/// | 5 | `counts` for all kinds of event, in place of the `tries` of each plan's features; a survey has the mask of its headers |
public final class CorpusMigration {
    private CorpusMigration() {}

    /// Converts a corpus in place.
    public static void migrate(ObjectNode corpus) {
        int version = corpus.path("formatVersion").intValue();
        if (version < 3) {
            Trees.setDefault(corpus, "searches", toSearches(corpus.path("finished")));
            Trees.setDefault(corpus, "programs", ProgramFingerprints.NONE);
            corpus.remove("finished");
        }
        if (version < 4) {
            Trees.setDefault(corpus, "surveys", List.of());
        }
        if (version < 5) {
            moveCounts(corpus);
            corpus.path("surveys").forEach(survey -> addMask(survey.path("seen")));
        }
    }

    /// The number of tries was not stored, so all features count as common until the new search has made more tries.
    private static void moveCounts(ObjectNode corpus) {
        ObjectNode counts = corpus.putObject("counts").put("tries", 0).putObject("features");
        for (JsonNode plan : corpus.path("plans")) {
            for (JsonNode stored : plan.path("features")) {
                if (stored instanceof ObjectNode feature) {
                    // The try that was the first to show it did not count.
                    counts.put(
                            feature.path("feature").asText(), feature.path("tries").intValue() + 1);
                    feature.remove("tries");
                }
            }
        }
    }

    /// Gives the observation of an older survey an empty mask, because its search told messages apart by all their first bytes.
    static void addMask(JsonNode observation) {
        if (observation.at("/measurements/survey") instanceof ObjectNode facts) {
            facts.putArray("mask");
        }
    }

    /// Counts a finished experiment as attempted but not as passed, because its build is unknown.
    private static EarlierSearches toSearches(JsonNode finished) {
        Map<String, EarlierSearches.Tested> tested = new TreeMap<>();
        for (Map.Entry<String, JsonNode> experiment : finished.properties()) {
            int lastSearch = Math.min(1, experiment.getValue().intValue());
            tested.put(experiment.getKey(), new EarlierSearches.Tested(lastSearch, 0));
        }
        return new EarlierSearches(1, tested, List.of());
    }
}
