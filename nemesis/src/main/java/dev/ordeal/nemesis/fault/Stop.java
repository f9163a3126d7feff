package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Stops nodes as a deployment does: a signal, a grace period, then SIGKILL. A node starts again when it has exited and the strike is over.
public record Stop(Scope scope) implements OwnFault {
    public enum Scope {
        ONE,
        LEADER,
        ALL,
        /// Each node in turn, when the previous one serves again.
        ROLLING
    }

    @Override
    public Traits traits() {
        Set<Control> needs = EnumSet.of(Control.KILL, Control.STOP);
        if (scope == Scope.LEADER) {
            needs.add(Control.LEADER);
        }
        return new Traits("stop", scope, Kill.LASTING, needs).drawn(false);
    }

    /// The nodes that are down at the same time.
    public Target target() {
        return switch (scope) {
            case ONE, ROLLING -> Target.ONE;
            case LEADER -> Target.LEADER;
            case ALL -> Target.ALL;
        };
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        if (scope != Scope.ROLLING || choice.nodes().isEmpty()) {
            return Choice.hit(target().victims(choice), Injection.Stopped::new);
        }
        List<NodeId> nodes = choice.shuffled();
        List<Course.Step> steps = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            Injection stopped = new Injection.Stopped(new TreeSet<>(Set.of(nodes.get(i))));
            steps.add(
                    new Course.Step(100 * i / nodes.size(), 100 * (i + 1) / nodes.size(), stopped));
        }
        return Optional.of(new Course(steps));
    }
}
