package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the episodes that repair a number which all keys share. If a race has left a count one too low, the next request that counts
/// again changes it by one more than usual, and that is not its fault.
final class Recounts {
    private record Cell(String table, String row, String column) {}

    /// By key, how far a number was off when the episode that repaired it began.
    private final Map<String, Map<Cell, BigDecimal>> repairs = new HashMap<>();

    /// @param episodes in the order of time
    void find(List<KeyHistory> episodes, Function<KeyHistory, List<RowChange>> changes) {
        Map<List<Actor>, Map<Cell, BigDecimal>> usual = new HashMap<>();
        Map<Cell, BigDecimal> errors = new HashMap<>();
        for (KeyHistory episode : episodes) {
            Map<Cell, BigDecimal> actual = differences(changes.apply(episode));
            if (episode.purpose() == Purpose.REFERENCE) {
                usual.putIfAbsent(episode.actors(), actual);
            }
            Map<Cell, BigDecimal> expected = usual.getOrDefault(episode.actors(), actual);
            Set<Cell> cells = new HashSet<>(actual.keySet());
            cells.addAll(expected.keySet());
            for (Cell cell : cells) {
                BigDecimal earlier = errors.getOrDefault(cell, BigDecimal.ZERO);
                BigDecimal error =
                        earlier.add(actual.getOrDefault(cell, BigDecimal.ZERO))
                                .subtract(expected.getOrDefault(cell, BigDecimal.ZERO));
                errors.put(cell, error);
                if (earlier.signum() != 0 && error.signum() == 0) {
                    repairs.computeIfAbsent(episode.key(), first -> new HashMap<>())
                            .put(cell, earlier);
                }
            }
        }
    }

    private static Map<Cell, BigDecimal> differences(List<RowChange> changes) {
        Map<Cell, BigDecimal> differences = new HashMap<>();
        for (RowChange change : changes) {
            Map<String, @Nullable Object> before =
                    Objects.requireNonNullElse(change.before(), Map.of());
            Map<String, @Nullable Object> after =
                    Objects.requireNonNullElse(change.after(), Map.of());
            before.forEach((column, value) -> {
                if (value instanceof Number old && after.get(column) instanceof Number current) {
                    differences.put(
                            new Cell(change.table(), change.id(), column),
                            decimal(current).subtract(decimal(old)));
                }
            });
        }
        return differences;
    }

    static BigDecimal decimal(Number number) {
        return new BigDecimal(number.toString());
    }

    /// The change as it would have been without the earlier damage.
    RowChange withoutRepair(String key, RowChange change) {
        Map<Cell, BigDecimal> repaired = repairs.get(key);
        if (repaired == null || change.before() == null) {
            return change;
        }
        Map<String, @Nullable Object> before = new LinkedHashMap<>(change.before());
        before.replaceAll((column, value) -> {
            BigDecimal error = repaired.get(new Cell(change.table(), change.id(), column));
            return error != null && value instanceof Number number
                    ? decimal(number).subtract(error)
                    : value;
        });
        return new RowChange(change.table(), change.id(), before, change.after());
    }
}
