package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.results.record.Records;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JudgedRunTest {
    private static final String WRITTEN =
            """
            {"time":1000,"process":"nemesis","type":"info","f":"phase","value":{"phase":"load"}}
            {"time":2000,"process":0,"type":"invoke","f":"write","key":"x","value":"1"}
            {"time":3000,"process":0,"type":"ok","f":"write","key":"x"}
            {"time":4000,"process":1,"type":"invoke","f":"read","key":"x"}
            {"time":5000,"process":1,"type":"ok","f":"read","key":"x","value":SEEN}
            {"time":6000,"process":"nemesis","type":"info","f":"violation","value":{"operation":1,"sentence":"it is stale"}}
            """;

    @TempDir Path results;

    private RunDirectory run(String seen) throws IOException {
        return Records.register(
                results,
                List.of("linearizable register"),
                "./ordeal run register --stop-on-violation --seed 42",
                WRITTEN.replace("SEEN", seen));
    }

    @Test
    void verdictOfAStoppedRunComesFromTheJudge() throws IOException {
        JudgedRun judged = JudgedRun.run(run("null"), null, new Judge(), Bounds.defaults());
        assertThat(judged.exitCode()).isEqualTo(1);
        assertThat(judged.text())
                .contains(
                        "Note: The run stopped at the first violation, seen at 0.000 s, after operation #1 (read x → absent)\n");
    }
}
