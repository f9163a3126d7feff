package dev.ordeal.workloads.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShardTest {
    @Test
    void eachItemIsInOneShardAndShardsAreEqual() {
        for (int of = 1; of <= 12; of++) {
            for (long items = of; items <= 40; items++) {
                long next = 0;
                for (int number = 1; number <= of; number++) {
                    Shard.Part part = new Shard(number, of).part(items, "seeds");
                    assertThat(part.from()).isEqualTo(next);
                    assertThat(part.to() - part.from()).isBetween(items / of, items / of + 1);
                    next = part.to();
                }
                assertThat(next).isEqualTo(items);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    3/10,    '',                                                       3/10
                    auto/10, 'JOB_COMPLETION_INDEX=0',                                 1/10
                    auto/10, 'JOB_COMPLETION_INDEX=9',                                 10/10
                    auto,    'CI_NODE_INDEX=3 CI_NODE_TOTAL=10',                       3/10
                    auto,    'CIRCLE_NODE_INDEX=3 CIRCLE_NODE_TOTAL=10',               4/10
                    auto,    'ORDEAL_SHARD_INDEX=0 ORDEAL_SHARD_TOTAL=4',              1/4
                    auto,    'SYSTEM_JOBPOSITIONINPHASE=2 SYSTEM_TOTALJOBSINPHASE=2',  2/2
                    2/3,     'CI_NODE_INDEX=1 CI_NODE_TOTAL=10',                       2/3
                    """)
    void readsTheOptionAndTheEnvironment(String option, String environment, String shard) {
        assertThat(Shard.of(option, variables(environment))).hasToString(shard);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    0/10,    '',                                        there is no shard 0 of 10
                    11/10,   '',                                        there is no shard 11 of 10
                    3,       '',                                        'written as 3/10, auto/10'
                    three,   '',                                        'written as 3/10, auto/10'
                    auto,    '',                                        no environment variable says which shard
                    auto,    'JOB_COMPLETION_INDEX=2',                  no environment variable says how many
                    auto/2,  'JOB_COMPLETION_INDEX=2',                  there is no shard 3 of 2
                    auto/2,  'JOB_COMPLETION_INDEX=two',                JOB_COMPLETION_INDEX is 'two'
                    """)
    void refusesWhatNamesNoShard(String option, String environment, String problem) {
        assertThatThrownBy(() -> Shard.of(option, variables(environment)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    private static Map<String, String> variables(String text) {
        Map<String, String> variables = new TreeMap<>();
        for (String variable : text.split(" ", -1)) {
            int sign = variable.indexOf('=');
            if (sign > 0) {
                variables.put(variable.substring(0, sign), variable.substring(sign + 1));
            }
        }
        return variables;
    }
}
