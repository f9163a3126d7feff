package dev.ordeal.nemesis.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class StepTurnsTest {

    private static final TreeSet<NodeId> N1 = new TreeSet<>(NodeId.first(1));
    private static final Injection KILL = new Injection.Killed(N1);
    private static final Injection PAUSE = new Injection.Paused(N1);
    private static final Injection FAILOVER = new Injection.Steps("failover", N1, N1);
    private static final Injection REJOIN = new Injection.Steps("rejoin", N1, N1);

    private final StepTurns turns = new StepTurns();

    private CompletableFuture<Void> strike(Injection injection) {
        return turns.strike(injection, () -> CompletableFuture.completedFuture(null));
    }

    private void heal(Injection injection) {
        assertThat(turns.heal(injection, () -> CompletableFuture.completedFuture(null))).isDone();
    }

    @Test
    void faultsWithoutStepsOverlap() {
        assertThat(List.of(strike(KILL), strike(PAUSE))).allMatch(CompletableFuture::isDone);
    }

    @Test
    void stepsWaitUntilAKilledNodeServesAgainAndLaterStrikesWaitForThem() {
        assertThat(strike(KILL)).isDone();
        CompletableFuture<Void> steps = turns.awaitTurnToInject(FAILOVER);
        CompletableFuture<Void> pause = strike(PAUSE);
        CompletableFuture<Void> restart = new CompletableFuture<>();

        assertThat(turns.heal(KILL, () -> restart)).isNotDone();
        assertThat(steps).isNotDone();
        restart.complete(null);
        assertThat(steps).isDone();
        assertThat(pause).isNotDone();
        turns.endSteps();
        assertThat(pause).isDone();
    }

    @Test
    void aStrikeThatRepeatsAFaultInForceDoesNotWaitForSteps() {
        assertThat(turns.awaitTurnToInject(FAILOVER)).isDone();
        CompletableFuture<Void> first = strike(PAUSE);
        turns.endSteps();
        assertThat(first).isDone();
        CompletableFuture<Void> undo = turns.awaitTurnToUndo();

        assertThat(strike(PAUSE)).isDone();
        assertThat(strike(KILL)).isNotDone();
        assertThat(undo).isNotDone();
        heal(PAUSE);
        assertThat(undo).isDone();
    }

    @Test
    void anUndoComesBeforeTheNextDefinedFault() {
        assertThat(turns.awaitTurnToInject(FAILOVER)).isDone();
        turns.endSteps();
        assertThat(strike(KILL)).isDone();
        CompletableFuture<Void> next = turns.awaitTurnToInject(REJOIN);
        CompletableFuture<Void> undo = turns.awaitTurnToUndo();

        assertThat(undo).isNotDone();
        heal(KILL);
        assertThat(undo).isDone();
        assertThat(next).isNotDone();
        turns.endUndo();
        assertThat(next).isDone();
    }
}
