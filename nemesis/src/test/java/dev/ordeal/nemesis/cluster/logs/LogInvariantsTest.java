package dev.ordeal.nemesis.cluster.logs;

import static dev.ordeal.nemesis.system.LogInvariant.Rule.NEVER_FALLS;
import static dev.ordeal.nemesis.system.LogInvariant.Rule.ONE_VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.LogRules;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogInvariantsTest {
    /// The place of each line that breaks the invariant. A line begins with its node.
    private static List<Integer> broken(LogInvariant.Rule rule, String pattern, String... lines) {
        LogInvariants invariants =
                new LogInvariants(
                        List.of(new LogInvariant("mine", rule, Pattern.compile(pattern))),
                        new Assertions(LogRules.USUAL));
        BoundedMatcher matcher = new BoundedMatcher(Runnable::run, why -> fail(why));
        return IntStream.range(0, lines.length)
                .filter(i ->
                        !invariants
                                .read(
                                        new NodeId(lines[i].substring(0, 2)),
                                        lines[i].substring(3),
                                        matcher)
                                .isEmpty())
                .boxed()
                .toList();
    }

    @Test
    void oneGroupIsAKeyWhoseValueIsTheNode() {
        assertThat(
                        broken(
                                ONE_VALUE,
                                "leads (\\d+)",
                                "n1 leads 1",
                                "n1 leads 1",
                                "n2 leads 2",
                                "n3 leads 1"))
                .containsExactly(3);
    }

    @Test
    void nodesMustAgreeOnTheValueOfAKey() {
        assertThat(
                        broken(
                                ONE_VALUE,
                                "(\\d+) has (\\w+)",
                                "n1 5 has a",
                                "n2 5 has a",
                                "n2 6 has b",
                                "n2 5 has b"))
                .containsExactly(3);
        assertThat(
                        broken(
                                ONE_VALUE,
                                "(?<value>\\w+) at (?<key>\\d+)",
                                "n1 a at 5",
                                "n2 a at 6",
                                "n2 b at 5"))
                .containsExactly(2);
    }

    @Test
    void aValueFallsAsANumberAndOnOneNode() {
        assertThat(
                        broken(
                                NEVER_FALLS,
                                "term (\\w+)",
                                "n1 term 9",
                                "n1 term 10",
                                "n2 term 3",
                                "n1 term 0xa",
                                "n1 term none",
                                "n1 term 9"))
                .containsExactly(5);
    }

    @Test
    void aPatternNeedsAGroup() {
        assertThatThrownBy(() -> broken(ONE_VALUE, "leads"))
                .hasMessageContaining("needs a group for its key");
    }
}
