package dev.ordeal.cli.night;

import dev.ordeal.cli.night.BugGroups.Group;
import dev.ordeal.cli.night.BugGroups.IdStatus;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Details;
import dev.ordeal.results.night.Night.Period;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.night.Trail.Symptom;
import dev.ordeal.results.record.Secrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives each bug of a night its state, its title and its dates. A bug keeps its first id for good, and its title until a run shows worse
/// damage. Use an instance once.
final class BugAccounts {
    private static final Comparator<Symptom> BEST_TITLE_FIRST =
            Comparator.comparing((Symptom symptom) -> symptom.signature().severity())
                    .thenComparing(symptom -> symptom.smallest() == null);

    private static final Comparator<Bug> MOST_URGENT_FIRST =
            Comparator.comparing(Bug::state)
                    .thenComparing(bug -> !bug.failsJob())
                    .thenComparing(
                            bug -> findSymptom(bug.lead()).orElseThrow().signature().severity());

    private final Suite suite;
    private final Sight tonight;
    private final Set<String> takenTitles = new HashSet<>();

    BugAccounts(Suite suite, Sight tonight) {
        this.suite = suite;
        this.tonight = tonight;
    }

    /// @param groups those of earlier bugs first, because they keep their titles
    List<Bug> judge(List<Group> groups) {
        List<Bug> bugs = new ArrayList<>();
        groups.forEach(group -> bugs.add(judge(group)));
        bugs.sort(MOST_URGENT_FIRST);
        return bugs;
    }

    private Bug judge(Group group) {
        State state =
                group.members().stream()
                        .map(IdStatus::state)
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
        Period period = findPeriod(group, state);
        Symptom worst = findWorstSymptom(group);
        IdStatus lead = chooseLead(group, worst);
        List<Seen> members = new ArrayList<>();
        for (IdStatus member :
                Stream.concat(Stream.of(lead), group.members().stream()).distinct().toList()) {
            boolean isLead = member.equals(lead);
            members.add(
                    new Seen(
                            member.id(),
                            Secrets.KNOWN.masked(
                                    isLead
                                            ? chooseTitle(group, lead, worst)
                                            : member.bug().title()),
                            state,
                            member.runs(),
                            suite.findListing(member.id(), tonight.night()),
                            lead.id(),
                            describe(member, isLead ? worst : ownSymptom(member.bug()), period)));
        }
        return new Bug(members);
    }

    /// A bug may begin with a rule that a node broke, but what its clients lost afterwards matters more. Of equally bad symptoms,
    /// the bug keeps the one that it is named after, with the latest run that was kept for it.
    private static Symptom findWorstSymptom(Group group) {
        Symptom own = ownSymptom(group.members().getFirst().bug());
        List<Symptom> candidates =
                Stream.concat(Stream.of(own), group.symptoms().stream())
                        .sorted(BEST_TITLE_FIRST)
                        .toList();
        Symptom worst = candidates.getFirst();
        Symptom named = findEarlierLead(group).flatMap(BugAccounts::findSymptom).orElse(worst);
        if (worst.signature().severity().compareTo(named.signature().severity()) < 0) {
            return worst;
        }
        return candidates.stream()
                .filter(symptom -> symptom.signature().equals(named.signature()))
                .filter(symptom -> symptom.smallest() != null || named.smallest() == null)
                .findFirst()
                .orElse(named);
    }

    /// A new bug is led by the id whose runs show its worst symptom.
    private static IdStatus chooseLead(Group group, Symptom worst) {
        IdStatus first = group.members().getFirst();
        if (group.earlier() != null || worst.equals(ownSymptom(first.bug()))) {
            return first;
        }
        return group.members().stream()
                .filter(member -> member.bug().trail().symptoms().contains(worst))
                .findFirst()
                .orElse(first);
    }

    /// Two bugs may do the same damage. The later one then also names the rule that it breaks.
    private String chooseTitle(Group group, IdStatus lead, Symptom worst) {
        String title =
                findEarlierLead(group)
                        .filter(earlier ->
                                findSymptom(earlier)
                                        .map(Symptom::signature)
                                        .equals(Optional.of(worst.signature())))
                        .map(Seen::title)
                        .orElseGet(() -> makeTitle(lead, worst));
        takenTitles.add(title);
        return title;
    }

    private String makeTitle(IdStatus lead, Symptom worst) {
        if (lead.hasSymptom(worst.signature())) {
            return lead.bug().title();
        }
        String damage = worst.signature().titleWithoutFaults();
        return takenTitles.contains(damage) ? damage + ", with " + lead.bug().title() : damage;
    }

    /// A bug keeps its period while it is open, whichever of its ids come and go.
    private Period findPeriod(Group group, State state) {
        Period earlier =
                findEarlierLead(group).map(Seen::details).map(Details::period).orElse(null);
        boolean wasOpen = group.earlier() != null && group.earlier().state() != State.GONE;
        Period period = wasOpen && earlier != null ? earlier : beginPeriod(group, earlier);
        return state == State.GONE
                ? new Period(period.since(), period.lastWithout(), tonight)
                : period;
    }

    /// @param earlier the period that ended when the bug was gone; null if the bug is new
    private static Period beginPeriod(Group group, @Nullable Period earlier) {
        Sightings first =
                group.members().stream()
                        .map(IdStatus::bug)
                        .min(
                                Comparator.comparing((Sightings bug) -> bug.count().gone())
                                        .thenComparing(bug -> bug.since().night(), Night.ORDER))
                        .orElseThrow();
        return new Period(
                first.since(),
                first.trail().lastWithout(),
                earlier == null ? null : earlier.goneOn());
    }

    private static Optional<Seen> findEarlierLead(Group group) {
        return Optional.ofNullable(group.earlier()).map(Bug::lead);
    }

    /// Returns the symptom in the title of an id; empty if its night did not record that.
    private static Optional<Symptom> findSymptom(Seen seen) {
        Details details = seen.details();
        return details == null || details.symptom() == null
                ? Optional.empty()
                : Optional.of(
                        new Symptom(
                                details.symptom(),
                                details.sentence(),
                                details.command(),
                                details.report(),
                                details.smallest()));
    }

    private static Symptom ownSymptom(Sightings bug) {
        return new Symptom(
                BugGroups.symptomOf(bug.signature()),
                bug.sentence(),
                bug.smallest().command(),
                bug.smallest().report(),
                bug.smallest());
    }

    private static Details describe(IdStatus member, Symptom shown, Period period) {
        Sightings bug = member.bug();
        Sightings.Smallest smallest =
                Objects.requireNonNullElse(
                        shown.smallest(),
                        new Sightings.Smallest(
                                null, "", List.of(), shown.command(), shown.report()));
        return new Details(
                bug.campaign(),
                shown.signature(),
                shown.sentence(),
                period,
                shown.command(),
                shown.report() == null ? bug.smallest().report() : shown.report(),
                member.failsJob(),
                member.hasSymptom(shown.signature()) ? null : smallest);
    }
}
