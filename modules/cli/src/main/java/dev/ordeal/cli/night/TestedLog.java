package dev.ordeal.cli.night;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.files.RunSummary.Measured;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Collects [what a campaign has tested][Night.Tested].
final class TestedLog {
    private static final int MAX_UNDECIDED = 5;

    private final Set<String> commands;
    private final Set<String> records = new TreeSet<>();
    private final Set<String> countedRecords = new TreeSet<>();
    private final Set<String> searches;
    private final List<Night.Undecided> undecided;
    private final List<String> notes;
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();
    private final Set<String> skipped;
    private long repeated;

    /// @param earlier what it had tested when the night was interrupted
    TestedLog(Night.Tested earlier, Path results) {
        commands = new LinkedHashSet<>(earlier.commands());
        searches = new LinkedHashSet<>(earlier.searches());
        undecided = new ArrayList<>(earlier.undecided());
        notes = new ArrayList<>(earlier.notes());
        skipped = new LinkedHashSet<>(earlier.skipped());
        repeated = earlier.repeated();
        for (String name : earlier.records()) {
            if (earlier.uncounted().contains(name)) {
                addFinding(name);
            } else {
                addRecord(
                        name,
                        RunSummary.read(new RunDirectory(results.resolve("runs").resolve(name))));
            }
        }
    }

    void addCommand(String command) {
        commands.add(Secrets.KNOWN.masked(command));
    }

    void addRecord(String name, RunSummary summary) {
        records.add(name);
        countedRecords.add(name);
        Measured measured = summary.figures();
        if (measured != null) {
            addFigure("okPerSecond", measured.okPerSecond());
            addFigure("p50Nanos", measured.p50Nanos());
            addFigure("p99Nanos", measured.p99Nanos());
            addFigure("leaderlessNanos", measured.leaderlessNanos());
        }
    }

    /// Adds a record of triage, or of a run with an incident. The counts of the campaign leave it out.
    void addFinding(String name) {
        records.add(name);
    }

    private void addFigure(String name, @Nullable Number value) {
        if (value != null) {
            figures.computeIfAbsent(name, first -> new ArrayList<>()).add(value.doubleValue());
        }
    }

    void addSearch(Path directory) {
        searches.add(directory.getFileName().toString());
    }

    void addUndecided(String reason, String command) {
        if (undecided.size() < MAX_UNDECIDED) {
            undecided.add(
                    new Night.Undecided(
                            Secrets.KNOWN.masked(reason), Secrets.KNOWN.masked(command)));
        }
    }

    void addNote(String line) {
        notes.add(Secrets.KNOWN.masked(line));
    }

    /// Notes work that did not fit into the budget, which makes the night undecided.
    void addSkipped(String work) {
        skipped.add(Secrets.KNOWN.masked(work));
    }

    void countRepeated() {
        repeated++;
    }

    Night.Tested toTested() {
        Map<String, Double> medians = new LinkedHashMap<>();
        figures.forEach((name, values) ->
                medians.put(name, values.stream().sorted().toList().get(values.size() / 2)));
        return new Night.Tested(
                List.copyOf(commands),
                repeated,
                List.copyOf(records),
                records.stream().filter(name -> !countedRecords.contains(name)).toList(),
                List.copyOf(searches),
                undecided,
                notes,
                medians,
                List.copyOf(skipped));
    }
}
