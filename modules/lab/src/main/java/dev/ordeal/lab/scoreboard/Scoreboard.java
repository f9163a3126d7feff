package dev.ordeal.lab.scoreboard;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The results of one `./ordeal planted-bugs`. It is saved as JSON, and later ones can be compared with it.
///
/// @param cluster the kind of cluster
/// @param budgetSeconds the time limit for each bug
/// @param machine the description of the machine
/// @param rows the results, one for each bug
public record Scoreboard(String cluster, double budgetSeconds, String machine, List<Row> rows) {
    public Scoreboard {
        rows = List.copyOf(rows);
    }

    /// Reads a file that [#write] wrote.
    ///
    /// @throws IllegalArgumentException with a message of one line, if the file is not a scoreboard
    public static Scoreboard read(Path file) throws IOException {
        try {
            return JSON.readValue(file.toFile(), Scoreboard.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    file + " is not a scoreboard: " + e.getOriginalMessage(), e);
        }
    }

    public void write(Path file) throws IOException {
        Files.writeString(
                file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
    }

    public Optional<Row> row(String bug) {
        return rows.stream().filter(row -> row.bug().equals(bug)).findFirst();
    }

    /// The bugs that were not found.
    public List<String> missed() {
        return rows.stream()
                .filter(row -> row.planted() && !row.found() && row.remark() == null)
                .map(Row::bug)
                .toList();
    }

    /// The bugs that were found in an earlier scoreboard but not in this one.
    public List<String> lostSince(Scoreboard earlier) {
        return missed().stream()
                .filter(bug -> earlier.row(bug).map(Row::found).orElse(false))
                .toList();
    }

    /// The false alarms: violations of a correct service.
    public List<Row> alarms() {
        return rows.stream().filter(row -> !row.planted() && row.found()).toList();
    }
}
