package dev.ordeal.results.report.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EvidenceGraphTest {
    @TempDir Path folder;

    private String graph(String name, String check, String lines) throws IOException {
        Path file = Files.writeString(folder.resolve("history.jsonl"), lines);
        History history = Histories.read(file, Formats.JSONL);
        RunRecord record = new RunRecord(history, List.of(), List.of(check), Expectations.none());
        Judgement judgement =
                new Judgement(List.of(new Judge().check(check, record, Bounds.defaults())));
        Path graph = folder.resolve(name);
        EvidenceGraph.write(graph, history, judgement);
        return Files.readString(graph);
    }

    @Test
    void aCycleOfTransactionsHasItsEdgesAndWhyTheyAreThere() throws IOException {
        assertThat(
                        graph(
                                "skew.dot",
                                "serializable list-append",
                                """
                                {"time":1,"process":1,"type":"invoke","f":"txn","value":[["r","x",null],["append","y",1]]}
                                {"time":2,"process":2,"type":"invoke","f":"txn","value":[["r","y",null],["append","x",2]]}
                                {"time":6,"process":1,"type":"ok","f":"txn","value":[["r","x",[]],["append","y",1]]}
                                {"time":7,"process":2,"type":"ok","f":"txn","value":[["r","y",[]],["append","x",2]]}
                                """))
                .contains(
                        "0 -> 1 [ label=\"T0 read key x without the 2 that T1 wrote to it\" ]",
                        "1 -> 0 [ label=\"T1 read key y without the 1 that T0 wrote to it\" ]");
    }

    @Test
    void theOrderOfTimeHasNoEdgeThatFollowsFromOthers() throws IOException {
        assertThat(
                        graph(
                                "stale.graphml",
                                "linearizable register",
                                """
                                {"time":1000,"process":1,"type":"invoke","f":"write","value":1}
                                {"time":2000,"process":1,"type":"ok","f":"write"}
                                {"time":3000,"process":1,"type":"invoke","f":"write","value":2}
                                {"time":4000,"process":1,"type":"ok","f":"write"}
                                {"time":5000,"process":2,"type":"invoke","f":"read"}
                                {"time":6000,"process":2,"type":"ok","f":"read","value":1}
                                """))
                .contains("source=\"0\" target=\"1\"", "source=\"1\" target=\"2\"")
                .doesNotContain("source=\"0\" target=\"2\"")
                .contains("process 2: read");
    }
}
