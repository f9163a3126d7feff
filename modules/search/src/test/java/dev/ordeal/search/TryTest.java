package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.sim.Simulation;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TryTest {
    private static Finding finding(String check, String verdict) {
        return switch (verdict) {
            case "valid" -> new Finding(check, new Verdict.Valid("holds"), Map.of());
            case "violated" ->
                    new Finding(
                            check,
                            new Verdict.Violated(
                                    "lost", List.of(new Evidence("", "lost", List.of()))),
                            Map.of());
            default ->
                    Finding.undecided(
                            check, UndecidedReason.valueOf(verdict), new Verdict.Undecided("open"));
        };
    }

    @ParameterizedTest
    @CsvSource({
        // check, its verdict, why the run was cut, result, may hide a violation, tested the check
        "set, valid, , VALID, false, true",
        "set, violated, , VIOLATED, false, true",
        "set, OTHER, , UNDECIDED, true, false",
        "set, WORK_PENDING, , UNDECIDED, true, false",
        "set, NOTHING_TO_CHECK, , UNDECIDED, false, false",
        "assumptions, OTHER, , UNDECIDED, false, false",
        "test commands, OTHER, , UNDECIDED, false, false",
        "set, valid, CANCELLED, UNDECIDED, false, false",
        "set, OTHER, CANCELLED, UNDECIDED, false, false",
        "nodes, OTHER, CANCELLED, UNDECIDED, true, false",
        "set, violated, CANCELLED, VIOLATED, false, false",
        "set, valid, OVER_LIMIT, UNDECIDED, true, false",
        "set, valid, NOT_STARTED, FAILED, true, false",
        "set, violated, FAILED, VIOLATED, true, false"
    })
    void whatATryProves(
            String check,
            String verdict,
            Outcome.@Nullable Cause cause,
            ExitCode result,
            boolean isDoubted,
            boolean hasTested) {
        RunSpec spec = Specs.ofRegisters("etcd", 3);
        Outcome empty = Outcome.empty(new Outcome.Cut(Outcome.Cause.FAILED, ""));
        Try done =
                new Try(
                        Scenario.of(spec, Simulation.calm(spec)),
                        new Outcome(
                                empty.record(),
                                new Judgement(List.of(finding(check, verdict))),
                                List.of(),
                                empty.coverage(),
                                0,
                                empty.trace(),
                                cause == null ? null : new Outcome.Cut(cause, "cut")));

        assertThat(done.result()).isEqualTo(result);
        assertThat(done.doubt().isPresent()).isEqualTo(isDoubted);
        assertThat(done.hasTested(check)).isEqualTo(hasTested);
    }
}
