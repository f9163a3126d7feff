package dev.ordeal.cli.night;

import dev.ordeal.cli.night.BugGroups.IdStatus;
import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Listing;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signatures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The memory after a night, and the bugs that the night reports: those that it has seen, those of its suite that are still open, and those
/// that are gone since this night. Pure: the same night gives the same result again.
final class Memory {
    private final Absences absences;
    private final Suite suite;
    private final String night;
    private final Signatures before;
    private final List<Bug> earlierBugs;
    private final Map<String, Sightings> bugs = new LinkedHashMap<>();
    private final Map<String, IdStatus> statuses = new LinkedHashMap<>();

    /// By the id, the reasons why it stays open.
    private final Map<String, List<String>> remarks = new LinkedHashMap<>();

    private final List<Seen> seen;

    /// @param hasEnded false for an unfinished night, which adds its bugs but declares none gone
    Memory(Progress progress, Absences absences, Suite suite, boolean hasEnded) {
        this.absences = absences;
        this.suite = suite;
        night = progress.night().night();
        before = progress.before();
        earlierBugs = Bug.group(before.latest());
        before.all().forEach(this::remember);
        progress.repetitions()
                .forEach((id, passed) ->
                        bugs.computeIfPresent(
                                id, (same, bug) -> bug.with(bug.trail().repeated(night, passed))));
        progress.bugs().forEach(this::addFound);
        for (Sightings bug : List.copyOf(bugs.values())) {
            if (!bug.count().gone()
                    && !statuses.containsKey(bug.signature().id())
                    && isOfSuite(bug)) {
                announceUnseen(bug, /* failsJob= */ false);
                if (hasEnded) {
                    addMissed(bug);
                }
            }
        }
        addRelatedIds();
        seen =
                new BugAccounts(suite, progress.night().sight())
                        .judge(new BugGroups(statuses, earlierBugs).group()).stream()
                                .flatMap(bug -> bug.members().stream())
                                .toList();
    }

    Signatures signatures() {
        Stream<Seen> unchanged =
                before.latest().stream().filter(one -> !statuses.containsKey(one.id()));
        return new Signatures(
                night,
                List.copyOf(bugs.values()),
                Stream.concat(seen.stream(), unchanged).toList());
    }

    /// The ids of tonight's bugs.
    List<Seen> seen() {
        return seen;
    }

    /// Says of each open bug that no run has shown tonight why it is not gone. One id that is still open is reason enough.
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (Bug bug : Bug.group(seen)) {
            if (bug.members().stream().anyMatch(member -> member.runs() > 0)) {
                continue;
            }
            String campaign = Objects.requireNonNull(bug.lead().details()).campaign();
            List<String> reasons =
                    bug.ids().stream()
                            .flatMap(id -> Stream.ofNullable(remarks.get(id)))
                            .findFirst()
                            .orElse(List.of());
            for (String reason : reasons) {
                notes.add(
                        "%s: %s (%s) %s".formatted(campaign, bug.lead().id(), bug.title(), reason));
            }
        }
        return notes;
    }

    private void remember(Sightings bug) {
        bugs.put(bug.signature().id(), bug);
    }

    private void remark(Sightings bug, String text) {
        remarks.computeIfAbsent(bug.signature().id(), id -> new ArrayList<>()).add(text);
    }

    private void announceUnseen(Sightings bug, boolean failsJob) {
        State state = bug.count().gone() ? State.GONE : State.KNOWN;
        statuses.put(bug.signature().id(), new IdStatus(bug, state, 0, failsJob));
    }

    /// Several suites may share a results directory.
    private boolean isOfSuite(Sightings bug) {
        return hasCampaignOf(bug) || absences.lastTested(bug) != null;
    }

    private boolean hasCampaignOf(Sightings bug) {
        return suite.campaigns().stream()
                .anyMatch(campaign -> campaign.name().equals(bug.campaign()));
    }

    private void addFound(Sightings tonight) {
        String id = tonight.signature().id();
        Sightings earlier = bugs.get(id);
        Sightings bug = earlier == null ? tonight : earlier.and(tonight);
        bug = bug.with(bug.trail().showing(tonight.trail().symptoms()));
        if (earlier == null || earlier.count().gone()) {
            bug = bug.with(bug.trail().appeared(tonight.count().first(), absences.lastTested(bug)));
        }
        remember(bug);
        State state = judgeFound(id);
        statuses.put(
                id, new IdStatus(bug, state, tonight.count().runs(), suite.failsOn(id, state)));
    }

    private State judgeFound(String id) {
        Listing listing = suite.findListing(id, night);
        if (listing.applies()) {
            return State.KNOWN;
        }
        if (wasGone(id)) {
            return State.BACK;
        }
        if (listing.expired()) {
            return State.EXPIRED;
        }
        return before.find(id).isPresent() ? State.KNOWN : State.NEW;
    }

    /// Whether the bug with this id was gone before this night, which takes all of its ids.
    private boolean wasGone(String id) {
        List<String> ids =
                earlierBugs.stream()
                        .map(Bug::ids)
                        .filter(related -> related.contains(id))
                        .findFirst()
                        .orElse(List.of(id));
        return ids.stream()
                .allMatch(one -> before.find(one).filter(bug -> bug.count().gone()).isPresent());
    }

    private void addMissed(Sightings bug) {
        if (!hasCampaignOf(bug)) {
            remark(bug, "is still open, but the suite no longer has its campaign");
        }
        boolean isUnproven = absences.awaitsRepetition(bug);
        boolean mayFail = suite.failsOn(bug.signature().id(), State.KNOWN);
        if (isUnproven) {
            remark(
                    bug,
                    "was not seen, but stays open until a repetition of its seed or plan shows that it is fixed");
            // A search keeps no seed, and its plan may no longer fit the system. So its bug fails
            // the job only until it has had its turn, and later tries have ruled out chance.
            announceUnseen(
                    bug,
                    mayFail && (!bug.seeds().isEmpty() || awaitsTurn(bug) || !absences.lasts(bug)));
        }
        if (!absences.tested(bug)) {
            return;
        }
        boolean isGone =
                !isUnproven && bug.count().missed() + 1 >= suite.goneAfter() && absences.lasts(bug);
        Sightings missed = bug.missedAgain(isGone);
        remember(missed);
        if (isGone) {
            announceUnseen(missed, /* failsJob= */ false);
        } else if (!isUnproven) {
            remark(bug, "did not recur, which does not yet prove that it is gone");
            // On real nodes, one repetition may pass by chance.
            announceUnseen(missed, mayFail && !bug.trail().triaged() && !absences.lasts(bug));
        }
    }

    /// Adds the other ids of tonight's bugs, such as one that was gone earlier than the rest.
    private void addRelatedIds() {
        for (Bug bug : earlierBugs) {
            if (bug.ids().stream().anyMatch(statuses::containsKey)) {
                bug.ids().stream()
                        .filter(id -> !statuses.containsKey(id))
                        .map(id -> Objects.requireNonNull(bugs.get(id)))
                        .forEach(other -> announceUnseen(other, /* failsJob= */ false));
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
