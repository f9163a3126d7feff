package dev.ordeal.search.triage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// A recorded run that confirms several anomalies of the serial check with one start of the system.
///
/// Each finding gets a copy in which the other races and retries are labelled as warm-ups, which the check does not judge. Labels have no
/// effect on a run, so the copy is exactly what a replay of its plan records, and it shows only that finding.
public final class SharedRecord implements AutoCloseable {
    private final Scenario plan;
    private final Path folder;
    private final Session session;

    /// Prepares the run in a folder that [#close] deletes.
    ///
    /// @param progress receives a line each second while the plan runs
    public SharedRecord(Scenario plan, Path folder, Consumer<String> progress) {
        this.plan = plan;
        this.folder = folder;
        session =
                Session.begin(
                        plan,
                        folder,
                        SessionOptions.DEFAULT
                                .ofSearch()
                                .withoutReports()
                                .repeating(judgement -> true)
                                .withProgress(progress));
    }

    /// Runs the plan. A try has shown its anomalies before, so this is their repetition in a new process.
    ///
    /// @throws ClusterException if the run fails
    public Outcome run(Cancellation cancellation) {
        JudgedRun judged = Executor.of(plan, cancellation).record(session);
        return Outcome.ofRecord(
                plan, JudgedRun.record(session.directory()), judged.judgement(), cancellation);
    }

    /// A bug of the serial check in that run, with the plan that shows it alone.
    public Violation isolate(BugId bug, Judgement judgement) {
        List<String> keys = new Violation(bug, plan, judgement).anomaly().orElseThrow().keys();
        List<Episode> episodes =
                plan.plan().episodes().stream()
                        .map(episode ->
                                Purpose.TEST_LABELS.contains(episode.purpose())
                                                && !keys.contains(episode.key())
                                        ? episode.withPurpose(Purpose.WARM_UP.label())
                                        : episode)
                        .toList();
        return new Violation(bug, plan.withEpisodes(episodes), judgement);
    }

    /// Makes the record of an [isolated][#isolate] bug among the results.
    public Confirmed copyFor(Violation isolated, Path results) {
        RunDirectory copy = Session.begin(plan, results, SessionOptions.DEFAULT).directory();
        try {
            Folders.copyAll(session.directory().path(), copy.path());
            ObjectNode spec = StoredJson.read(copy.spec(), ObjectNode.class, "is damaged");
            StoredJson.write(
                    copy.spec(), spec.put("repeat", Program.command("replay", copy.plan())));
            Triage.OF_SERIAL_CHECK
                    .withCheck(SerialCheck.NAME)
                    .withBugId(isolated.bug().id())
                    .write(copy);
            Confirmed alone = judge(copy, isolated.plan(), isolated.bug());
            // The check also learns from the other episodes which names are ids, so in rare cases
            // it needs them.
            Confirmed found =
                    isolated.bug().isIn(alone.judged().judgement())
                            ? alone
                            : judge(copy, plan, isolated.bug());
            ResultsSite.update(List.of(copy));
            return found;
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    private Confirmed judge(RunDirectory copy, Scenario labelled, BugId bug) throws IOException {
        PlanJson.write(labelled, copy.plan());
        try (BufferedReader lines = Files.newBufferedReader(session.directory().history());
                Writer out = Files.newBufferedWriter(copy.history())) {
            for (String line; (line = lines.readLine()) != null; ) {
                out.append(withLabel(line, labelled.plan().episodes())).append('\n');
            }
        }
        RecordDigests.write(copy);
        JudgedRun judged = JudgedRun.run(copy, null, new Judge(), Bounds.defaults());
        return new Confirmed(new Violation(bug, labelled, judged.judgement()), copy, judged);
    }

    private static String withLabel(String line, List<Episode> episodes) throws IOException {
        if (Purpose.TEST_LABELS.stream().noneMatch(line::contains)) {
            return line;
        }
        JsonNode event = StoredJson.JSON.readTree(line);
        if (event.path("process").asText().equals("nemesis")
                && event.path("f").asText().equals(OwnEvent.EPISODE.f())
                && event.path("value") instanceof ObjectNode episode) {
            episode.put("purpose", episodes.get(episode.path("number").asInt()).purpose());
            return event.toString();
        }
        return line;
    }

    @Override
    public void close() {
        new RunDirectory(folder).delete();
    }
}
