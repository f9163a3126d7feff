package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.RotatingWindow;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests that a truncated or damaged record is never valid, and that damage to a valid record never causes a violation.
@Tag("landing")
final class DamagedRecordsTest {
    @TempDir static Path folder;
    private static Path valid;
    private static Path violated;

    @BeforeAll
    static void makeRecords() throws IOException {
        valid =
                record(
                        "valid",
                        0,
                        "run register --cluster sim --seed 5 --time 8s --faults partition,kill --rate 40");
        violated = record("violated", 1, "sim register --bug vote-no-fsync --seeds 1..200");
    }

    private static Path record(String name, int code, String command) throws IOException {
        Path results = folder.resolve(name);
        StringWriter out = new StringWriter();
        CommandLine line = VerboseOption.showingLists(Main.commandLine());
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(out, true));
        String[] arguments =
                Stream.concat(
                                Arrays.stream(command.split(" ")),
                                Stream.of("--results", results.toString()))
                        .toArray(String[]::new);
        assertThat(line.execute(arguments)).as(out.toString()).isEqualTo(code);
        return results.resolve("latest").toRealPath();
    }

    @Test
    void wholeRecordsKeepTheirVerdicts() throws IOException {
        assertThat(judged(copy(valid))).containsInstanceOf(Verdict.Valid.class);
        assertThat(judged(copy(violated))).containsInstanceOf(Verdict.Violated.class);
    }

    /// Truncates files of a complete record, as an interrupted copy does, and of a record without an end, as a killed run does.
    @Test
    void truncatedValidRecordIsUndecided() throws IOException {
        for (boolean killed : new boolean[] {false, true}) {
            for (int part = 1; part < 40; part++) {
                Path record = copy(valid);
                Path history = record.resolve("history.jsonl");
                byte[] content = Files.readAllBytes(history);
                Files.write(history, Arrays.copyOf(content, content.length / 40 * part));
                if (killed) {
                    Files.delete(record.resolve("record.json"));
                }
                assertThat(judged(record))
                        .as("%s of 40, killed: %s", part, killed)
                        .containsInstanceOf(Verdict.Undecided.class);
            }
        }
    }

    @Test
    void damagedRecordIsNeverValidAndNeverAFalseAlarm() throws IOException {
        for (int i : RotatingWindow.of("damages", 500, 60).numbers().toArray()) {
            boolean broken = i % 2 == 0;
            Path record = copy(broken ? violated : valid);
            String what = "damage %s: %s".formatted(i, damage(record, new SplittableRandom(i)));
            Optional<Verdict> verdict = judged(record);
            assertThat(verdict).as(what).isNotEqualTo(Optional.empty());
            assertThat(verdict.orElseThrow()).as(what).isNotInstanceOf(Verdict.Valid.class);
            if (!broken) {
                assertThat(verdict.orElseThrow()).as(what).isNotInstanceOf(Verdict.Violated.class);
            }
        }
    }

    /// Old records have no digests, but missing files must be noticed too.
    @Test
    void oldRecordWithMissingStreamsIsUndecided() throws IOException {
        for (String stream : List.of("applied.jsonl", "events.jsonl")) {
            for (boolean emptied : new boolean[] {false, true}) {
                Path record = copy(valid);
                Files.delete(record.resolve("record.json"));
                assertThat(judged(record)).containsInstanceOf(Verdict.Valid.class);
                Path file = record.resolve("nodes/n2").resolve(stream);
                if (emptied) {
                    Files.write(file, new byte[0]);
                } else {
                    Files.delete(file);
                }
                assertThat(judged(record).orElseThrow())
                        .isInstanceOf(Verdict.Undecided.class)
                        .extracting(Verdict::sentence)
                        .asString()
                        .contains("nodes/n2/" + stream);
            }
        }
    }

    @Test
    void acceptsOnlyATruncatedLastLineOfAStream() throws IOException {
        Path record = copy(valid);
        Path file = record.resolve("nodes/n1/applied.jsonl");
        byte[] content = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(content, content.length - 9));
        assertThat(judged(record)).containsInstanceOf(Verdict.Valid.class);
    }

    private static String damage(Path record, SplittableRandom random) throws IOException {
        List<String> files;
        try (Stream<Path> all = Files.walk(record)) {
            files =
                    all.filter(Files::isRegularFile)
                            .map(file -> record.relativize(file).toString())
                            .filter(file ->
                                    file.equals("history.jsonl")
                                            || file.endsWith("applied.jsonl")
                                            || file.endsWith("events.jsonl"))
                            .sorted()
                            .toList();
        }
        String name = files.get(random.nextInt(files.size()));
        Path file = record.resolve(name);
        byte[] content = Files.readAllBytes(file);
        return switch (random.nextInt(5)) {
            case 0 -> {
                int at = random.nextInt(content.length);
                content[at] ^= (byte) (1 << random.nextInt(8));
                Files.write(file, content);
                yield name + ": a bit flipped at " + at;
            }
            case 1 -> {
                Files.delete(file);
                yield name + " deleted";
            }
            case 2 -> {
                Files.write(file, new byte[0]);
                yield name + " emptied";
            }
            case 3 -> {
                List<String> lines = new java.util.ArrayList<>(Files.readAllLines(file));
                int line = random.nextInt(lines.size());
                lines.remove(line);
                Files.write(file, lines);
                yield name + ": line " + (line + 1) + " dropped";
            }
            default -> {
                // Only a part of the last line may be missing.
                int last = content.length - 1;
                while (last > 0 && content[last - 1] != '\n') {
                    last--;
                }
                int to = random.nextInt(Math.max(1, last));
                Files.write(file, Arrays.copyOf(content, to));
                yield name + " cut to " + to;
            }
        };
    }

    /// The verdict; empty if the record is rejected with a message.
    private static Optional<Verdict> judged(Path record) {
        try {
            return Optional.of(
                    JudgedRun.run(RunDirectory.open(record), null, new Judge(), Bounds.defaults())
                            .judgement()
                            .verdict());
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    private static Path copy(Path record) throws IOException {
        Path copy = Files.createTempDirectory(folder, "record");
        try (Stream<Path> all = Files.walk(record)) {
            for (Path file : all.toList()) {
                Path to = copy.resolve(record.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(to);
                } else {
                    Files.copy(file, to);
                }
            }
        }
        return copy;
    }
}
