package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Cuts single directions around one node, perhaps pauses it, and lifts these one by one in another order, like the swizzle-clogging of
/// FoundationDB. A cut link holds its messages, so the node hears the past of each neighbour at a time of its own.
public record Swizzle(Target target) implements OwnFault {
    public Swizzle {
        target.requireOneOrLeader("a swizzle hits");
    }

    @Override
    public Traits traits() {
        Set<Control> needs = EnumSet.of(Control.PAUSE);
        needs.addAll(target.needs(Control.CUT));
        return new Traits("swizzle", target, new Lasting(500, 2_500), needs).drawn(false);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        List<NodeId> centre = target.victims(choice);
        RandomGenerator random = choice.random();
        // All begin in the first part of the strike, and end in the last part. In percent:
        int beginning = List.of(0, 0, 0, 2, 40).get(random.nextInt(5));
        int ending = List.of(10, 20, 20, 30, 55).get(random.nextInt(5));
        boolean cutsAll = random.nextInt(3) > 0;
        List<Course.Step> steps = new ArrayList<>();
        for (Link link : choice.around(centre)) {
            if (cutsAll || random.nextInt(3) > 0) {
                steps.add(
                        new Course.Step(
                                random.nextInt(beginning + 1),
                                100 - random.nextInt(ending),
                                new Injection.Cut(List.of(link))));
            }
        }
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        if (random.nextInt(5) > 0) {
            // Mostly first, because a paused node does not notice the order of the others.
            int end = 100 - (random.nextInt(6) > 0 ? ending : random.nextInt(ending));
            steps.add(
                    new Course.Step(
                            random.nextInt(beginning + 1), end, new Injection.Paused(centre)));
        }
        steps.sort(Comparator.comparingInt(Course.Step::from));
        return Optional.of(new Course(steps));
    }
}
