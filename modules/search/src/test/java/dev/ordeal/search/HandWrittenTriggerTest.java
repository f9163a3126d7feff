package dev.ordeal.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HandWrittenTriggerTest {
    private static final String STRIKES =
            """
            "strikes": [{"id": 1, "atNanos": 0, "durationNanos": 5, "fault": "kill one", "choice": 7, "course": null,
                         "trigger": {"event": "fsync *"}}]\
            """;

    @Test
    void aTriggerNeedsOnlyItsEventAndGivesThePlanOfARunATiming() {
        RunSpec spec = Specs.ofRegisters("etcd", 3);
        Scenario ofRun = Scenario.of(spec, Simulation.calm(spec));
        String text =
                PlanJson.write(
                        ofRun.withRules(
                                ofRun.rules()
                                        .with(
                                                new ProbePlan(
                                                        true, true, true, true, List.of(),
                                                        List.of(), null))));
        assertThat(PlanJson.read(text).timing()).isNull();

        Scenario edited = PlanJson.read(text.replaceFirst("\"strikes\" ?: ?\\[\\s*]", STRIKES));

        assertThat(edited.strikes())
                .extracting(Strike::trigger)
                .containsExactly(new Trigger("fsync *", 1, false));
        assertThat(edited.timing()).isEqualTo(Timing.CALM);
        assertThat(edited.rules().probes()).isEqualTo(ProbePlan.NONE);
    }
}
