package dev.ordeal.workloads.run.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Probing;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.sim.VirtualTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RecorderTest {
    @Test
    void anAnswerThatIsRecordedAfterAnAnnotationIsNotDatedBeforeIt() {
        VirtualTime time = new VirtualTime();
        HistoryInMemory log = new HistoryInMemory();
        Goal goal = new Goal(List.of(), Goal.Answers.READS_AND_WRITES, 1_000, true, Probing.NONE);
        Recorder recorder = new Recorder(log, time, 0, goal);
        Operation write = Operation.write("k1", "v");
        recorder.invoke(0, write, "n1", Optional.empty());
        CompletableFuture<Void> later = new CompletableFuture<>();
        var _ = time.after(500, () -> later.complete(null));
        time.runUntil(later);

        recorder.annotate(goal::toEvent);
        CallResult done = new CallResult(Completion.done(Completion.NO_VERSION), Responses.NONE);
        recorder.complete(0, write, done, /* answeredNanos= */ 400);

        assertThat(log.history().returnedNanos(0)).isEqualTo(500);
    }
}
