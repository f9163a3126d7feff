package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SizeRefusalTest {
    private static final RunSpec SPEC = Specs.ofRegisters("etcd", 1);
    private static final Scenario PLAN = Scenario.of(SPEC, Simulation.calm(SPEC));

    private final HistoryBuilder history = new HistoryBuilder();

    private void writeWithError(String error) {
        history.invoke(0, 0, "write", "k", "1");
        history.unknown(1, 0, error);
    }

    private Optional<String> findRefusal() {
        RunRecord record =
                new RunRecord(
                        history.build(),
                        List.of(),
                        List.of("linearizable register", "nodes", "progress"),
                        Expectations.none());
        Outcome outcome =
                Outcome.ofRecord(
                        PLAN,
                        record,
                        new Judge().judge(record, Bounds.defaults()),
                        new Cancellation());
        return SizeRefusal.findIn(new Try(PLAN, outcome));
    }

    @Test
    void aRefusalRulesASizeOut() {
        writeWithError("HTTP 413 too large");

        assertThat(findRefusal()).contains("write got HTTP 413 too large");
    }

    @Test
    void silenceIsNoRefusal() {
        writeWithError("request timed out");

        assertThat(findRefusal()).isEmpty();
    }

    @Test
    void aRefusalHidesNoWrongData() {
        writeWithError("HTTP 413 too large");
        history.invoke(2, 1, "write", "k", "2");
        history.ok(3, 1);
        history.invoke(4, 1, "read", "k");
        history.returned(5, 1, "2 (64 bytes instead of 100)");

        assertThat(findRefusal()).isEmpty();
    }

    @Test
    void aRefusalHidesNoCrash() {
        writeWithError("connection reset");
        history.nemesis(new NodeFailed(2, "n1", "exit code 2", "panic: too long", List.of(), null));

        assertThat(findRefusal()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"value too long, n1: value too long", "timed out,"})
    void aRefusalBeforeTheLoadCountsToo(String error, @Nullable String refusal) {
        Outcome.Cut cut =
                new Outcome.Cut(
                        Outcome.Cause.UNANSWERED,
                        "the cluster started but did not answer within 60 s (--start-timeout): n1: "
                                + error);

        assertThat(SizeRefusal.findIn(new Try(PLAN, Outcome.empty(cut))))
                .isEqualTo(Optional.ofNullable(refusal));
    }

    @Test
    void anOrdinaryExitAtTheStartIsARefusal() {
        Outcome.Cut cut =
                new Outcome.Cut(
                        Outcome.Cause.NOT_STARTED,
                        "n1 ended while starting: exit code 2, --peers needs three members");

        assertThat(TryResult.of(PLAN, new Try(PLAN, Outcome.empty(cut))).refusedToStart()).isTrue();
    }
}
