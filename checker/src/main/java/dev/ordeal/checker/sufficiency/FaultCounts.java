package dev.ordeal.checker.sufficiency;

import static dev.ordeal.checker.history.NemesisEvent.FaultSkipped.LOAD_OVER;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Counts, for each kind of fault, the strikes that were planned, struck, skipped and effective.
///
/// @param kinds in the order of their first strikes
public record FaultCounts(List<Kind> kinds) {
    /// The strikes of one kind. Each planned strike was struck or skipped; one that failed half-way counts as struck.
    ///
    /// @param effective the number of strikes whose probe saw an effect
    /// @param forProbes the number of those that Ordeal added for its probes
    /// @param skipped by their reasons
    public record Kind(
            String kind, int struck, int effective, int forProbes, Map<String, Integer> skipped) {
        public Kind {
            skipped = Collections.unmodifiableMap(new TreeMap<>(skipped));
        }

        public int planned() {
            return struck + skipped.values().stream().mapToInt(Integer::intValue).sum();
        }

        /// Counts the planned strikes without those that were dropped because the load was over.
        int countDue() {
            return planned() - skipped.getOrDefault(LOAD_OVER, 0);
        }

        /// `partition: 3 of 4 effective, 1 skipped (no node says that it leads), 2 more dropped (the load was over)`.
        public String sentence() {
            String counts = "%s: %s of %s effective".formatted(kind, effective, countDue());
            if (forProbes > 0) {
                counts += ", %s of them added by Ordeal to provoke bugs".formatted(forProbes);
            }
            for (var reason : skipped.entrySet()) {
                if (!reason.getKey().equals(LOAD_OVER)) {
                    counts += ", %s skipped (%s)".formatted(reason.getValue(), reason.getKey());
                }
            }
            if (skipped.containsKey(LOAD_OVER)) {
                counts += ", %s more dropped (%s)".formatted(skipped.get(LOAD_OVER), LOAD_OVER);
            }
            return counts;
        }
    }

    public FaultCounts {
        kinds = List.copyOf(kinds);
    }

    public static FaultCounts of(History history) {
        Map<String, Strikes> kinds = new LinkedHashMap<>();
        for (NemesisEvent event : history.nemesis()) {
            switch (event) {
                case NemesisEvent.FaultInjected it -> {
                    boolean numbered = it.fault().id() != FaultRef.NO_ID;
                    Object strike = numbered ? it.fault().id() : new Object();
                    strikes(kinds, it.fault()).struck.add(strike);
                }
                case NemesisEvent.FaultProbed it when it.effective() ->
                        strikes(kinds, it.fault()).effective.put(it.fault().strike(), it.fault());
                case NemesisEvent.FaultSkipped it ->
                        strikes(kinds, it.fault()).skipped.put(it.fault().strike(), it.reason());
                default -> {}
            }
        }
        return new FaultCounts(
                kinds.entrySet().stream().map(it -> it.getValue().count(it.getKey())).toList());
    }

    private static Strikes strikes(Map<String, Strikes> kinds, FaultRef fault) {
        return kinds.computeIfAbsent(fault.kind(), kind -> new Strikes());
    }

    public int effective() {
        return kinds.stream().mapToInt(Kind::effective).sum();
    }

    /// Counts the effective strikes that Ordeal added for its probes.
    public int forProbes() {
        return kinds.stream().mapToInt(Kind::forProbes).sum();
    }

    public int struck() {
        return kinds.stream().mapToInt(Kind::struck).sum();
    }

    public int planned() {
        return kinds.stream().mapToInt(Kind::planned).sum();
    }

    /// Counts the planned strikes without those that were dropped because the load was over.
    public int countDue() {
        return kinds.stream().mapToInt(Kind::countDue).sum();
    }

    /// Lists the distinct reasons for which strikes were skipped.
    List<String> listSkipReasons() {
        return kinds.stream().flatMap(it -> it.skipped().keySet().stream()).distinct().toList();
    }

    public boolean isEffective(String kind) {
        return kinds.stream().anyMatch(it -> it.kind().equals(kind) && it.effective() > 0);
    }

    /// The result of the strikes of this kind, as a sentence.
    public String sentence(String kind) {
        return kinds.stream()
                .filter(it -> it.kind().equals(kind))
                .findFirst()
                .map(Kind::sentence)
                .orElse(kind + ": the run was too short to plan one");
    }

    /// The strikes of a kind, by their numbers. An event without a number is its own strike.
    private static final class Strikes {
        private final Set<Object> struck = new LinkedHashSet<>();
        private final Map<Object, FaultRef> effective = new LinkedHashMap<>();
        private final Map<Object, String> skipped = new LinkedHashMap<>();

        Kind count(String kind) {
            Map<String, Integer> reasons = new TreeMap<>();
            skipped.keySet().removeAll(struck);
            skipped.values()
                    .forEach(it ->
                            reasons.merge(it.isEmpty() ? "no reason given" : it, 1, Integer::sum));
            int forProbes = (int) effective.values().stream().filter(FaultRef::isForProbe).count();
            return new Kind(kind, struck.size(), effective.size(), forProbes, reasons);
        }
    }
}
