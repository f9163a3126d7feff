package dev.ordeal.cli.night;

import dev.ordeal.checker.Severity;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Trail.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which ids of a night are one bug, because one bug often breaks several rules.
///
/// Ids are related in the night that first sees them, if their runs have a symptom in common, and stay so. A later id never joins an
/// earlier bug, so that a known bug hides no new one.
///
/// @param statuses by the id. It has either all ids of an earlier bug, or none
/// @param earlier the bugs of earlier nights
record BugGroups(Map<String, IdStatus> statuses, List<Bug> earlier) {
    private static final Comparator<IdStatus> WORST_FIRST =
            Comparator.comparing(IdStatus::state)
                    .thenComparing(one -> one.bug.signature().severity())
                    .thenComparing(IdStatus::runs, Comparator.reverseOrder());

    /// What a night has learned about one id.
    ///
    /// @param state the state that its bug would have with this id alone
    /// @param runs the number of tonight's runs that showed it
    record IdStatus(Sightings bug, State state, long runs, boolean failsJob) {
        String id() {
            return bug.signature().id();
        }

        boolean hasSymptom(Signature symptom) {
            return symptomOf(bug.signature()).equals(symptom);
        }
    }

    /// The ids of one bug.
    ///
    /// @param symptoms all that went wrong in their runs, except for what other bugs explain
    /// @param earlier the bug as the last night has judged it; null if there was none
    record Group(List<IdStatus> members, List<Symptom> symptoms, @Nullable Bug earlier) {}

    /// A signature without its class of fault.
    static Signature symptomOf(Signature signature) {
        return new Signature(
                signature.system(),
                signature.check(),
                signature.kind(),
                signature.rule(),
                List.of());
    }

    /// Returns the groups of the earlier bugs, and then the new ones.
    List<Group> group() {
        List<IdStatus> ungrouped = new ArrayList<>(statuses.values());
        ungrouped.sort(WORST_FIRST);
        List<Group> groups = new ArrayList<>();
        for (Bug bug : earlier) {
            List<IdStatus> members =
                    bug.ids().stream().flatMap(id -> Stream.ofNullable(statuses.get(id))).toList();
            if (!members.isEmpty()) {
                ungrouped.removeAll(members);
                groups.add(new Group(members, listSymptoms(members), bug));
            }
        }
        while (!ungrouped.isEmpty()) {
            List<IdStatus> members = new ArrayList<>(List.of(ungrouped.removeFirst()));
            for (int i = 0; i < members.size(); i++) {
                IdStatus member = members.get(i);
                for (IdStatus other : List.copyOf(ungrouped)) {
                    if (areRelated(member, other)
                            && members.stream().noneMatch(one -> areDifferentDamage(one, other))) {
                        ungrouped.remove(other);
                        members.add(other);
                    }
                }
            }
            members.sort(WORST_FIRST);
            groups.add(new Group(members, listSymptoms(members), null));
        }
        return groups;
    }

    /// Two ids for the same symptom differ in the faults that they need, so that symptom alone does not relate them.
    private boolean areRelated(IdStatus one, IdStatus other) {
        if (!areAlike(one, other)) {
            return false;
        }
        List<IdStatus> alike =
                statuses.values().stream().filter(third -> areAlike(one, third)).toList();
        List<Signature> ofOther = symptomsOf(other, alike).map(Symptom::signature).toList();
        return symptomsOf(one, alike)
                .map(Symptom::signature)
                .filter(symptom -> !one.hasSymptom(symptom) || !other.hasSymptom(symptom))
                .anyMatch(ofOther::contains);
    }

    /// Whether two ids name different classes of damage, each of which is a bug of its own. A broken rule is no damage by itself, so
    /// it may join one of them.
    private static boolean areDifferentDamage(IdStatus one, IdStatus other) {
        return Stream.of(one, other)
                        .map(id -> id.bug.signature().severity())
                        .filter(severity -> severity != Severity.INTERNAL_RULE)
                        .distinct()
                        .count()
                > 1;
    }

    private static boolean areAlike(IdStatus one, IdStatus other) {
        return one.state == other.state && one.failsJob == other.failsJob;
    }

    private List<Symptom> listSymptoms(List<IdStatus> members) {
        return members.stream().flatMap(member -> symptomsOf(member, members)).toList();
    }

    /// Returns the symptoms in the runs of an id, without those of tonight's ids outside its group. A frequent known bug would otherwise
    /// join all new ones, and give them its title.
    private Stream<Symptom> symptomsOf(IdStatus one, List<IdStatus> group) {
        return one.bug.trail().symptoms().stream()
                .filter(symptom ->
                        statuses.values().stream()
                                .noneMatch(other ->
                                        other.runs > 0
                                                && other.hasSymptom(symptom.signature())
                                                && !group.contains(other)));
    }
}
