package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.machine.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StateDifferenceTest {
    private static MachineState state(Map<String, Value> values, int sequence) {
        return new MachineState(
                values,
                List.of(new MachineState.Session("c1", sequence, 7, new Result.Done(), 0)),
                false,
                0);
    }

    @Test
    void theFirstKeyOrSessionThatDiffersIsNamed() {
        Value one = new Value.Text("1");
        MachineState expected = state(Map.of("a", one, "b", one), 2);
        assertThat(StateDifference.of(expected, state(Map.of("a", one, "b", one), 2))).isEmpty();
        assertThat(StateDifference.of(expected, state(Map.of("a", one), 2)))
                .contains("key b is absent instead of Text[text=1]");
        assertThat(StateDifference.of(expected, state(Map.of("a", one, "b", one), 1)))
                .hasValueSatisfying(why ->
                        assertThat(why).startsWith("session c1 is Session[name=c1, sequence=1"));
    }
}
