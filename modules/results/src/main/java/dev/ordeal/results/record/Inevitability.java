package dev.ordeal.results.record;

import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// When the violation of a run became inevitable: how often it showed when the run went on from some moments with other randomness and
/// without new faults. It explains a verdict and never decides one.
///
/// @param moments at least two, in the order of their times
/// @param events what happened where the share of bad runs [jumps][#jump]
public record Inevitability(List<Moment> moments, List<Line> events) {
    private static final String FILE = "inevitability.json";

    public record Moment(long atNanos, int bad, int runs) {}

    public record Line(long atNanos, String node, String text) {}

    public Inevitability {
        moments = List.copyOf(moments);
        events = List.copyOf(events);
        if (moments.size() < 2) {
            throw new IllegalArgumentException("fewer than two moments");
        }
    }

    /// The place of the moment up to which the share rises most.
    public static int jump(List<Moment> moments) {
        return IntStream.range(1, moments.size())
                .boxed()
                .max(Comparator.comparingInt(i -> moments.get(i).bad - moments.get(i - 1).bad))
                .orElseThrow();
    }

    public Moment before() {
        return moments.get(jump(moments) - 1);
    }

    public Moment after() {
        return moments.get(jump(moments));
    }

    public String sentence() {
        Moment before = before();
        Moment after = after();
        if (after.bad <= before.bad) {
            return "There is no decisive moment: %s of %s runs without faults are violated from the start"
                    .formatted(moments.getFirst().bad, before.runs);
        }
        return String.format(
                Locale.ROOT,
                "It became %s between %.3f s and %.3f s: %s of %s runs that branch off before are violated, and %s that branch off after",
                after.bad == after.runs ? "inevitable" : "likely",
                before.atNanos / 1e9,
                after.atNanos / 1e9,
                before.bad,
                before.runs,
                after.bad);
    }

    public void write(RunDirectory run) {
        StoredJson.write(run.path().resolve(FILE), this);
    }

    /// Empty if the record has none, or a damaged one.
    public static Optional<Inevitability> read(RunDirectory run) {
        try {
            return Optional.of(run.path().resolve(FILE))
                    .filter(Files::exists)
                    .map(file -> StoredJson.read(file, Inevitability.class, "is damaged"));
        } catch (RecordException e) {
            return Optional.empty();
        }
    }
}
