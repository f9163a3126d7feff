package dev.ordeal.virtual;

import dev.ordeal.virtual.world.Timers;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The earlier name of [dev.ordeal.virtual.agent.Simulation] and its [world][dev.ordeal.virtual.world.World].
public final class Simulation {
    private static volatile @Nullable Simulation running;

    private final dev.ordeal.virtual.agent.Simulation current;
    private final IdentityHashMap<Object, VirtualNode> nodes = new IdentityHashMap<>();
    public final Network net;
    public int preemption;

    public Simulation(long seed) {
        this(new dev.ordeal.virtual.agent.Simulation(seed));
    }

    private Simulation(dev.ordeal.virtual.agent.Simulation current) {
        this.current = current;
        net = new Network(current.world.net);
        preemption = current.preemption;
    }

    public static @Nullable Simulation here() {
        var inside = dev.ordeal.virtual.agent.Simulation.here();
        if (inside == null) {
            return null;
        }
        return running == null ? new Simulation(inside) : running;
    }

    public Simulation recordSteps(Path file) {
        current.world.recordSteps(file);
        return this;
    }

    public Simulation console(BiConsumer<VirtualNode, String> lines) {
        current.console((node, line) -> lines.accept(named(node), line));
        return this;
    }

    private VirtualNode named(dev.ordeal.virtual.agent.VirtualNode node) {
        return nodes.computeIfAbsent(node, each -> new VirtualNode(node));
    }

    public VirtualNode node(String name) {
        return named(current.node(name));
    }

    public VirtualNode restart(VirtualNode crashed) {
        return named(current.restart(crashed.current));
    }

    public VirtualNode world() {
        return named(current.tester());
    }

    public void pause(VirtualNode node, boolean on) {
        current.world.pause(node.current, on);
    }

    public void crash(VirtualNode node) {
        current.world.crash(node.current);
    }

    public long nanos() {
        return current.world.nanos();
    }

    public void after(long nanos, Runnable task) {
        Timers.Timer unused = current.world.after(current.tester(), nanos, task);
    }

    public void run(long untilNanos) throws InterruptedException {
        current.preemption = preemption;
        running = this;
        try {
            current.run(untilNanos);
        } catch (dev.ordeal.virtual.agent.Uncontrolled e) {
            throw new Uncontrolled(e);
        } finally {
            running = null;
        }
    }

    public <T> @Nullable T outside(Callable<T> work) throws Exception {
        return current.outside(work);
    }

    public void stop() {
        current.world.scheduler.stop();
    }

    public boolean isStopped() {
        return current.world.scheduler.isStopped();
    }

    public List<String> waiting() {
        return current.world.scheduler.waiting();
    }

    public long trace() {
        return current.world.trace();
    }

    public void log(String what) {
        current.world.log(what);
    }
}
