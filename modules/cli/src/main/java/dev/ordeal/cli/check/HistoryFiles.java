package dev.ordeal.cli.check;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.answers.UserRules;
import dev.ordeal.checker.data.KnownOperations;
import dev.ordeal.checker.history.ClientFiles;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.TimeUnits;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.WrongArgument;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Reads history files as the options of a command line say. Workers get it too.
final class HistoryFiles implements Serializable {
    private static final long serialVersionUID = 1;

    /// The rules of `--fields` that cannot change which files are histories, or which belong together.
    private static final String KEEPS_SEARCH =
            ".*=\\s*(ignored|key-part|expected|version|ttl_\\w+)\\s*";

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            completionCandidates = Names.class,
            description =
                    "The format of the histories: ${COMPLETION-CANDIDATES}. Default: detected from each file.")
    private @Nullable String format;

    @Option(
            names = "--nil",
            paramLabel = "MEANING",
            completionCandidates = Meanings.class,
            description =
                    "What a read of nil means in Jepsen's formats: absent (the key had no value) or unknown (any value is possible, as in Knossos). Default: absent.")
    private @Nullable String nil;

    @Option(
            names = "--tuples",
            description = "Each value is a pair [key value], as in Jepsen's independent workloads.")
    private boolean tuples;

    @Option(
            names = "--refusals",
            description =
                    "Treat a failed cas without an error as proof that the key had another value. For Jepsen's formats; jepsen-log implies it.")
    private boolean refusals;

    @Option(
            names = "--time-unit",
            paramLabel = "UNIT",
            completionCandidates = Units.class,
            description =
                    "The unit of the times in the file: ${COMPLETION-CANDIDATES}. Default: guessed from the times; a note names the unit if it is not ns.")
    private @Nullable String unit;

    @Option(
            names = "--sort",
            description =
                    "Sort the lines by time first. Use it for a file that concatenates the logs of several clients.")
    private boolean sorted;

    @Option(
            names = "--operations",
            paramLabel = "NAMES",
            split = ",",
            hideParamSyntax = true,
            description =
                    "Map your operation names to the model's: set=put,del=delete. If the file numbers its operations 0, 1, 2, … (Porcupine, TiPocket), list their names in order: get,put,delete.")
    private List<String> operations = List.of();

    @Option(
            names = "--fields",
            paramLabel = "RULES",
            split = ",",
            hideParamSyntax = true,
            description =
                    "Map your field or column names to roles: op_type=op,sent=value,got=result. The roles are client, op, type, key, key-part, value, expected, new, result, status, error, time, start, end, duration, ttl_s, ttl_ms, ttl_ns, version, node, index and ignored.")
    private List<String> fields = List.of();

    @Option(
            names = "--strict-types",
            description = "Treat the number 5 and the string \"5\" as different values and keys.")
    private boolean strictTypes;

    @Option(
            names = "--answers",
            paramLabel = "RULES",
            split = ",",
            hideParamSyntax = true,
            description =
                    "Define or override what responses mean: put=ignored,cas=0:done,incr=old,get.ok=found. If a response is ambiguous, the verdict names the rule to add.")
    private List<String> answers = List.of();

    @Option(
            names = "--join",
            description =
                    "Treat a directory of per-client files as one history, even if their times do not overlap or they name the same client.")
    private boolean join;

    @Option(
            names = "--ignore",
            paramLabel = "NAMES",
            split = ",",
            hideParamSyntax = true,
            description = "Skip operations that are unrelated to the model, such as crash,sleep.")
    private List<String> ignored = List.of();

    @Option(
            names = "--clock-skew",
            paramLabel = "DURATION",
            description =
                    "The maximum skew between the clients' clocks, such as 5ms. Operations that are closer together than this count as concurrent.")
    private Duration clockSkew = Duration.ZERO;

    static final class Names extends Choices {
        Names() {
            super(Formats::names);
        }
    }

    static final class Units extends Choices {
        Units() {
            super(() -> Stream.of(TimeUnits.values()).map(TimeUnits::label).toList());
        }
    }

    static final class Meanings extends Choices {
        Meanings() {
            super(() -> List.of("absent", "unknown"));
        }
    }

    void validate() {
        new Names().require("format", format);
        new Units().require("unit of time", unit);
        new Meanings().require("meaning of nil", nil);
        try {
            UserRules.of(answers, f -> f);
        } catch (IllegalArgumentException e) {
            throw new WrongArgument("%s", e.getMessage());
        }
    }

    /// The search of a directory knows only the usual names of fields, and would judge the files of one history one by one.
    void requireSearchable(Path path) {
        WrongArgument.when(
                Files.isDirectory(path)
                        && !fields.stream().allMatch(rule -> rule.matches(KEEPS_SEARCH)),
                "--fields is for files, and %s is a directory: name its files, or join those of one history with  cat FILE… | ordeal check - --sort",
                path);
    }

    /// Why the files of a folder are not judged; empty if they are one history.
    Optional<String> doubt(Path folder) {
        String sentence =
                "the files look like the clients of one history, but %s: add --join if they are, or name the files to check each alone";
        return join ? Optional.empty() : ClientFiles.doubt(folder).map(sentence::formatted);
    }

    /// All options: equal ones have the same text.
    @Override
    public String toString() {
        return Stream.of(
                        format,
                        nil,
                        tuples,
                        refusals,
                        unit,
                        sorted,
                        operations,
                        ignored,
                        clockSkew,
                        answers,
                        fields,
                        strictTypes,
                        join)
                .map(String::valueOf)
                .collect(joining(" "));
    }

    boolean hasClockSkew() {
        return clockSkew.isPositive();
    }

    /// @param check that will judge it: `linearizable register`
    History read(Path file, String check) {
        if (Files.isRegularFile(file) || Files.isDirectory(file)) {
            return readFile(file, check);
        }
        // A pipe can be read only once.
        boolean isPiped = Input.isStandardInput(file);
        try (InputStream in = isPiped ? System.in : Files.newInputStream(file)) {
            Path copy = Files.createTempFile("ordeal-history-", ".txt");
            try {
                Files.copy(in, copy, REPLACE_EXISTING);
                return readFile(copy, check);
            } finally {
                Files.deleteIfExists(copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What is ignored keeps its name.
    private List<String> named() {
        Stream<String> kept = ignored.stream().map(name -> name + "=" + name);
        return Stream.concat(operations.stream(), kept).toList();
    }

    private History readFile(Path file, String check) {
        HistoryFormat known =
                format == null
                        ? Histories.sniff(file, fields)
                        : Formats.named(format).orElseThrow();
        if (!known.leavesOpen() && (nil != null || refusals)) {
            throw new HistoryFormatException(
                    0,
                    "--nil and --refusals are only for Jepsen's formats, but this file seems to have Ordeal's own (jsonl): leave them out, or add --format jepsen-json");
        }
        Import usual = known.usual();
        Import how =
                usual.withNilUnknown("unknown".equals(nil))
                        .withTuples(tuples)
                        .withRefusals(refusals || usual.conventions().refusals())
                        .withUnit(
                                Optional.ofNullable(unit).flatMap(TimeUnits::labelled).orElse(null))
                        .withSorted(sorted)
                        .withFields(fields)
                        .withStrictTypes(strictTypes)
                        .withOperations(named())
                        .withAnswers(answers.toArray(String[]::new))
                        .withVocabulary(KnownOperations.of(check))
                        .withModel(check.replaceAll("(?s) from .*", "").replaceAll(".* ", ""));
        History history = Histories.read(file, known, how);
        if (!ignored.isEmpty()) {
            history = history.without(ignored);
        }
        if (hasClockSkew()) {
            history = history.withClockSkew(clockSkew.toNanos());
        }
        if (history.size() == 0) {
            throw new HistoryFormatException(0, "has no operations: there is nothing to check");
        }
        return history;
    }
}
