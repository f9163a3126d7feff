package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.Collections;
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
        target.requireSingleNode("a swizzle hits");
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
        int beginning = List.of(0, 0, 0, 0, 0, 0, 2, 40).get(random.nextInt(8));
        // Often it is only deaf at first, so that the answers to what it says pile up.
        int deafness = beginning == 0 && random.nextInt(3) > 0 ? random.nextInt(10, 30) : 0;
        int ending = List.of(12, 20, 20, 25, 30, 55).get(random.nextInt(6));
        boolean cutsAll = random.nextInt(5) > 0;
        List<Link> links = new ArrayList<>(choice.around(centre));
        links.removeIf(link -> !cutsAll && random.nextInt(3) == 0);
        if (links.isEmpty()) {
            return Optional.empty();
        }
        Collections.shuffle(links, random);
        if (random.nextInt(4) > 0) {
            // As long as nobody hears it, nobody corrects what it makes of the past.
            links.sort(Comparator.comparing(link -> centre.contains(link.from())));
        }
        List<Injection> lifted = new ArrayList<>();
        links.forEach(link -> lifted.add(new Injection.Cut(List.of(link))));
        if (random.nextInt(5) > 0) {
            // Mostly first, because a paused node does not notice the order of the others.
            lifted.add(
                    random.nextInt(6) > 0 ? 0 : random.nextInt(links.size() + 1),
                    new Injection.Paused(centre));
        }
        List<Course.Step> steps = new ArrayList<>();
        for (int i = 0; i < lifted.size(); i++) {
            int end = 100 - ending + ending * (i + 1) / lifted.size();
            boolean isInbound =
                    lifted.get(i) instanceof Injection.Cut cut
                            && centre.contains(cut.links().first().to());
            int from = (isInbound ? 0 : deafness) + random.nextInt(beginning + 1);
            steps.add(new Course.Step(from, end, lifted.get(i)));
        }
        steps.sort(Comparator.comparingInt(Course.Step::from));
        return Optional.of(new Course(steps));
    }
}
