package dev.ordeal.nemesis.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.simulated.Deployment.NoResponse;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One process of a simulated node, from its start to its end.
final class Incarnation implements Host {
    private static final int IMMORTAL = -1;

    private final Machine machine;
    private final SimulatedCluster cluster;
    private final NodeClock clock;
    final SimulatedNode node;
    List<Arrival> inbox = new ArrayList<>();

    /// The input of the current step; collects new input afterwards.
    private List<Arrival> takenIn = new ArrayList<>();

    /// A short list, whose first element is mostly removed first.
    private final List<OpenCall> calls = new ArrayList<>();

    private final Deque<Runnable> whilePaused = new ArrayDeque<>();
    private boolean busy;
    private int ticksDue;

    // Made once, because it is used all the time.
    private final Runnable settled = whenRunning(this::settle);
    private final Runnable rung = whenRunning(this::ring);

    /// The time of the next tick that was not processed.
    private long tickAt;

    /// The timer for the next tick with an effect, or for an earlier one.
    private @Nullable Cancellable alarm;

    private long alarmAt;
    boolean ended;
    boolean losesPower;

    /// The number of visible effects after which it is killed.
    int deadline = IMMORTAL;

    private final PowerLosses powerLosses;

    Incarnation(Machine machine) throws IOException {
        this.machine = machine;
        this.cluster = machine.cluster;
        this.clock = machine.clock;
        node = cluster.deployment.start(this);
        powerLosses = new PowerLosses(machine);
        machine.disk.onChange(this::changed);
        // The first tick comes at a random time, so that processes that start together do not
        // tick together.
        tickAt = cluster.time.nanos() + machine.random.nextLong(cluster.conditions().tickNanos());
        setAlarm();
    }

    // --- The process's host

    @Override
    public NodeId id() {
        return machine.id;
    }

    @Override
    public SimulatedDisk disk() {
        return machine.disk;
    }

    @Override
    public List<Peer> peers() {
        List<Peer> peers = new ArrayList<>();
        for (Machine.Neighbour other : machine.neighbours()) {
            peers.add(new Connection(this, other.node(), other.there(), other.back()));
        }
        return peers;
    }

    @Override
    public LongSupplier clock() {
        return clock::nanos;
    }

    @Override
    public RandomGenerator random() {
        return new SplittableRandom(machine.random.nextLong());
    }

    @Override
    public boolean storm() {
        return machine.storm;
    }

    @Override
    public void log(String line) {
        cluster.logListeners.forEach(listener -> listener.accept(line));
    }

    @Override
    public void reach(Moment moment) {
        if (machine.process != this) {
            return; // It is starting.
        }
        if (moment == Moment.SNAPSHOT) {
            powerLosses.placed();
        }
        cluster.moments.reached(moment, machine.id);
        if (ended) {
            throw new Killed();
        }
    }

    private void changed() {
        if (machine.process == this && !ended) {
            powerLosses.changed();
        }
    }

    @Override
    public void after(long nanos, Task task) {
        cluster.time.after(nanos, whenRunning(() -> receive(itself -> task.run())));
    }

    @Override
    public void inBackground(Runnable task) {
        Runnable done =
                () -> {
                    task.run();
                    receive(itself -> {});
                };
        cluster.time.after(4 * syncNanos(), whenRunning(done));
    }

    // --- The process's steps

    /// Runs a task if the process is still alive; if it is machine.paused, when it continues.
    private Runnable whenRunning(Runnable task) {
        return () -> {
            if (ended) {
                return;
            }
            if (machine.paused) {
                whilePaused.add(task);
            } else {
                task.run();
            }
        };
    }

    /// Of the ticks during a pause only one remains.
    void goOn() {
        // A node may take all its input before it answers, so the other arrivals get a later step.
        List<Arrival> deferred = new ArrayList<>();
        if (cluster.servesClientsFirstOnResume) {
            inbox.stream().filter(arrival -> !(arrival instanceof Request)).forEach(deferred::add);
            inbox.removeIf(arrival -> !(arrival instanceof Request));
        }
        tickAt = Math.max(tickAt, cluster.time.nanos());
        wake();
        while (!ended && !whilePaused.isEmpty()) {
            whilePaused.remove().run();
        }
        takeIn();
        inbox.addAll(deferred);
        takeIn();
    }

    void receive(Arrival arrival) {
        inbox.add(arrival);
        takeIn();
    }

    /// Takes all input, unless a step is in progress.
    void takeIn() {
        if (ended || busy || machine.paused || inbox.isEmpty()) {
            return;
        }
        takeInTicks();
        if (ended || busy || inbox.isEmpty()) {
            return;
        }
        busy = true;
        List<Arrival> batch = inbox;
        inbox = takenIn;
        takenIn = batch;
        step(this::take);
        batch.clear();
        settleInTime();
    }

    private void take() throws IOException {
        for (Arrival arrival : takenIn) {
            arrival.deliverTo(node);
        }
        node.taken();
    }

    /// Processes the ticks that have come, together if they have no effect. Of the ticks during a step only one remains.
    void takeInTicks() {
        long now = cluster.time.nanos();
        if (tickAt > now) {
            return;
        }
        long every = betweenTicks();
        int come = (int) ((now - tickAt) / every) + 1;
        tickAt += come * every;
        if (clock.stands()) {
            return;
        }
        if (busy) {
            ticksDue = Math.max(ticksDue, 1);
        } else {
            int quiet = Math.min(come, node.quietTicks());
            if (quiet > 0) {
                step(() -> node.tick(quiet));
            }
            ticks(come - quiet);
        }
    }

    private long betweenTicks() {
        return clock.untilNanos(cluster.conditions().tickNanos());
    }

    /// An idle process need not be woken for each tick.
    void setAlarm() {
        long due = tickAt + node.quietTicks() * betweenTicks();
        if (ended || busy || (alarm != null && alarmAt <= due)) {
            return;
        }
        if (alarm != null) {
            alarm.cancel();
        }
        alarmAt = due;
        alarm = cluster.time.after(due - cluster.time.nanos(), rung);
    }

    private void ring() {
        alarm = null;
        wake();
    }

    private void wake() {
        takeInTicks();
        setAlarm();
    }

    void ticks(int many) {
        ticksDue += many;
        if (!busy) {
            goOnTicking();
        }
    }

    private void goOnTicking() {
        if (ticksDue > 0) {
            ticksDue--;
            busy = true;
            step(() -> node.tick(1));
            settleInTime();
        }
    }

    /// Effects that depend on the disk follow after the sync.
    private void settleInTime() {
        if (ended) {
            return;
        }
        if (node.awaitsSync()) {
            cluster.time.after(syncNanos(), settled);
        } else {
            settle();
        }
    }

    private long syncNanos() {
        long mean = cluster.conditions().syncNanos() + machine.slowSyncNanos;
        return Exponential.around(mean, machine.random);
    }

    private void settle() {
        step(node::settle);
        if (ended) {
            return;
        }
        takeInTicks();
        busy = false;
        if (ticksDue > 0) {
            goOnTicking();
        } else {
            setAlarm();
            takeIn();
        }
    }

    void step(Step step) {
        if (ended) {
            return;
        }
        try {
            step.take();
        } catch (Killed killed) {
            end();
        } catch (IOException e) {
            if (ended) {
                return;
            }
            if (!machine.hasBeenFull) {
                throw new UncheckedIOException(machine.id + "'s disk failed", e);
            }
            machine.failsOnFullDisk("an exception", e);
            end();
            var _ = cluster.start(); // again, as its operator would
        } catch (InterruptedException e) {
            throw new IllegalStateException("a simulation has nobody who interrupts", e);
        } catch (RuntimeException e) {
            // Killed while it waited for its own background work, it fails in other ways.
            if (!ended) {
                machine.fails(e);
                end();
            }
        }
    }

    /// Called before every visible effect: the last moment at which the process can end before it.
    void notice() {
        if (ended || deadline == 0) {
            throw new Killed();
        }
        if (deadline > 0) {
            deadline--;
        }
    }

    /// Ends the process without visible effects. Its journal keeps its contents.
    void drop() {
        ended = true;
        machine.process = null;
        try {
            node.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write what " + machine.id + " recorded", e);
        }
    }

    void end() {
        if (ended) {
            return;
        }
        drop();
        if (losesPower) {
            machine.cutDiskPower();
        }
        for (OpenCall call : List.copyOf(calls)) {
            call.accept(machine.none(NoResponse.GONE));
        }
    }

    /// A request that this process has not answered yet. If the process ends first, the connection breaks.
    final class OpenCall implements Consumer<Object> {
        private final Consumer<Object> onResponse;

        OpenCall(Consumer<Object> onResponse) {
            this.onResponse = onResponse;
            calls.add(this);
        }

        @Override
        public void accept(Object response) {
            if (!ended) {
                notice();
            }
            if (calls.remove(this)) {
                onResponse.accept(response);
            }
        }
    }

    interface Arrival {
        void deliverTo(SimulatedNode node) throws IOException;
    }

    /// The request of a client, which another node may have passed on.
    record Request(Object request, OpenCall call) implements Arrival {
        @Override
        public void deliverTo(SimulatedNode node) throws IOException {
            node.request(request, call);
        }
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("killed", null, false, false);
        }
    }

    interface Step {
        void take() throws IOException, InterruptedException;
    }

    /// A link from a process to another node. Whichever process runs there receives the messages.
    private record Connection(Incarnation from, Machine to, Network.Line there, Network.Line back)
            implements Host.Peer {
        @Override
        public NodeId node() {
            return to.id;
        }

        @Override
        public void send(Object message, Consumer<Object> onReply) {
            from.notice();
            Consumer<Object> reply =
                    it -> back.send(it, () -> from.receive(node -> onReply.accept(it)));
            there.send(message, () -> to.receive(node -> node.receive(from.id(), message, reply)));
        }

        @Override
        public void call(Object request, long timeoutNanos, Consumer<Object> onResponse) {
            from.notice();
            Consumer<Object> inStep = response -> from.step(() -> onResponse.accept(response));
            Call call = new Call(to, timeoutNanos, inStep);
            Consumer<Object> respond =
                    response -> back.sendOnce(response, () -> call.answer(response));
            Runnable arrival = () -> to.request(request, false, call.leftNanos(), respond);
            there.sendOnce(request, arrival);
        }
    }
}
