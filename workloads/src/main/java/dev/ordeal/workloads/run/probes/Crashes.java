package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Disruption.Kind;
import dev.ordeal.checker.reach.ProbeEvents;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.Power;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.workloads.plan.HardestCasePlan;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Probes the strikes that crash all nodes. It makes each kind of change just before the crash, and reads the keys back afterwards.
///
/// If all nodes return together, one that has stored a write hides that the others had not. So after a held crash, some nodes return
/// only when the others have served without them:
///
/// | tests the copies of | down during the changes | return late |
/// |---|---|---|
/// | the followers | none | the old leader |
/// | the leader | a minority of followers | the other followers |
final class Crashes {
    private final HardestCasePlan plan;
    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final ProbeStrikes strikes;
    private final Isolations isolations;
    private final long seed;
    private final Map<Kind, Integer> heldByKind = new EnumMap<>(Kind.class);

    /// The kinds of crash after which the followers have served without the old leader.
    private final Set<Kind> survivedByFollowers = EnumSet.noneOf(Kind.class);

    /// Whether a system that has promised nothing else did not serve until its old leader was back.
    private boolean needsOldLeader;

    Crashes(
            HardestCasePlan plan,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            ProbeStrikes strikes,
            Isolations isolations,
            long seed) {
        this.plan = plan;
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.strikes = strikes;
        this.isolations = isolations;
        this.seed = seed;
    }

    StrikeProbe newProbe(ProbeTurns.Turn turn, Kind kind) {
        int number = heldByKind.merge(kind, turn.isHeld ? 1 : 0, Integer::sum);
        boolean testsLeadersCopy =
                number > plan.countCrashesWithoutLeader()
                        && survivedByFollowers.contains(kind)
                        && plan.testsLeadersCopy(kind)
                        && cluster.lost().isEmpty();
        return new Crash(turn, kind, seed + number, testsLeadersCopy);
    }

    private boolean mayServeWithoutLeader() {
        return plan.mayReplaceLeader()
                && !needsOldLeader
                && !isolations.choice.hasFixedLeader()
                && plan.findQuorum(cluster.lost().size()).remainsWithout(1);
    }

    /// The probe at one strike.
    private final class Crash implements StrikeProbe {
        private final ProbeTurns.Turn turn;
        private final Kind kind;

        /// Selects the kind of change that comes last. A later change may flush an earlier one, so each crash needs another.
        private final long rotation;

        private final boolean testsLeadersCopy;
        private final List<Operation> sent = new ArrayList<>();

        /// Null if all nodes return together.
        private @Nullable NodeId leader;

        private List<NodeId> lateNodes = List.of();

        /// The strikes that keep nodes down before and after the crash; null if there is none.
        private @Nullable Running early;

        private @Nullable Running late;

        Crash(ProbeTurns.Turn turn, Kind kind, long rotation, boolean testsLeadersCopy) {
            this.turn = turn;
            this.kind = kind;
            this.rotation = rotation;
            this.testsLeadersCopy = testsLeadersCopy;
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return turn.takeRounds()
                    .thenCompose(taken ->
                            turn.rounds().map(this::prepare).orElseGet(() -> completedFuture(null)))
                    // An unsynced change that survives by chance would hide the mistake.
                    .thenRun(() -> cluster.loseAllUnsyncedData(turn.isHeld));
        }

        private CompletableFuture<Void> prepare(PreparedRounds rounds) {
            List<ChangeCase> cases = rounds.first().changeCases();
            if (cases.isEmpty()) {
                return completedFuture(null);
            }
            return recovery.delayStrikesUntil(
                    chooseLateNodes().thenCompose(chosen -> sendChanges(cases)), load);
        }

        private CompletableFuture<Void> chooseLateNodes() {
            if (!turn.awaitsFailover || !mayServeWithoutLeader()) {
                return completedFuture(null);
            }
            return calls.findLeader()
                    .thenCompose(found ->
                            found.map(this::chooseLateNodes)
                                    .orElseGet(() -> completedFuture(null)));
        }

        private CompletableFuture<Void> chooseLateNodes(NodeId current) {
            leader = current;
            if (!testsLeadersCopy) {
                lateNodes = List.of(current);
                return completedFuture(null);
            }
            List<NodeId> followers = new ArrayList<>(cluster.roles().selectVoters(cluster.nodes()));
            followers.remove(current);
            int half = followers.size() / 2;
            lateNodes = followers.subList(half, followers.size());
            early = takeDown(Target.MINORITY, followers.subList(0, half));
            return early.inForce();
        }

        private Running takeDown(Target target, List<NodeId> nodes) {
            Fault fault = kind == Kind.POWER_ALL ? new Power(target) : new Kill(target);
            return strikes.beginCrash(fault, nodes);
        }

        private CompletableFuture<Void> sendChanges(List<ChangeCase> cases) {
            List<ChangeCase> ordered = new ArrayList<>(cases);
            Collections.rotate(ordered, Math.floorMod(rotation, ordered.size()));
            calls.keys.borrowed.pauseLoad(turn.isHeld);
            return calls.tryNodes(
                            turn.isHeld
                                    ? calls.limitAttempts(load)
                                    : ProbeCalls.limitAttempts(1, load),
                            node -> {
                                sent.clear();
                                ordered.forEach(each -> sent.add(each.change().get()));
                                return calls.sendInTurn(node, List.copyOf(sent));
                            })
                    .thenAccept(this::recordChanges);
        }

        private void recordChanges(boolean areAnswered) {
            turn.recordIfFinished(areAnswered);
            NodeId known = leader;
            if (known != null) {
                recorder.annotate(now -> ProbeEvents.leadsBeforeCrash(now, known.name()));
            }
        }

        @Override
        public void beginDuringStrike() {
            calls.keys.borrowed.pauseLoad(false);
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            if (lateNodes.isEmpty() || load.isOver()) {
                return completedFuture(null);
            }
            late = takeDown(testsLeadersCopy ? Target.MINORITY : Target.LEADER, lateNodes);
            return late.inForce().thenCompose(struck -> lift(early));
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            cluster.loseAllUnsyncedData(false);
            if (late == null) {
                return lift(early).thenCompose(lifted -> turn.finish(sent));
            }
            LongPredicate isOver = calls.polling.patience(isolations.computePatienceNanos());
            CompletableFuture<Boolean> read = calls.readBack(sent, isOver.or(now -> load.isOver()));
            CompletableFuture<Void> returned =
                    read.thenCompose(isRead -> awaitWrite(isOver))
                            .thenCompose(served -> lift(late));
            return recovery.delayStrikesUntil(returned, load)
                    .thenCompose(done -> turn.finish(read.join() ? List.of() : sent));
        }

        /// Waits until the nodes that are back have acknowledged a change. From then on, the late ones cannot bring a lost write back.
        private CompletableFuture<Void> awaitWrite(LongPredicate isOver) {
            PreparedRounds rounds = turn.rounds().orElseThrow();
            List<NodeId> back = new ArrayList<>(calls.nodes());
            back.removeAll(lateNodes);
            return new MajorityWait(calls, rounds, load)
                    .send(back, rounds.late().staleCases(), isOver, new ArrayList<>())
                    .thenAccept(isServed -> {
                        if (isServed) {
                            survivedByFollowers.add(kind);
                        } else {
                            needsOldLeader = !plan.findQuorum(0).isPromised();
                        }
                    });
        }

        private static CompletableFuture<Void> lift(@Nullable Running strike) {
            return strike == null ? completedFuture(null) : strike.lift();
        }
    }
}
