package dev.ordeal.search.guided;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.strategy.EventCatalog;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the tries of a search have reached, and what none has.
///
/// @param electionNanos how long a failover took; 0 if none was seen
/// @param events the number of kinds of events, by their first word
/// @param faults for each kind that may strike, whether it took effect
/// @param expected what the system's description or programs expect sometimes, and whether it happened
/// @param milestones the same for what nobody insists on
public record Reach(
        List<Integer> nodeCounts,
        long electionNanos,
        SortedMap<String, Integer> events,
        SortedMap<String, Boolean> faults,
        SortedMap<String, Boolean> expected,
        SortedMap<String, Boolean> milestones) {
    /// Begins the milestone of a mistake.
    static final String OPPORTUNITY = "an opportunity to show that ";

    private static final String STRIKE = "a strike of ";
    private static final String THAT_COUNTS = " that the system felt and the clients observed";

    /// Words a key of `expected` or `milestones` for a reader. The keys are stored, and so cannot change.
    public static String describeGoal(String key) {
        if (key.startsWith(OPPORTUNITY)) {
            return "a situation that would reveal whether " + key.substring(OPPORTUNITY.length());
        }
        return key.startsWith(STRIKE) && key.endsWith(THAT_COUNTS)
                ? "the fault %s, in effect while clients were active"
                        .formatted(
                                key.substring(STRIKE.length(), key.length() - THAT_COUNTS.length()))
                : key;
    }

    static Reach of(Space space, GuidedPlans search) {
        Set<Feature> seen = search.behaviours();
        Set<String> kinds =
                Stream.of(Feature.Kind.EVENT, Feature.Kind.START_EVENT)
                        .flatMap(kind -> subjects(seen, kind))
                        .collect(Collectors.toSet());
        SortedMap<String, Integer> events = new TreeMap<>();
        kinds.forEach(kind -> events.merge(EventCatalog.verb(kind), 1, Integer::sum));
        SortedMap<String, Boolean> faults = new TreeMap<>();
        for (Fault fault :
                space.around() == null
                        ? space.faults(space.base().nodes())
                        : space.around().spec().faults()) {
            Feature effect = Feature.ofFault(fault.kind(), fault.variant());
            faults.merge(
                    effect.subject(),
                    search.hasTakenEffect(effect) || search.hasCounted(fault),
                    Boolean::logicalOr);
        }
        if (space.base().upgradeFrom() != null) {
            faults.put(Upgrade.KIND, search.hasTakenEffect(Feature.ofFault(Upgrade.KIND, "")));
        }
        if (space.preempts()) {
            String kind = CallFault.PREEMPT.kind();
            faults.put(kind, search.hasTakenEffect(Feature.ofFault(kind, "")));
        }
        SortedMap<String, Boolean> expected = new TreeMap<>();
        subjects(seen, Feature.Kind.EXPECTED)
                .forEach(what -> expected.put(what, seen.contains(Feature.Kind.REACHED.of(what))));
        for (RequestedFault entry : space.requested()) {
            expected.put(
                    STRIKE + entry.name() + THAT_COUNTS,
                    space.base().faults().stream()
                            .filter(fault -> entry.includes(fault.kind(), fault.variant()))
                            .anyMatch(search::hasCounted));
        }
        SortedMap<String, Boolean> milestones = new TreeMap<>();
        Explorable.of(space.system())
                .milestones()
                .forEach((what, words) ->
                        milestones.put(
                                what, kinds.stream().anyMatch(kind -> kind.contains(words))));
        if (space.base().needs(Control.LEADER) && space.base().nodes() > 1) {
            milestones.put(Feature.NEW_LEADER.subject(), seen.contains(Feature.NEW_LEADER));
        }
        if (search.tries() > 0) {
            List<Mistake> required = search.planner.listRequiredMistakes();
            search.testedMistakes()
                    .forEach((mistake, isTested) ->
                            (required.contains(mistake) ? expected : milestones)
                                    .put(OPPORTUNITY + mistake.words(), isTested));
        }
        milestones.put("a node called fsync", events.containsKey("fsync"));
        return new Reach(
                search.planner.workingNodeCounts(),
                search.planner.failoverNanos(),
                events,
                faults,
                expected,
                milestones);
    }

    private static Stream<String> subjects(Set<Feature> features, Feature.Kind kind) {
        return features.stream().filter(feature -> feature.kind() == kind).map(Feature::subject);
    }
}
