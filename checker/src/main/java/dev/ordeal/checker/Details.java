package dev.ordeal.checker;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Describes how a check came to its verdict.
///
/// @param model the model by which the operations were judged; null if there is none
/// @param engines the engines that decided, with their numbers of keys
/// @param time the duration of the check; null if it was not measured
/// @param keys the results of single keys, if each key was judged by itself
/// @param figures counts and lists for readers, in the form of JSON; no code depends on their names
/// @param storedWarnings none, unless the finding belongs to an old record
/// @param reason why the check is undecided; null if it is decided, or gave no reason. Read it with [Finding#undecidedReason]
/// @param compared null for the checks of users, and if it was not recorded
public record Details(
        @Nullable String model,
        SortedMap<String, Integer> engines,
        @Nullable Duration time,
        List<KeyResult> keys,
        Map<String, Object> figures,
        StoredWarnings storedWarnings,
        @Nullable UndecidedReason reason,
        @Nullable Compared compared) {
    public Details {
        engines = Collections.unmodifiableSortedMap(new TreeMap<>(engines));
        keys = List.copyOf(keys);
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    }

    /// Details without a reason for being undecided, which do not say what was compared.
    public Details(
            @Nullable String model,
            SortedMap<String, Integer> engines,
            @Nullable Duration time,
            List<KeyResult> keys,
            Map<String, Object> figures) {
        this(model, engines, time, keys, figures, StoredWarnings.NONE, null, null);
    }

    /// The details of a check that applies a rule to the whole record.
    public static Details of(Map<String, Object> figures) {
        return new Details(null, new TreeMap<>(), null, List.of(), figures);
    }

    /// The details of a check in which one engine decided the whole history.
    public static Details of(
            @Nullable String model, String engine, Duration time, Map<String, Object> figures) {
        return new Details(model, new TreeMap<>(Map.of(engine, 1)), time, List.of(), figures);
    }

    /// The warnings of a finding of a release before 0.7.0. Later findings have none.
    public List<String> warnings() {
        return storedWarnings.sentences();
    }

    Details withReason(@Nullable UndecidedReason other) {
        return new Details(model, engines, time, keys, figures, storedWarnings, other, compared);
    }

    Details withCompared(Compared counts) {
        return new Details(model, engines, time, keys, figures, storedWarnings, reason, counts);
    }

    Details withFigure(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(figures);
        more.put(name, value);
        return new Details(model, engines, time, keys, more, storedWarnings, reason, compared);
    }

    Details withWarnings(StoredWarnings others) {
        return new Details(model, engines, time, keys, figures, others, reason, compared);
    }
}
