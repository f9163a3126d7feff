package dev.ordeal.cli.check;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.session.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

public final class ResultTable {
    private static final int MAX_LENGTH = 200;

    private ResultTable() {}

    public static ExitCode print(List<ShardFile> shards, PrintWriter out) {
        List<Row> rows = new ArrayList<>();
        shards.forEach(shard -> rows.addAll(List.of(shard.results(Row[].class))));
        print(rows, null, out);
        return worst(rows);
    }

    static ExitCode worst(List<Row> rows) {
        return ExitCode.worst(rows.stream().map(Row::code).toList());
    }

    static void print(List<Row> rows, @Nullable Object reports, PrintWriter out) {
        Table table = new Table("", "operations", "verdict", "engine", "ms");
        Map<String, Integer> verdicts = new LinkedHashMap<>();
        List.of("valid", "violated", "undecided").forEach(label -> verdicts.put(label, 0));
        Map<String, List<Row>> notes = new LinkedHashMap<>();
        for (Row row : rows) {
            table.row(row.path(), row.operations(), row.verdict(), row.engine(), row.millis());
            verdicts.merge(row.verdict(), 1, Integer::sum);
            row.notes().forEach(it -> notes.computeIfAbsent(it, n -> new ArrayList<>()).add(row));
        }
        table.print(out, false);
        notes.forEach((note, of) -> {
            String whose = of.size() == 1 ? of.getFirst().path() : of.size() + " inputs";
            out.println(Printable.line("note: " + whose + ": " + note));
        });
        for (Row row : rows) {
            if (row.code() == ExitCode.VIOLATED || row.code() == ExitCode.UNDECIDED) {
                String line =
                        row.path()
                                + ": "
                                + row.verdict()
                                + ": "
                                + cut(Secrets.KNOWN.masked(row.sentence()));
                out.println(Printable.line(line));
            }
        }
        if (reports != null) {
            out.println("reports: " + reports);
        }
        List<String> counts = new ArrayList<>();
        verdicts.forEach((verdict, count) -> counts.add(count + " " + verdict));
        out.println(String.join(", ", counts));
    }

    /// Shortens a sentence for the table. The page and the JSON have the whole sentence.
    private static String cut(String sentence) {
        boolean fits = sentence.length() <= MAX_LENGTH || sentence.contains("--answers");
        return fits ? sentence : sentence.substring(0, MAX_LENGTH) + " …";
    }
}
