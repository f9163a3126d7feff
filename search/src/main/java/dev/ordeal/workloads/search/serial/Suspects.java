package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Anomaly;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The anomalies that a screening has shown, until a try has confirmed or dismissed them.
final class Suspects {
    /// @param now the interferences to repeat, all of one pairing
    /// @param later others that showed it too. They are only repeated if noise explains it, since noise may have covered a real anomaly
    record Suspect(Anomaly anomaly, List<Interference> now, List<Interference> later) {
        Pairing pairing() {
            return now.getFirst().pairing();
        }

        String symptom() {
            return anomaly.symptom();
        }

        boolean hasSymptomOf(List<Suspect> others) {
            return others.stream().map(Suspect::symptom).anyMatch(symptom()::equals);
        }
    }

    private final List<Suspect> waiting = new ArrayList<>();
    private final List<Suspect> running = new ArrayList<>();
    private final Set<String> confirmedSymptoms = new HashSet<>();
    private final Set<String> takenFields = new HashSet<>();

    void add(Anomaly anomaly, List<Interference> showing) {
        if (!confirmedSymptoms.contains(anomaly.symptom())) {
            waiting.add(
                    new Suspect(
                            anomaly, showing.subList(0, 1), showing.subList(1, showing.size())));
        }
    }

    boolean areWaiting() {
        return !waiting.isEmpty();
    }

    /// Those for one try: the most serious, and the others of its pairing. One whose symptom is being confirmed has to wait for that.
    List<Suspect> take() {
        List<Suspect> free =
                waiting.stream()
                        .filter(suspect -> !suspect.hasSymptomOf(running))
                        .sorted(
                                Comparator.comparing(this::hasKnownField)
                                        .thenComparing(suspect -> suspect.anomaly.kind()))
                        .toList();
        List<Suspect> taken = new ArrayList<>();
        for (Suspect suspect : free) {
            if (suspect.pairing().equals(free.getFirst().pairing())
                    && !suspect.hasSymptomOf(taken)) {
                taken.add(suspect);
            }
        }
        waiting.removeAll(taken);
        running.addAll(taken);
        taken.forEach(suspect -> takenFields.add(suspect.anomaly.field()));
        return taken;
    }

    /// One bug often shows in the same field of many pairs. These must not keep another bug waiting.
    private boolean hasKnownField(Suspect suspect) {
        return takenFields.contains(suspect.anomaly.field());
    }

    /// Ends the try that has [taken][#take] these.
    ///
    /// @param confirmed what it has confirmed, which may be other anomalies
    /// @param explained those of them that noise or late work explains
    void conclude(List<Suspect> taken, List<Anomaly> confirmed, List<Suspect> explained) {
        running.removeAll(taken);
        confirmed.forEach(anomaly -> confirmedSymptoms.add(anomaly.symptom()));
        explained.stream()
                .filter(suspect -> !suspect.later.isEmpty())
                .forEach(suspect ->
                        waiting.add(new Suspect(suspect.anomaly, suspect.later, List.of())));
        waiting.removeIf(suspect -> confirmedSymptoms.contains(suspect.symptom()));
    }

    /// Those that are neither confirmed nor dismissed yet.
    List<Anomaly> open() {
        return Stream.concat(running.stream(), waiting.stream()).map(Suspect::anomaly).toList();
    }
}
