package dev.ordeal.cli.night;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Trail.Symptom;
import dev.ordeal.results.record.Secrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Groups the violations of a night whose runs have a symptom in common, because one bug often breaks several rules. A group has only
/// violations of one state that all fail the job or all do not, so that a known one hides no other.
record BugGroups(List<News> news, Suite suite) {
    private static final Comparator<News> WORST_FIRST =
            Comparator.comparing(News::state)
                    .thenComparing(one -> one.bug.signature().severity())
                    .thenComparing(News::runs, Comparator.reverseOrder());

    private static final Comparator<Symptom> BEST_TITLE_FIRST =
            Comparator.comparing((Symptom symptom) -> symptom.signature().severity())
                    .thenComparing(symptom -> symptom.smallest() == null);

    /// @param runs the number of tonight's runs that showed it
    /// @param goneOn null unless it is back
    record News(Sightings bug, State state, long runs, Sightings.@Nullable Sight goneOn) {
        String id() {
            return bug.signature().id();
        }

        boolean hasSymptom(Signature symptom) {
            return symptomOf(bug.signature()).equals(symptom);
        }
    }

    /// @param worst what the group is named after: the symptom of its first member, or a worse one from its runs
    private record Group(List<News> members, Symptom worst) {}

    /// A signature without its class of fault.
    static Signature symptomOf(Signature signature) {
        return new Signature(
                signature.system(),
                signature.check(),
                signature.kind(),
                signature.rule(),
                List.of());
    }

    /// New groups come first, and among them those that lost data.
    List<Seen> seen() {
        List<News> ungrouped = new ArrayList<>(news);
        ungrouped.sort(WORST_FIRST);
        List<Group> groups = new ArrayList<>();
        while (!ungrouped.isEmpty()) {
            List<News> members = new ArrayList<>(List.of(ungrouped.removeFirst()));
            for (int i = 0; i < members.size(); i++) {
                News member = members.get(i);
                List<News> related =
                        ungrouped.stream().filter(other -> areRelated(member, other)).toList();
                ungrouped.removeAll(related);
                members.addAll(related);
            }
            members.sort(WORST_FIRST);
            groups.add(ledByWorst(members));
        }
        groups.sort(
                Comparator.<Group, State>comparing(group -> group.members.getFirst().state)
                        .thenComparing(group -> group.worst.signature().severity()));
        return groups.stream()
                .flatMap(group -> group.members.stream().map(member -> seen(member, group)))
                .toList();
    }

    /// Two ids for the same symptom differ in the faults that they need, so that symptom alone does not relate them.
    private boolean areRelated(News one, News other) {
        return areAlike(one, other)
                && symptomsOf(one)
                        .map(Symptom::signature)
                        .filter(symptom -> !one.hasSymptom(symptom) || !other.hasSymptom(symptom))
                        .anyMatch(symptom ->
                                symptomsOf(other)
                                        .map(Symptom::signature)
                                        .anyMatch(symptom::equals));
    }

    private boolean areAlike(News one, News other) {
        return one.state == other.state && failsJob(one) == failsJob(other);
    }

    private boolean failsJob(News one) {
        return suite.failsOn(one.id(), one.state);
    }

    /// Leaves out the symptoms of bugs that cannot be in its group. A frequent known bug would otherwise join all new ones.
    private Stream<Symptom> symptomsOf(News one) {
        return one.bug.trail().symptoms().stream()
                .filter(symptom ->
                        news.stream()
                                .noneMatch(other ->
                                        other.runs > 0
                                                && other.hasSymptom(symptom.signature())
                                                && !areAlike(one, other)));
    }

    /// A run gets its id from the first rule that a node broke, but what its clients lost afterwards is the news.
    private Group ledByWorst(List<News> members) {
        News leader = members.getFirst();
        Symptom worst = ownSymptom(leader.bug);
        for (News member : members) {
            for (Symptom symptom : symptomsOf(member).toList()) {
                if (BEST_TITLE_FIRST.compare(symptom, worst) < 0) {
                    leader = member;
                    worst = symptom;
                }
            }
        }
        return new Group(
                Stream.concat(Stream.of(leader), members.stream()).distinct().toList(), worst);
    }

    private static Symptom ownSymptom(Sightings bug) {
        return new Symptom(
                symptomOf(bug.signature()),
                bug.sentence(),
                bug.smallest().command(),
                bug.smallest().report(),
                bug.smallest());
    }

    private Seen seen(News member, Group group) {
        Sightings bug = member.bug;
        News leader = group.members.getFirst();
        Symptom shown = member.equals(leader) ? group.worst : ownSymptom(bug);
        boolean isOwn = member.hasSymptom(shown.signature());
        String title = isOwn ? bug.title() : shown.signature().titleWithoutFaults();
        Sightings.Smallest smallest =
                Objects.requireNonNullElse(
                        shown.smallest(),
                        new Sightings.Smallest(
                                null, "", List.of(), shown.command(), shown.report()));
        String issue =
                Optional.ofNullable(suite.known().get(member.id()))
                        .map(Suite.Known::issue)
                        .orElse("");

        var details =
                new Night.Details(
                        bug.campaign(),
                        shown.sentence(),
                        bug.since(),
                        bug.trail().lastWithout(),
                        shown.command(),
                        shown.report() == null ? bug.smallest().report() : shown.report(),
                        failsJob(member),
                        member.goneOn,
                        isOwn ? null : smallest);
        return new Seen(
                member.id(),
                Secrets.KNOWN.masked(title),
                member.state,
                member.runs,
                issue,
                leader.id(),
                details);
    }
}
