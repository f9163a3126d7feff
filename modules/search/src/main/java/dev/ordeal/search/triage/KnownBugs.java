package dev.ordeal.search.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.diagnosis.Diagnosis;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.triage.migration.BugIdMigration;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The bugs that the user has listed, or that earlier nights have found.
public final class KnownBugs {
    private final Set<String> ids;
    private final BugIdMigration aliases = new BugIdMigration();

    /// For an id that is less specific than today's, the bugs that it has matched.
    private final Map<String, Set<BugId>> coveredById = new LinkedHashMap<>();

    private final Set<String> idsOfUnshrunk = new LinkedHashSet<>();

    public KnownBugs(Collection<String> ids) {
        this.ids = new HashSet<>(ids);
    }

    /// Adds a bug of a night.
    ///
    /// @param plan reads its smallest plan, which few bugs need
    public void add(Sightings stored, Supplier<Optional<Scenario>> plan) {
        ids.add(stored.signature().id());
        aliases.add(stored, plan);
    }

    /// Those that are known now. A night adds each bug that it finds.
    public Set<String> ids() {
        return Set.copyOf(ids);
    }

    public boolean contains(String id) {
        return ids.contains(id);
    }

    /// The signature by which this violation is known.
    public Optional<Signature> match(Violation found) {
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        Stream<Signature> current = found.possibleBugs().stream().map(BugId::toSignature);
        return Stream.concat(current, aliases.findSignatures(found))
                .filter(signature -> ids.contains(signature.id()))
                .findFirst();
    }

    /// Remembers for [#notes] that a violation was counted as a known bug.
    public void counted(Violation found, Signature as) {
        if (!found.isShrunk() && !as.equals(found.bug().toSignature())) {
            idsOfUnshrunk.add(as.id());
        }
        BugId known = BugId.of(as);
        boolean hasFinerSymptom =
                found.evidence().map(Evidence::site).isPresent()
                        || known.symptom().equals(Diagnosis.NO_ORDER);
        boolean isLessSpecific =
                hasFinerSymptom
                        ? !known.symptom().equals(found.bug().symptom())
                        : known.victims().isEmpty() && !found.bug().victims().isEmpty();
        if (isLessSpecific) {
            coveredById.computeIfAbsent(as.id(), id -> new LinkedHashSet<>()).add(found.bug());
        }
    }

    /// Sentences about the matches that may have hidden a new bug.
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        coveredById.forEach((id, bugs) ->
                notes.add(
                        "the id %s does not say where the failure is, so it may hide other bugs. It matched %s"
                                .formatted(
                                        id,
                                        bugs.stream()
                                                .map(bug -> bug.id() + " (" + bug.title() + ")")
                                                .collect(Collectors.joining(" and ")))));
        idsOfUnshrunk.forEach(id ->
                notes.add(
                        "a finding that was not shrunk counts as %s, because it has the symptom and the fault of that bug"
                                .formatted(id)));
        return notes;
    }
}
