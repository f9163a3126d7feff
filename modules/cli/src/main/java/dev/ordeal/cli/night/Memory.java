package dev.ordeal.cli.night;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.record.Secrets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The memory after a night, and what is new in it. Pure: the same night gives the same result again.
final class Memory {

    private final Absences absences;
    private final Suite suite;
    private final String night;
    private final Map<String, Sightings> bugs = new LinkedHashMap<>();
    private final Map<String, BugGroups.News> news = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    /// @param hasEnded false for an unfinished night, which adds its bugs but declares none gone
    Memory(Progress progress, Absences absences, Suite suite, boolean hasEnded) {

        this.absences = absences;
        this.suite = suite;
        night = progress.night().night();
        progress.before().all().forEach(this::remember);
        progress.repetitions()
                .forEach((id, passed) ->
                        bugs.computeIfPresent(
                                id, (same, bug) -> bug.with(bug.trail().repeated(night, passed))));
        progress.bugs().forEach(this::addFound);
        if (!hasEnded) {
            return;
        }
        for (Sightings bug : List.copyOf(bugs.values())) {
            if (!bug.count().gone() && !news.containsKey(bug.signature().id())) {
                addMissed(bug);
            }
        }
    }

    Signatures signatures() {
        return new Signatures(night, List.copyOf(bugs.values()));
    }

    List<Seen> seen() {
        return new BugGroups(List.copyOf(news.values()), suite).seen();
    }

    List<String> notes() {
        return notes;
    }

    private void remember(Sightings bug) {
        bugs.put(bug.signature().id(), bug);
    }

    private void announce(Sightings bug, State state, long runs) {
        String id = bug.signature().id();
        news.put(
                id,
                new BugGroups.News(
                        bug, state, runs, state == State.BACK ? absences.goneOn(id) : null));
    }

    private void addFound(Sightings tonight) {
        String id = tonight.signature().id();
        Sightings earlier = bugs.get(id);
        Sightings bug = earlier == null ? tonight : earlier.and(tonight);
        bug = bug.with(bug.trail().showing(tonight.trail().symptoms()));
        boolean wasOpen = earlier != null && !earlier.count().gone();
        if (!wasOpen) {
            bug = bug.with(bug.trail().appeared(tonight.count().first(), absences.lastTested(bug)));
        }
        Suite.Known listed = suite.known().get(id);
        boolean isKnown = listed == null ? wasOpen : !Nights.date(night).isAfter(listed.until());
        remember(bug);
        State unexpected = earlier == null || wasOpen ? State.NEW : State.BACK;
        announce(bug, isKnown ? State.KNOWN : unexpected, tonight.count().runs());
    }

    private void addMissed(Sightings bug) {
        String id = bug.signature().id();
        String subject =
                "%s: %s (%s)".formatted(bug.campaign(), id, Secrets.KNOWN.masked(bug.title()));
        if (suite.campaigns().stream().noneMatch(campaign -> campaign.name().equals(bug.campaign()))
                && absences.lastTested(bug) != null) {
            notes.add(subject + " is still open, but the suite no longer has its campaign");
        }
        boolean isUnproven = absences.awaitsRepetition(bug);
        if (isUnproven) {
            notes.add(
                    subject
                            + " was not seen, but stays open until a repetition of its seed or plan shows that it is fixed");
            // A search keeps no seed, and its plan may no longer fit the system. So its bug fails
            // the job only until it has had its turn, and later tries have ruled out chance.
            if (suite.failsOn(id, State.KNOWN)
                    && (!bug.seeds().isEmpty() || awaitsTurn(bug) || !absences.lasts(bug))) {
                announce(bug, State.KNOWN, 0);
            }
        }
        if (!absences.tested(bug)) {
            return;
        }
        boolean isGone =
                !isUnproven && bug.count().missed() + 1 >= suite.goneAfter() && absences.lasts(bug);
        remember(bug.missedAgain(isGone));
        if (isGone) {
            announce(bug, State.GONE, 0);
        } else if (!isUnproven) {
            notes.add(subject + " did not recur, which does not yet prove that it is gone");
            // On real nodes, one repetition may pass by chance.
            if (!bug.trail().triaged() && !absences.lasts(bug) && suite.failsOn(id, State.KNOWN)) {
                announce(bug, State.KNOWN, 0);
            }
        }
    }

    /// Whether no night has tried to repeat the bug since it was last seen.
    private static boolean awaitsTurn(Sightings bug) {
        String repeatedOn = bug.trail().repeatedOn();
        return repeatedOn.isEmpty()
                || Night.ORDER.compare(repeatedOn, bug.count().last().night()) <= 0;
    }
}
