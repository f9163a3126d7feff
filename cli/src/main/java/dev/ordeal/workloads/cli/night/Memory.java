package dev.ordeal.workloads.cli.night;

import static java.util.Comparator.reverseOrder;

import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The memory after a night, and what is new in it. Pure: the same night gives the same result again.
record Memory(Signatures signatures, List<Seen> seen, List<String> notes) {

    /// @param found the violations of the night; a signature of the memory has the id that it has there
    static Memory after(Signatures before, List<Sightings> found, Absences absences, Suite suite) {
        String night = absences.tonight().night();
        Map<String, Sightings> all = new LinkedHashMap<>();
        before.all().forEach(it -> all.put(it.signature().id(), it));
        List<Seen> seen = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Sightings now : found) {
            String id = now.signature().id();
            Optional<Sightings> earlier = before.find(id);
            all.put(id, earlier.map(it -> it.and(now)).orElse(now));
            Suite.Known listed = suite.known().get(id);
            boolean isThere = earlier.filter(it -> !it.count().gone()).isPresent();
            boolean known = listed == null ? isThere : !Nights.date(night).isAfter(listed.until());
            seen.add(seen(now, known ? State.KNOWN : State.NEW, now.count().runs(), suite));
        }
        for (Sightings it : before.all()) {
            String id = it.signature().id();
            boolean isSeen = seen.stream().anyMatch(one -> one.id().equals(id));
            if (isSeen || it.count().gone() || !absences.tested(it)) {
                continue;
            }
            boolean gone = it.count().missed() + 1 >= suite.goneAfter() && absences.lasts(it);
            all.put(id, it.missedAgain(gone));
            if (gone) {
                seen.add(seen(it, State.GONE, 0, suite));
            } else {
                String missing = "%s: %s (%s)".formatted(it.campaign(), id, it.signature().title());
                notes.add(missing + " did not recur, which does not yet prove that it is gone");
            }
        }
        seen.sort(Comparator.comparing(Seen::state).thenComparing(Seen::runs, reverseOrder()));
        Signatures signatures = new Signatures(night, List.copyOf(all.values()));
        return new Memory(signatures, List.copyOf(seen), notes);
    }

    private static Seen seen(Sightings it, State state, long runs, Suite suite) {
        Signature signature = it.signature();
        Suite.Known known = suite.known().get(signature.id());
        String issue = known == null ? "" : known.issue();
        return new Seen(signature.id(), signature.title(), state, runs, issue);
    }
}
