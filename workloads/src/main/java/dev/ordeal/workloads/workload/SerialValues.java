package dev.ordeal.workloads.workload;

import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.OwnLoad;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// Makes the drawn values of a serial episode fresh. Equal episodes draw the same values, which would collide wherever they serve as ids.
/// So these get the number of their key, which the check knows how to replace.
public final class SerialValues {
    /// A range of ids has a fixed number of digits. Amounts begin lower, and must be the same for all keys, since they are added up.
    private static final long LEAST_ID = 100_000;

    private SerialValues() {}

    /// The same operation with fresh ids and texts, and with the second key of its episode.
    ///
    /// @param kinds among them is that of the operation
    /// @param role see [SerialKeys#value]
    public static Operation of(Operation drawn, List<OwnLoad.Kind> kinds, int role) {
        if (!(drawn.argument() instanceof Map<?, ?> fields)) {
            return drawn;
        }
        String key = drawn.requiredKey();
        boolean isOfFirstKey = SerialKeys.firstKey(key).equals(key);
        String unique = isOfFirstKey ? SerialKeys.value(key, role) : key.substring(1);
        Map<Object, Object> fresh = new LinkedHashMap<>(fields);
        kinds.stream()
                .filter(kind -> kind.name().equals(drawn.f()))
                .flatMap(kind -> kind.values().entrySet().stream())
                .forEach(value ->
                        fresh.computeIfPresent(
                                value.getKey(),
                                (name, old) ->
                                        switch (value.getValue()) {
                                            case OwnLoad.Drawn.OtherKey() ->
                                                    isOfFirstKey
                                                            ? SerialKeys.secondKey(key)
                                                            : SerialKeys.firstKey(key);
                                            case OwnLoad.Drawn.Between range ->
                                                    id(range, unique).orElse(old);
                                            case OwnLoad.Drawn.Text text ->
                                                    beginningWith(unique + "x", old.toString());
                                            case OwnLoad.Drawn.OneOf choices -> old;
                                        }));
        return drawn.with(fresh);
    }

    /// The unique value, with as many zeros as bring it into the range.
    private static Optional<Object> id(OwnLoad.Drawn.Between range, String unique) {
        return LongStream.iterate(Long.parseLong(unique), id -> 10 * id)
                .limit(11)
                .filter(id ->
                        range.least() >= LEAST_ID
                                && range.least() <= id / 10 * 9
                                && id / 7 * 8 <= range.most())
                .<Object>mapToObj(Long::valueOf)
                .findFirst();
    }

    /// The text keeps its length.
    private static String beginningWith(String prefix, String text) {
        return text.codePointCount(0, text.length()) < prefix.length()
                ? text
                : prefix + text.substring(text.offsetByCodePoints(0, prefix.length()));
    }
}
