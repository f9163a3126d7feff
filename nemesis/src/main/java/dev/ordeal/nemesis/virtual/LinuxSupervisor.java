package dev.ordeal.nemesis.virtual;

import static java.util.stream.Collectors.toMap;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Supervisor;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.virtual.world.Breakpoint;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.StoppedCall;
import dev.ordeal.virtual.world.Timers;
import dev.ordeal.virtual.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/// Carries out triggers as breakpoints of the simulation that this code runs in.
final class LinuxSupervisor implements Supervisor {
    private final Map<NodeId, StoppedCall> stopped = new HashMap<>();
    private final Map<Injection.AtCall, List<StoppedCall>> faulty = new HashMap<>();
    private final Map<Injection.Preempted, StoppedCall> preempted = new HashMap<>();

    private List<NodeId> allNodes = List.of();

    /// The first timing of a run decides this. Later ones only change its speeds.
    private boolean compilesInForeground;

    boolean compilesInForeground() {
        return compilesInForeground;
    }

    @Override
    public void apply(Timing timing, List<NodeId> nodes) {
        allNodes = nodes;
        compilesInForeground |= timing.compilesInForeground();
        World world = VirtualHost.simulation().world;
        if (timing.cutsReset()) {
            world.net.letCutsReset();
        }
        world.setSyncNanos(timing.syncNanos());
        for (NodeId from : nodes) {
            for (NodeId to : nodes) {
                if (!from.equals(to)) {
                    world.net.setLatency(
                            world.net.host(from.name()),
                            world.net.host(to.name()),
                            timing.latencyNanos());
                }
            }
        }
        for (Timing.Branch branch : timing.branches()) {
            var _ =
                    world.after(
                            branch.atNanos() - world.nanos(), () -> world.reseed(branch.seed()));
        }
    }

    @Override
    public void setIdleSlack(long nanos) {
        VirtualHost.simulation().world.setIdleSlackNanos(nanos);
    }

    @Override
    public void endStart() {
        VirtualHost.simulation().world.events.syscalls.endStart();
    }

    @Override
    public long systemCalls() {
        return VirtualHost.simulation().world.events.syscalls.counts().total();
    }

    @Override
    public long abortedTransactions() {
        return VirtualHost.simulation().world.net.traffic.abortedTransactions();
    }

    @Override
    public void endLoad() {
        VirtualHost.simulation().world.events.syscalls.endLoad();
    }

    @Override
    public Cancellable arm(Trigger trigger, long fromNanos, Consumer<NodeId> onStop) {
        World world = VirtualHost.simulation().world;
        Node tool = Objects.requireNonNull(world.scheduler.acting());
        List<String> only =
                trigger.node() == null
                        ? null
                        : Service.nodesNamed(trigger.node().name(), allNodes).stream()
                                .map(NodeId::name)
                                .toList();
        Breakpoint breakpoint =
                new Breakpoint(
                        trigger.event(),
                        event ->
                                event.nanos() >= fromNanos
                                        && (only == null || only.contains(event.machine())),
                        trigger.nth(),
                        trigger.diskCalls(),
                        trigger.after(),
                        call ->
                                world.after(
                                        tool,
                                        0,
                                        () -> {
                                            NodeId node = new NodeId(call.machine());
                                            stopped.put(node, call);
                                            onStop.accept(node);
                                        }));
        if (!Event.isPlace(trigger.event())) {
            world.events.arm(breakpoint);
            return () -> world.events.disarm(breakpoint);
        }
        // Each arrival at an armed place is slow, so a place is armed only when it counts.
        Timers.Timer due =
                world.after(fromNanos - world.nanos(), () -> world.events.arm(breakpoint));
        return () -> {
            due.cancel();
            world.events.disarm(breakpoint);
        };
    }

    @Override
    public void watchWrites() {
        VirtualHost.simulation().world.events.keepWrites();
    }

    @Override
    public List<Link> writesBetween(long fromNanos, long toNanos) {
        Map<String, NodeId> nodes = allNodes.stream().collect(toMap(NodeId::name, node -> node));
        List<Link> links = new ArrayList<>();
        for (Event call : VirtualHost.simulation().world.events.latestWrites()) {
            NodeId from = nodes.get(call.machine());
            NodeId to = nodes.get(call.peer());
            boolean isInTime = call.nanos() >= fromNanos && call.nanos() <= toNanos;
            if (isInTime && from != null && to != null && !from.equals(to)) {
                links.add(new Link(from, to));
            }
        }
        return links;
    }

    @Override
    public void release(NodeId node) {
        StoppedCall call = stopped.remove(node);
        if (call != null) {
            call.release();
        }
    }

    @Override
    public void strike(Injection.AtCall injection) {
        StoppedCall call = stopped.get(injection.node());
        if (call != null) {
            faulty.computeIfAbsent(injection, first -> new ArrayList<>()).add(call);
            set(injection.fault(), call, true);
        }
    }

    @Override
    public boolean isInForce(Injection.AtCall injection) {
        return faulty.containsKey(injection);
    }

    @Override
    public void heal(Injection.AtCall injection) {
        faulty.getOrDefault(injection, List.of())
                .forEach(call -> set(injection.fault(), call, false));
        faulty.remove(injection);
    }

    @Override
    public void strike(Injection.Preempted injection) {
        StoppedCall call = stopped.get(injection.node());
        if (call != null && call.isAtPlace() && preempted.putIfAbsent(injection, call) == null) {
            call.preempt(true);
        }
    }

    @Override
    public ProbeResult probe(Injection.Preempted injection, boolean expectEffect) {
        StoppedCall call = preempted.get(injection);
        return call == null
                ? new ProbeResult(!expectEffect, expectEffect ? "no thread was at a place" : "")
                : new ProbeResult(expectEffect, call.describePlace());
    }

    @Override
    public void heal(Injection.Preempted injection) {
        StoppedCall call = preempted.remove(injection);
        if (call != null) {
            call.preempt(false);
        }
    }

    private static void set(CallFault fault, StoppedCall call, boolean on) {
        switch (fault) {
            case STARVE -> call.starve(on);
            case HOLD -> call.holdMessage(on);
            case FAIL -> call.fail();
            case PREEMPT -> call.preempt(on);
        }
    }
}
