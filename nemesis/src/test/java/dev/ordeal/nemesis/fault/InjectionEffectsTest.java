package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.migration.EffectsMigration;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultDefinition.At;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InjectionEffectsTest {
    private static final List<NodeId> NODES = NodeId.first(5);
    private static final Optional<NodeId> LEADER = Optional.of(NODES.get(1));

    /// The kinds of 0.7.0, whose records have no effects. A newer kind needs no migration.
    private static final List<String> OLD_KINDS =
            List.of(
                    "partition",
                    "kill",
                    "pause",
                    "power",
                    "network",
                    "disk",
                    "clock",
                    "membership",
                    "election-storm",
                    "gc-pause",
                    "rolling-laggard",
                    "replacement",
                    "stop",
                    "tcp",
                    "file",
                    "wipe",
                    "swizzle",
                    "starve",
                    "hold",
                    "fail");

    @Test
    void anOldRecordGetsTheEffectsThatItsFaultHasToday() {
        List<Fault> faults = new ArrayList<>(Faults.all());
        faults.addAll(Faults.ofSearch());
        faults.removeIf(fault -> !OLD_KINDS.contains(fault.kind()));
        assertThat(faults).extracting(Fault::kind).hasSameElementsAs(OLD_KINDS);
        faults.addAll(OutsideFault.all());
        faults.addAll(Faults.parse("network:slow:100ms,network:lossy:5%,network:slow:n2,kill:n2"));
        faults.add(new Chore("compact"));

        for (Fault fault : faults) {
            for (Course.Step step : fault.drawCourse(NODES, LEADER, 1).orElseThrow().steps()) {
                boolean isCut = step.injection() instanceof Injection.Cut;
                assertThat(InjectionEffects.of(fault, step.injection()).words())
                        .as(fault.text())
                        .doesNotContain("unknown")
                        .containsExactlyInAnyOrderElementsOf(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), isCut));
            }
        }
    }

    @Test
    void aSingleStepIsInjectedLikeItsBuiltInFault() {
        FaultStep pause = FaultStep.of(Verb.PAUSE);

        assertThat(draw(define(At.ALL, FaultStep.kill())))
                .isEqualTo(draw(Faults.named("kill:all")));
        assertThat(
                        draw(
                                DefinedFault.of(
                                        FaultDefinition.of("mine", At.ONE, FaultStep.kill())
                                                .undoneBy(FaultStep.start()))))
                .isEqualTo(draw(Faults.named("kill:one")));
        assertThat(draw(define(At.ONE, pause.at(Role.LEADER))))
                .isEqualTo(draw(Faults.named("pause:leader")));
        assertThat(draw(define(At.LEADER, FaultStep.cut())))
                .isEqualTo(draw(Faults.named("partition:leader")));
        assertThat(draw(new AtService(define(At.ONE, FaultStep.cut()), "n3")))
                .isEqualTo(draw(Faults.named("partition:one:n3")));
    }

    @Test
    void stepsHaveTheEffectsOfTheirVerbs() {
        FaultStep wait = FaultStep.of(new FaultStep.Wait(Duration.ofSeconds(1)));

        assertThat(findEffects(FaultStep.cut(), wait)).containsExactly("cuts-links");
        assertThat(findEffects(FaultStep.wipe())).containsExactly("kills", "erases-data");
        assertThat(findEffects(FaultStep.kill(), FaultStep.start()))
                .containsExactly("kills", "varies");
        assertThat(findEffects(FaultStep.start("--replica"))).contains("kills", "unknown");
        assertThat(findEffects(FaultStep.kill(), FaultStep.command("promote")))
                .contains("kills", "unknown");
    }

    private static List<String> findEffects(FaultStep... steps) {
        Fault fault = define(At.ONE, steps);
        return InjectionEffects.of(fault, draw(fault).steps().getFirst().injection()).words();
    }

    private static Fault define(At at, FaultStep... steps) {
        return DefinedFault.of(FaultDefinition.of("mine", at, steps));
    }

    private static Course draw(Fault fault) {
        return fault.drawCourse(NODES, LEADER, 1).orElseThrow();
    }
}
