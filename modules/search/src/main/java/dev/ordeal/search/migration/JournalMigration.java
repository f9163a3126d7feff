package dev.ordeal.search.migration;

import static dev.ordeal.results.record.StoredJson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.migration.Trees;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.application.EpisodeResults;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Converts the journal of an older search to today's format. It converts each line by itself, because a resumed search appends to the
/// lines of an earlier release.
///
/// | version | change |
/// |---|---|
/// | 2 | measurements, and several findings in a try, each with its signature |
/// | 3 | system calls, episodes and the serial check |
/// | 4 | the evaluated checks, and another order of the tries of an application |
/// | 5 | each line has its version; a search with the serial check has one survey instead of two |
/// | 6 | failed retries, and the facts of a survey |
/// | 7 | the rivals of episodes, and tries that repeat experiments because of them; the rounds of a store's first pass, in place of its crash points |
/// | 8 | another order of the tries of a store; the mask of its headers, and the times of known features |
///
/// @param ownChecks the checks that the user has written, and does not ignore
/// @param results has the records of the findings
public record JournalMigration(RunSpec spec, List<String> ownChecks, Path results) {
    private static final String IGNORED_TRY = "an earlier release ignored this try";

    /// Converts the share of a search in place. Version 3 inherited no experiments.
    public static void migrateShare(ObjectNode share) {
        Trees.setDefault(share, "inherited", EarlierSearches.NONE);
    }

    /// Converts a line in place.
    public void migrate(ObjectNode line) {
        int version = line.path("formatVersion").intValue();
        if (line.at("/lesson/observation/measurements/startCost") instanceof ObjectNode cost) {
            cost.remove("crashPoints");
        }
        if (version < 8 && line.at("/lesson/observation") instanceof ObjectNode observation) {
            CorpusMigration.addMask(observation);
            if (!spec.testsApplication()) {
                line.put("isPlanUnknown", true);
            }
        }
        if (version >= 7 || (version >= 5 && !hadOtherTries())) {
            return; // Otherwise versions 6 and 7 only added fields that a line may leave out.
        }
        if (line.at("/lesson/observation") instanceof ObjectNode observation) {
            migrateTry(line, observation);
        } else {
            migrateSerialRun(line);
        }
    }

    /// Whether the search may have had episodes, which today's planner assigns to other tries.
    private boolean hadOtherTries() {
        return spec.workload().name().equals(OwnLoad.OPERATIONS) && spec.upgradeFrom() == null;
    }

    private void migrateTry(ObjectNode line, ObjectNode observation) {
        if (!observation.hasNonNull("measurements")) {
            addMeasurements(observation);
            doubtIfIgnored(observation);
        }
        ObjectNode measured = observation.withObjectProperty("measurements");
        Trees.setDefault(measured, "episodes", EpisodeResults.NONE);
        Trees.setDefault(line, "syscalls", SyscallCounter.Counts.NONE);
        if (!line.hasNonNull("evaluatedChecks") || hadOtherTries()) {
            forgetPlan(line, observation, measured);
        }
        completeSerialLesson(measured.path("serial"));
        migrateDiscoveries(line);
    }

    /// Version 1 measured only the virtual time.
    private static void addMeasurements(ObjectNode observation) {
        ObjectNode measured = observation.putObject("measurements");
        measured.set("activeNanos", observation.get("virtualNanos"));
        List.of("timers", "struck", "sites").forEach(measured::putArray);
    }

    /// Version 1 gave a try no cause, and so ruled out its number of nodes, even if the system had started with it. Such a try may hide a
    /// violation.
    private static void doubtIfIgnored(ObjectNode observation) {
        if (observation.path("result").asText().equals("UNDECIDED")
                && observation.path("cause").asText().isEmpty()
                && observation.path("virtualNanos").asLong() > 0) {
            observation.put("cause", IGNORED_TRY);
            observation.put("sentence", IGNORED_TRY + ": " + observation.path("sentence").asText());
        }
    }

    /// Marks a stored try whose plan today's planner would not generate again. Drops what the try learned about the system, because the
    /// resumed search measures that again.
    private void forgetPlan(ObjectNode line, ObjectNode observation, ObjectNode measured) {
        line.put("isPlanUnknown", true);
        measured.remove(List.of("profile", "calibration"));
        measured.putArray("sites");
        if (measured.path("serial") instanceof ObjectNode serial) {
            serial.putObject("samples");
        }
        if (line.hasNonNull("evaluatedChecks")) {
            return;
        }
        // A try with pairs of the serial check skipped the user's checks.
        boolean hasPassedOwnChecks =
                observation.path("result").asText().equals("VALID")
                        && measured.at("/serial/pairs").isEmpty();
        line.set("evaluatedChecks", JSON.valueToTree(hasPassedOwnChecks ? ownChecks : List.of()));
    }

    /// Converts the anomalies of a try that was cut short, or a run that was to confirm anomalies.
    private void migrateSerialRun(ObjectNode line) {
        completeSerialLesson(line.path("lesson"));
        if (hadOtherTries() && line.has("ofTry")) {
            line.putNull("ofTry");
        }
        if (hadOtherTries() && line.has("repeated")) {
            line.putObject("repeated");
        }
    }

    private static void completeSerialLesson(JsonNode stored) {
        if (!(stored instanceof ObjectNode lesson)) {
            return;
        }
        Trees.setDefault(lesson, "otherJobs", SerialLesson.NONE.otherJobs());
        ObjectNode otherJobs = lesson.withObjectProperty("otherJobs");
        Trees.setDefault(otherJobs, "writeNames", List.of());
        Trees.setDefault(otherJobs, "rivals", List.of());
        for (JsonNode sample : lesson.path("samples")) {
            if (sample instanceof ObjectNode fields) {
                Trees.setDefault(fields, "grownTables", List.of());
            }
        }
    }

    /// Version 1 had at most one finding, without a signature. If its record is gone or damaged it gets none, and the search reports the
    /// bug once more.
    private void migrateDiscoveries(ObjectNode line) {
        Trees.setDefault(line, "discoveries", List.of());
        if (line.remove("discovery") instanceof ObjectNode found) {
            line.withArrayProperty("discoveries").add(found);
        }
        for (JsonNode discovery : line.path("discoveries")) {
            if (discovery instanceof ObjectNode found && !found.hasNonNull("signature")) {
                findRecordedBug(found.path("run").asText())
                        .ifPresent(
                                bug -> found.set("signature", JSON.valueToTree(bug.toSignature())));
            }
        }
    }

    private Optional<BugId> findRecordedBug(String run) {
        RunDirectory record =
                new RunDirectory(results.resolve("runs").resolve(Path.of(run).getFileName()));
        try {
            Scenario plan = RegressionFile.read(record.plan(), stored -> spec.system()).plan();
            return BugId.first(plan, VerdictJson.read(record.verdict()));
        } catch (RecordException | UncheckedIOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
