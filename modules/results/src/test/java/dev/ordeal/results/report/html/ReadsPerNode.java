package dev.ordeal.results.report.html;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.report.ReportSection;
import dev.ordeal.results.report.ReportedRun;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// An example of a section in another jar: the number of reads that each node answered.
public final class ReadsPerNode implements ReportSection {
    @Override
    public String name() {
        return "reads-per-node";
    }

    @Override
    public String heading() {
        return "Reads of each node";
    }

    @Override
    public Optional<?> data(ReportedRun run) {
        History history = run.history();
        TreeMap<String, Integer> reads = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            String node = history.node(i);
            if (node != null && history.f(i).equals("read") && history.outcome(i) == Outcome.OK) {
                reads.merge(node, 1, Integer::sum);
            }
        }
        return reads.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        reads.entrySet().stream()
                                .map(row -> List.of(row.getKey(), row.getValue()))
                                .toList());
    }

    @Override
    public String script() {
        return "(body, data, page) => body.append(page.table(null, ['Node', 'Reads'], data))";
    }
}
