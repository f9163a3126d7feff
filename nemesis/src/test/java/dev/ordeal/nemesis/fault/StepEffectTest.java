package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StepEffectTest {
    private static final List<NodeId> NODES = NodeId.first(3);

    private static Optional<StepEffect> classify(FaultStep... steps) {
        return StepEffect.of(FaultDefinition.of("mine", FaultDefinition.At.ONE, steps));
    }

    @Test
    void aFaultHasTheEffectThatItsStepsLeaveInForce() {
        assertThat(classify(FaultStep.command("sync"), FaultStep.cut()))
                .contains(new StepEffect(StepEffect.Kind.CUT, Role.TARGET));
        assertThat(classify(FaultStep.of(Verb.PAUSE).at(Role.LEADER)))
                .contains(new StepEffect(StepEffect.Kind.PAUSE, Role.LEADER));
        assertThat(classify(FaultStep.kill().at(Role.ALL), FaultStep.start().at(Role.ALL)))
                .contains(new StepEffect(StepEffect.Kind.KILL, Role.ALL));
    }

    @Test
    void stepsThatEndTheirCutOrDoMoreHaveNoSuchEffect() {
        assertThat(classify(FaultStep.cut(), FaultStep.of(Verb.RECONNECT))).isEmpty();
        assertThat(classify(FaultStep.of(new FaultStep.Cut(Role.LEADER)))).isEmpty();
        assertThat(classify(FaultStep.cut(), FaultStep.of(Verb.PAUSE).at(Role.OTHER))).isEmpty();
        assertThat(classify(FaultStep.kill(), FaultStep.wipe())).isEmpty();
    }

    @Test
    void aFollowerIsTheFirstNodeAfterTheTargetThatDoesNotLead() {
        StepEffect effect = new StepEffect(StepEffect.Kind.CUT, Role.FOLLOWER);

        assertThat(effect.findNodes(List.of(NODES.get(1)), NODES, Optional.of(NODES.get(2))))
                .containsExactly(NODES.getFirst());
        assertThat(effect.findNodes(List.of(NODES.get(1)), NODES, Optional.empty())).isEmpty();
    }
}
