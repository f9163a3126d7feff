package dev.ordeal.workloads.search.guided;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The directory of a search. It has a line for each try as soon as that is over, from which a stopped search goes on, and the plans of
/// the tries that somebody should look at.
public record Journal(Path directory) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// @param discoveries the bugs that this try was the first to show; version 1 had at most one, as `discovery`
    /// @param unlearnedIndex the index of a try that the end of the search cut short or put out of order. It counts for the verdict, but a
    ///     resumed search runs it again. Null for all others
    record Line(
            CoverageDelta lesson,
            @JsonAlias("discovery")
                    @JsonFormat(with = JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                    @JsonSetter(nulls = Nulls.AS_EMPTY)
                    List<Discovery> discoveries,
            @Nullable Integer unlearnedIndex) {}

    private Path file() {
        return directory.resolve("tries.jsonl");
    }

    public boolean exists() {
        return Files.exists(file());
    }

    /// Forgets an earlier search.
    public void clear() {
        try {
            Folders.delete(directory);
            Files.createDirectories(directory);
            Files.createFile(file());
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory, e);
        }
    }

    void append(Line line) {
        try {
            Files.writeString(
                    file(), JSON.writeValueAsString(line) + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw RunDirectory.unwritable(directory, e);
        }
    }

    void replay(Consumer<Line> reader) {
        try {
            cutTornLine();
            try (MappingIterator<Line> lines =
                    JSON.readerFor(Line.class).readValues(file().toFile())) {
                while (lines.hasNextValue()) {
                    reader.accept(lines.nextValue());
                }
            }
        } catch (IOException e) {
            throw new RecordException(file() + " cannot be read: search without --resume", e);
        }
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
        Folders.write(planOf(index), PlanJson.write(scenario));
    }
}
