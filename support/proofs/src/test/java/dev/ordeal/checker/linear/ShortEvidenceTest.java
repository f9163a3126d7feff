package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Model;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The evidence for a user's model whose violations have no short core.
class ShortEvidenceTest {
    private static final int DEPOSITS = 100;

    private record Account(long balance) {}

    /// Its state is a record, so that nothing is known about its sums.
    private static final Model<Account> ACCOUNT =
            Model.of(
                    "account",
                    new Account(0),
                    (account, call) ->
                            call.f().equals("read")
                                    ? Optional.of(account).filter(a -> call.couldAnswer(a.balance))
                                    : Optional.of(
                                            new Account(
                                                    account.balance
                                                            + Objects.requireNonNull(
                                                                    call.argument(Long.class)))));

    private final HistoryBuilder builder = new HistoryBuilder();
    private long now;

    private void beginDeposit(long process, long amount) {
        builder.invoke(now++, process, "deposit", "x", new Result.Value(amount), null, null);
    }

    /// The amounts have both signs, so that deposits outside a core could explain almost any balance. Their mean is 2.
    private void depositOften() {
        for (int k = 0; k < DEPOSITS; k++) {
            beginDeposit(0, k % 2 == 0 ? 12 : -8);
            builder.ok(now++, 0L, new Result.Unknown());
        }
    }

    private void read(long balance) {
        builder.invoke(now++, 0L, "read", "x", new Result.Unknown(), null, null);
        builder.ok(now++, 0L, new Result.Value(balance));
    }

    private static Evidence explain(History history, Bounds bounds) {
        Finding finding = new Judge().linearizable("account", history, ACCOUNT, bounds);
        assertThat(finding.details().engines()).containsOnlyKeys(ShortEvidence.NAME);
        return ((Verdict.Violated) finding.verdict()).evidence().getFirst();
    }

    private static boolean confirms(History history, int... evidence) {
        return ShortEvidence.confirms(history, ACCOUNT, evidence, Bounds.defaults().start());
    }

    @Test
    void aStaleReadIsShownWithTheChangeThatItMissed() {
        depositOften();
        read(20);
        read(2 * DEPOSITS);
        History history = builder.build();

        Evidence evidence = explain(history, Bounds.defaults());

        assertThat(evidence.operations()).containsExactly(10, DEPOSITS);
        assertThat(evidence.sentence())
                .contains(
                        "process 0's read of x=20 fits no order of the operations up to its return")
                .contains("200")
                .endsWith("in which it would fit, with process 0's deposit of x=12");
        assertThat(confirms(history, 10, DEPOSITS)).isTrue();
        assertThat(confirms(history, 10, DEPOSITS - 1)).isFalse();
    }

    @Test
    void aReadThatFitsAloneIsShownWithTheOneThatItContradicts() {
        depositOften();
        beginDeposit(1, 4);
        beginDeposit(2, 16);
        read(2 * DEPOSITS + 4);
        read(2 * DEPOSITS + 16);
        builder.ok(now++, 1L, new Result.Unknown());
        builder.ok(now++, 2L, new Result.Unknown());

        Evidence evidence = explain(builder.build(), Bounds.defaults());

        assertThat(evidence.operations()).containsExactly(DEPOSITS + 2, DEPOSITS + 3);
        assertThat(evidence.sentence())
                .endsWith("it would have a place without process 0's read of x=204");
    }

    @Test
    void withoutTimeToExplainTheVerdictStandsAndNamesTheReturn() {
        depositOften();
        read(20);

        Evidence evidence =
                explain(builder.build(), Bounds.defaults().withExplainTime(Duration.ZERO));

        assertThat(evidence.operations()).containsExactly(DEPOSITS);
        assertThat(evidence.sentence())
                .endsWith(
                        "no order explains the operations up to the return of process 0's read of x=20");
    }
}
