package dev.ordeal.workloads.run.recording;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.checker.history.DataLoss;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.checker.reach.StrikeImpact;
import dev.ordeal.checker.reach.StrikeStart;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.InjectionEffects;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.recording.DraftHistory.Part;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Writes the history of a run: operations, faults, phases and leaders.
public final class Recorder {
    /// Stands for the current time where a method takes one of the scheduler.
    public static final long NOW = Long.MIN_VALUE;

    private static final CallResult DONE =
            new CallResult(Completion.done(Completion.NO_VERSION), Responses.NONE);

    /// Follows the acknowledged operations.
    public final Roles roles = new Roles();

    /// Follows the operations that fail.
    public final FailureStreaks failures = new FailureStreaks();

    /// Follows the faults in force.
    public final LeaseProbe leaseProbe = new LeaseProbe();

    private final Set<Integer> hinderingStrikes = new HashSet<>();

    private final Set<Integer> strikesForProbes = new HashSet<>();

    /// The nodes that the system has named as its leader.
    private final Set<String> leaders = new HashSet<>();

    private final HistoryLog history;
    private final Scheduler scheduler;
    private long originNanos;
    private @Nullable ViolationWatch watch;
    private @Nullable DraftHistory draft;
    private @Nullable EventList kept;
    private @Nullable Outline outline;

    /// Null in tests of single parts of the runner. The history then has no events about the start and the impact of strikes either.
    private final @Nullable Goal goal;

    private @Nullable String leader;
    private @Nullable NodeId lastStruckLeader;
    private boolean wasDisturbed;
    private boolean recordsOperations = true;
    private final Set<String> possiblyDeletedKeys = new LinkedHashSet<>();
    private RunPhase phase = RunPhase.START;
    private long lastNanos = Long.MIN_VALUE;

    /// The time of the last [annotation][#annotate]. An answer that is recorded after it must not get an earlier time.
    private long lastAnnotationNanos = Long.MIN_VALUE;

    /// Creates the recorder for a run of this plan.
    public static Recorder of(
            Scenario scenario, HistoryLog history, Scheduler scheduler, long originNanos) {
        return new Recorder(history, scheduler, originNanos, Goals.of(scenario));
    }

    public Recorder(HistoryLog history, Scheduler scheduler, long originNanos) {
        this(history, scheduler, originNanos, null);
    }

    /// @param originNanos the scheduler's time at time 0 of the history
    Recorder(HistoryLog history, Scheduler scheduler, long originNanos, @Nullable Goal goal) {
        this.goal = goal;
        this.history = history;
        this.scheduler = scheduler;
        this.originNanos = originNanos;
    }

    /// Makes this moment time 0 of the history, unless that has an event already. Returns the scheduler's time at time 0.
    public long restartClock() {
        if (lastNanos == Long.MIN_VALUE) {
            originNanos = scheduler.nanos();
        }
        return originNanos;
    }

    /// Passes later events to this watch for violations.
    ///
    /// @param other null: none from now on
    public void watchedBy(@Nullable ViolationWatch other) {
        watch = other;
    }

    /// Sends all events through a draft. Call it before the first one.
    public DraftHistory beginDraft() {
        draft = new DraftHistory(history);
        return draft;
    }

    /// Keeps all events in memory, and returns a source of the history so far. Call it before the first one.
    public Supplier<History> keepEvents() {
        kept = Objects.requireNonNullElseGet(kept, EventList::new);
        return kept::toHistory;
    }

    /// Adds all events to this outline, too. Call it before the first one.
    public void keep(Outline ofRun) {
        outline = ofRun;
    }

    /// Leaves all further operations out of the history. Call it while none is open.
    public void stopRecordingOperations() {
        recordsOperations = false;
    }

    /// Call it while no operation is open.
    public void resumeRecordingOperations() {
        recordsOperations = true;
    }

    public boolean recordsOperations() {
        return recordsOperations;
    }

    private void log(Operation operation, Consumer<HistoryLog> event) {
        if (recordsOperations) {
            boolean isOfCheck = operation.f().startsWith(DeclaredCheck.READ_PREFIX);
            log(event, isOfCheck ? Part.CHECK_READ : Part.WORKLOAD);
        }
    }

    private void write(Consumer<HistoryLog> event, Part part) {
        if (draft == null) {
            event.accept(history);
        } else {
            draft.add(event, part);
        }
    }

    private void log(Consumer<HistoryLog> event, Part part) {
        write(event, part);
        if (watch != null) {
            watch.add(event);
        }
        if (kept != null) {
            kept.add(event);
        }
    }

    private void outline(Consumer<HistoryLog> event) {
        if (outline != null) {
            outline.add(event);
        }
    }

    /// Whether missing strikes are made up for after the planned load, instead of being retried at once.
    public boolean isExtendedForMissingStrikes() {
        return goal != null
                && !goal.faults().isEmpty()
                && goal.faults().stream().noneMatch(fault -> fault.kind().equals(Upgrade.KIND));
    }

    /// Adds an event about what the run has reached. It shifts neither the times of other events nor the moments at which
    /// the history is judged, so a seed gives the same run with and without such events.
    public void annotate(LongFunction<NemesisEvent> annotation) {
        if (goal != null) {
            lastAnnotationNanos = Math.max(lastNanos, scheduler.nanos() - originNanos);
            NemesisEvent event = annotation.apply(lastAnnotationNanos);
            write(it -> it.nemesis(event), Part.OTHER);
            outline(it -> it.nemesis(event));
        }
    }

    /// Whether a fault has begun or a node has failed so far.
    public boolean wasDisturbed() {
        return wasDisturbed;
    }

    private void nemesis(NemesisEvent event) {
        wasDisturbed |= event instanceof NemesisEvent.NodeFailed;
        if (event instanceof NemesisEvent.LeaderSeen seen) {
            leader = seen.leader();
            Optional.ofNullable(leader).ifPresent(leaders::add);
        }
        outline(it -> it.nemesis(event));
        log(
                it -> it.nemesis(event),
                event instanceof NemesisEvent.PhaseEntered ? Part.WORKLOAD : Part.OTHER);
    }

    /// Records an event of the nemesis at the current time.
    ///
    /// @param event makes it from its time
    public void add(LongFunction<NemesisEvent> event) {
        nemesis(event.apply(now()));
    }

    public void enter(RunPhase next) {
        phase = next;
        add(now -> new NemesisEvent.PhaseEntered(now, next));
        if (next == RunPhase.LOAD && goal != null) {
            annotate(goal::toEvent);
        }
    }

    /// Whether a fault is in force that may keep nodes from answering.
    public boolean hasHinderingFault() {
        return !hinderingStrikes.isEmpty();
    }

    public RunPhase phase() {
        return phase;
    }

    /// The time of the next event. Each event gets a later time than the one before, so that the record shows their order.
    public long now() {
        return nextTime(scheduler.nanos());
    }

    private long nextTime(long schedulerNanos) {
        long earliestNanos = Math.max(lastNanos + 1, lastAnnotationNanos);
        lastNanos = Math.max(earliestNanos, schedulerNanos - originNanos);
        return lastNanos;
    }

    /// Records that a client has invoked an operation of the load.
    ///
    /// @param id the session and number under which the nodes know the operation
    public void invoke(long process, Operation operation, String node, Optional<OperationId> id) {
        invoke(process, operation, node, id, /* isOfProbe= */ false);
    }

    /// Records that a client has invoked an operation.
    ///
    /// @param isOfProbe whether the outline must keep it
    public void invoke(
            long process,
            Operation operation,
            String node,
            Optional<OperationId> id,
            boolean isOfProbe) {
        long now = now();
        Object argument = operation.argument();
        Result value = argument == null ? new Result.Unknown() : new Result.Value(argument);
        String session = id.map(OperationId::session).orElse(null);
        long sequence = id.map(OperationId::sequence).orElse(0L);
        String f = operation.f();
        log(
                operation,
                it -> it.invoke(now, process, f, operation.key(), value, node, session, sequence));
        if (outline != null && recordsOperations) {
            outline.addInvocation(
                    now,
                    process,
                    node,
                    f,
                    isOfProbe,
                    it -> it.invoke(now, process, f, operation.key(), value, node, null, 0));
        }
    }

    /// Records the result of an operation.
    ///
    /// @param answeredNanos the scheduler's time at which the client had the result, or [#NOW]. The event is never earlier than the one
    /// before it.
    public void complete(long process, Operation operation, CallResult result, long answeredNanos) {
        long now = answeredNanos == NOW ? now() : nextTime(answeredNanos);
        log(operation, completion(now, process, operation.f(), operation.key(), result));
        failures.note(operation.f(), result.completion(), now, hasHinderingFault());
        if (operation.f().equals(Operation.DELETE)
                && result.completion() instanceof Completion.Unknown
                && recordsOperations) {
            Optional.ofNullable(operation.key()).ifPresent(possiblyDeletedKeys::add);
        }
        if (outline != null && recordsOperations) {
            boolean isOk = result.completion() instanceof Completion.Ok;
            outline.addCompletion(
                    process,
                    completion(now, process, operation.f(), operation.key(), isOk ? DONE : result));
        }
    }

    /// Lists the keys on which the history has a delete of unknown outcome.
    public List<String> listPossiblyDeletedKeys() {
        return List.copyOf(possiblyDeletedKeys);
    }

    private static Consumer<HistoryLog> completion(
            long now, long process, String f, @Nullable String key, CallResult result) {
        return it -> {
            it.responded(now, process, result.responses());
            switch (result.completion()) {
                case Completion.Ok(var seen, long version) ->
                        it.ok(now, process, f, key, seen, version);
                // A mismatch is an observation, which the model of a bank has no place for.
                case Completion.Refused refused when f.equals(Operation.TRANSFER) ->
                        it.fail(
                                now,
                                process,
                                f,
                                key,
                                dev.ordeal.checker.history.Operation.NOT_ENOUGH_MONEY);
                case Completion.Refused(long version) -> it.mismatch(now, process, f, key, version);
                case Completion.Failed(var why) -> it.fail(now, process, f, key, why);
                case Completion.Unknown(var why) -> it.info(now, process, f, key, why);
            }
        };
    }

    /// The requests of an open operation.
    public void recordFlow(Map<String, @Nullable Object> requests) {
        if (recordsOperations) {
            add(now -> OwnEvent.FLOW.at(now, requests));
        }
    }

    public NemesisEvent.ViolationSeen recordViolation(ViolationWatch.Seen seen) {
        var event = new NemesisEvent.ViolationSeen(now(), seen.operation(), seen.sentence());
        nemesis(event);
        return event;
    }

    public void recordBreach(Breach breach) {
        List<String> nodes = names(breach.nodes());
        nemesis(new NemesisEvent.RuleBroken(now(), breach.rule(), breach.sentence(), nodes));
    }

    public void recordPlannedMessage(Delivery delivery, String what) {
        List<String> ends = names(List.of(delivery.link().from(), delivery.link().to()));
        nemesis(new NemesisEvent.MessagePlanned(now(), what, delivery.toString(), ends));
    }

    /// Records that a strike has begun.
    ///
    /// @param currentLeader if the strike has just asked for it; otherwise the last one that was seen counts
    public void recordStrikeBegan(Strike strike, Course course, @Nullable NodeId currentLeader) {
        wasDisturbed = true;
        NodeId named = currentLeader == null && leader != null ? new NodeId(leader) : currentLeader;
        lastStruckLeader = named;
        boolean hitsLeader =
                (currentLeader != null && strike.fault().aimsAtTheLeader())
                        || (named != null
                                && course.steps().stream()
                                        .anyMatch(step -> step.injection().centresOn(named)));
        annotate(
                new StrikeStart(strike.id(), named == null ? null : named.name(), hitsLeader)
                        ::toEvent);
    }

    /// Whether the system has promised to serve while a node is away, as far as the run has shown yet.
    public boolean isServicePromised() {
        ServicePromise promise = goal == null ? null : goal.service();
        return promise != null
                && promise.canSpareNode()
                && (promise.isDeclared() || leaders.size() > 1);
    }

    /// The node that led when the latest strike began; empty if none is known to have led.
    public Optional<NodeId> lastStruckLeader() {
        return Optional.ofNullable(lastStruckLeader);
    }

    public void recordImpact(Strike strike, StrikeImpact impact) {
        if (!impact.equals(StrikeImpact.NONE)) {
            annotate(now -> impact.toEvent(now, strike.id()));
        }
    }

    public void recordInjected(Strike strike, Injection injection) {
        wasDisturbed = true;
        var cut = directions(injection instanceof Injection.Cut it ? it.links() : Set.of());
        var impaired = directions(injection.impairedLinks());
        List<String> nodes = names(injection.nodes());
        StrikeEffects effects = InjectionEffects.of(strike.fault(), injection);
        nemesis(new FaultInjected(now(), identify(strike), effects, nodes, cut, impaired));
        if (injection instanceof Injection.Steps
                && strike.fault().needs().contains(Control.REPLACE_DISK)) {
            add(now -> DataLoss.toEvent(now, strike.id()));
        }
        if (!(injection instanceof Injection.ClockSkew)) {
            hinderingStrikes.add(strike.id());
        }
        leaseProbe.noteStruck(strike, injection, scheduler.nanos());
    }

    private static List<NemesisEvent.Direction> directions(Collection<Link> links) {
        return links.stream().map(it -> new Direction(it.from().name(), it.to().name())).toList();
    }

    public void recordProbe(Strike strike, ProbeResult probe) {
        boolean effective = probe.asExpected();
        nemesis(new NemesisEvent.FaultProbed(now(), identify(strike), effective, probe.evidence()));
    }

    /// Records that the fault of a strike has been lifted.
    ///
    /// @param back the affected nodes that work again
    public void recordLifted(Strike strike, Collection<NodeId> back) {
        nemesis(new NemesisEvent.FaultLifted(now(), identify(strike), names(back)));
        hinderingStrikes.remove(strike.id());
        leaseProbe.noteLifted(strike);
    }

    private static List<String> names(Collection<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }

    public void recordProbeAfterLift(Strike strike, ProbeResult probe) {
        boolean over = probe.asExpected();
        nemesis(new NemesisEvent.LiftProbed(now(), identify(strike), over, probe.evidence()));
    }

    public void recordSkipped(Strike strike, String why) {
        nemesis(new NemesisEvent.FaultSkipped(now(), identify(strike), why));
    }

    /// Marks the events of a strike that is not in the plan, because a probe needs it.
    public void markAsForProbe(Strike strike) {
        strikesForProbes.add(strike.id());
    }

    public int countStrikesForProbes() {
        return strikesForProbes.size();
    }

    private NemesisEvent.FaultRef identify(Strike strike) {
        return strikesForProbes.contains(strike.id()) ? fault(strike).forProbe() : fault(strike);
    }

    public static NemesisEvent.FaultRef fault(Strike strike) {
        Fault fault = strike.fault();
        String trigger = strike.trigger() == null ? "" : strike.trigger().text();
        return new NemesisEvent.FaultRef(
                strike.id(),
                fault.kind(),
                trigger.isEmpty() ? fault.text() : fault.text() + " " + trigger,
                fault.variant(),
                trigger);
    }
}
