package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.linear.Script;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.OperationKind;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class LockHoldersTest {
    private static Verdict check(String script) {
        return new LockHolders(Script.history(script), Bounds.defaults().start()).check().verdict();
    }

    @Test
    void whoSucceedsWhileAnotherHoldsTheLockIsFound() {
        Verdict verdict =
                check(
                        """
                        p1 acquire l a   0..10  ok
                        p2 acquire l b  20..30  ok
                        p1 release l a  40..50  ok
                        """);
        assertThat(verdict).isInstanceOf(Verdict.Violated.class);
        assertThat(verdict.sentence())
                .startsWith("two holders: process p2's acquire")
                .contains("while process p1's acquire");
    }

    @Test
    void aLeaseMayEndBeforeAReleaseThatIsRefusedOrHasNoAnswer() {
        for (String outcome : List.of("mismatch", "unknown", "fail")) {
            assertThat(
                            check(
                                    """
                                    p1 acquire l a   0..10  ok
                                    p2 acquire l b  20..30  ok
                                    p2 release l b  35..37  ok
                                    p1 release l a  40..50  %s
                                    """
                                            .formatted(outcome)))
                    .as(outcome)
                    .isInstanceOf(Verdict.Valid.class);
        }
    }

    @Test
    void fencingTokensGrow() {
        String first =
                """
                p1 acquire l a   0..10  ok 7
                p1 release l a  11..12  ok
                """;
        assertThat(check(first + "p2 acquire l b 20..30 ok 8")).isInstanceOf(Verdict.Valid.class);
        assertThat(check(first + "p2 acquire l b 5..30 ok 6")).isInstanceOf(Verdict.Valid.class);
        assertThat(check(first + "p2 acquire l b 20..30 ok 7").sentence())
                .startsWith("fencing token does not grow: process p2's acquire");
    }

    @Test
    void nothingIsSaidOfLocksThatNobodyReleased() {
        assertThat(check("p1 acquire l a 0..10 ok")).isInstanceOf(Verdict.Undecided.class);
    }

    /// A lock whose lease may expire at any time, unless a later release shows that it did not.
    private record Leased(String name) implements Model<Object> {
        @Override
        public List<OperationKind> operations() {
            return List.of(OperationKind.withValue("acquire"), OperationKind.withValue("release"));
        }

        @Override
        public Object initial() {
            return "";
        }

        @Override
        public Optional<Object> step(Object owner, Call call) {
            if (call.f().equals("acquire")) {
                return Optional.of(call.argument());
            }
            return owner.equals(call.argument()) ? Optional.of("") : Optional.empty();
        }
    }

    /// Exactly those histories are violated that no order of such a lock explains.
    @Test
    void bruteForceAgrees() {
        int violated = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            History history = random(new SplittableRandom(seed));
            boolean broken =
                    new LockHolders(history, Bounds.defaults().start()).check().verdict()
                            instanceof Verdict.Violated;
            violated += broken ? 1 : 0;
            assertThat(
                            Linearizability.check(history, new Leased("leased"), Bounds.defaults())
                                            .getFirst()
                                            .decision()
                                    instanceof Decision.NotLinearizable)
                    .as("seed %s", seed)
                    .isEqualTo(broken);
        }
        assertThat(violated).isBetween(500, 2_500);
    }

    private static History random(SplittableRandom random) {
        HistoryBuilder builder = new HistoryBuilder();
        // For each process: 0 and 2 it waits, 1 it acquires, 3 it releases.
        int[] at = new int[3];
        int[] owner = new int[3];
        int owners = 0;
        for (int time = 0; time < 16; time++) {
            int p = random.nextInt(at.length);
            String process = "p" + p;
            switch (at[p]) {
                case 0 -> {
                    owner[p] = ++owners;
                    invoke(builder, time, process, "acquire", owner[p]);
                }
                case 2 -> invoke(builder, time, process, "release", owner[p]);
                default -> builder.ok(time, process, new Result.Unknown());
            }
            at[p] = (at[p] + 1) % 4;
        }
        return builder.build();
    }

    private static void invoke(
            HistoryBuilder builder, long time, String process, String f, long owner) {
        builder.invoke(time, process, f, "l", new Result.Value(owner), null, null);
    }
}
