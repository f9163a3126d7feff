package dev.ordeal.workloads.triage;

import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The bugs that the user has listed, or that earlier nights have found.
public final class KnownBugs {
    private record Legacy(Sightings sightings, @Nullable Scenario plan) {}

    private final Set<String> ids;
    private final Map<String, Legacy> legacyById = new LinkedHashMap<>();

    public KnownBugs(Collection<String> ids) {
        this.ids = new HashSet<>(ids);
    }

    /// Adds a bug of a night.
    ///
    /// @param plan reads its smallest plan, which is needed only if an earlier release has stored it
    public void add(Sightings stored, Supplier<Optional<Scenario>> plan) {
        String id = stored.signature().id();
        ids.add(id);
        // A bug that was only listed has no symptoms of its own, and is matched by its id.
        if (stored.signature().needs().isEmpty()
                && !stored.violations().equals(List.of(stored.signature().check()))) {
            legacyById.computeIfAbsent(id, key -> new Legacy(stored, plan.get().orElse(null)));
        }
    }

    public boolean contains(String id) {
        return ids.contains(id);
    }

    /// The signature by which this violation is known.
    public Optional<Signature> match(Violation found) {
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        Stream<Signature> stored =
                legacyById.values().stream()
                        .filter(legacy ->
                                LegacySignatures.matches(legacy.sightings, legacy.plan, found))
                        .map(legacy -> legacy.sightings.signature());
        Stream<Signature> onlyListed =
                LegacySignatures.candidates(found)
                        .filter(signature -> !legacyById.containsKey(signature.id()));
        return Stream.of(Stream.of(found.bug().toSignature()), stored, onlyListed)
                .flatMap(signatures -> signatures)
                .filter(signature -> ids.contains(signature.id()))
                .findFirst();
    }
}
