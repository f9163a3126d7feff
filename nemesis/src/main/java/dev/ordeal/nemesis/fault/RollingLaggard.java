package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Forces the cluster to rely on nodes that are behind. It kills a minority of followers, which miss the writes that follow.
/// One of them returns, and the leader is killed, so that the majority needs that node. The others return
/// in turn, the old leader last. This order of kills and starts showed lost writes of ZooKeeper 3.9.3 (ZOOKEEPER-4925).
public record RollingLaggard(Moment moment) implements OwnFault {
    /// The time at which the leader is killed.
    public enum Moment {
        /// As soon as the first laggard is back: the majority then needs a node that is behind.
        BEHIND("leader", 45, 5_000, 12_000),
        /// After the laggard had time to catch up, even if its program takes seconds to start. It may then become leader.
        CAUGHT_UP("caught-up", 15, 18_000, 24_000),
        /// After the laggard has caught up and the other followers have fallen behind, so that it must [take over][Takeover].
        TAKES_OVER("takes-over", 30, 18_000, 24_000);

        private final String variant;

        /// In percent of the strike's duration.
        private final int firstBack;

        private final long minMillis;
        private final long maxMillis;

        Moment(String variant, int firstBack, long minMillis, long maxMillis) {
            this.variant = variant;
            this.firstBack = firstBack;
            this.minMillis = minMillis;
            this.maxMillis = maxMillis;
        }
    }

    /// In percent of the strike's duration.
    private static final int LEADER_KILLED = 50;

    @Override
    public Traits traits() {
        Set<Control> needs = Set.of(Control.KILL, Control.LEADER);
        Lasting lasting = new Lasting(moment.minMillis, moment.maxMillis);
        return new Traits("rolling-laggard", moment, lasting, needs).drawn(false);
    }

    @Override
    public String variant() {
        return moment.variant;
    }

    @Override
    public boolean mustBeNamed() {
        return moment == Moment.TAKES_OVER;
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        int laggards = choice.minority();
        if (choice.leader().isEmpty() || laggards == 0) {
            return Optional.empty();
        }
        NodeId leader = choice.leader().get();
        List<NodeId> followers = choice.shuffled();
        followers.remove(leader);
        if (moment == Moment.TAKES_OVER) {
            followers.add(leader);
            return Optional.of(
                    new Course(
                            new Takeover(moment.firstBack, 55, 75, 100)
                                    .absences(followers).stream()
                                            .map(RollingLaggard::killFor)
                                            .toList()));
        }
        if (moment == Moment.CAUGHT_UP) {
            // Of nodes with equal logs, systems elect the one with the highest number, so that one
            // must have been away.
            NodeId highest = Collections.max(followers);
            followers.remove(highest);
            followers.addFirst(highest);
        }
        List<Course.Step> steps = new ArrayList<>();
        for (int i = 0; i < laggards; i++) {
            int back = moment.firstBack + i * (95 - moment.firstBack) / laggards;
            steps.add(new Course.Step(0, back, new Injection.Killed(List.of(followers.get(i)))));
        }
        steps.add(new Course.Step(LEADER_KILLED, 100, new Injection.Killed(List.of(leader))));
        return Optional.of(new Course(steps));
    }

    private static Course.Step killFor(Takeover.Absence absence) {
        return new Course.Step(
                (int) absence.from(),
                (int) absence.to(),
                new Injection.Killed(List.of(absence.node())));
    }
}
