package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeLogsTest {
    private static final String ENDED =
            """
            {"time":1000,"process":"nemesis","type":"info","f":"node","value":{"node":"n1","exit":"exit code 2","reason":"panic: empty","log":["starting","panic: empty"],"excuse":""}}
            """;

    @TempDir Path folder;

    @Test
    void aFailedStartIsQuotedWithTheLossOfPowerBeforeIt() throws IOException {
        RunDirectory run = new RunDirectory(folder);
        Path node = Files.createDirectories(run.node("n1"));
        String log = "starting\nthe power failed and undid journal\nstarting\npanic: empty\n";
        Files.writeString(node.resolve("node.log"), log);
        Files.writeString(node.resolve("node.log.times"), "1000 " + log.length() + "\n");
        History history = Histories.read(Files.writeString(run.history(), ENDED));
        RunRecord record = new RunRecord(history, List.of(), List.of("nodes"), Expectations.none());
        Judgement judged =
                new Judgement(List.of(new Judge().check("nodes", record, Bounds.defaults())));

        Verdict verdict = new NodeLogs(run, 0, history).explain(judged).verdict();

        assertThat(((Verdict.Violated) verdict).evidence().getFirst().nodeFacts())
                .map(NodeFact::what)
                .containsExactly("the power failed and undid journal", "starting", "panic: empty");
    }
}
