package dev.ordeal.checker.history;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Finds out whether the releases of a semaphore name a number of permits, or the token that an `acquire` answered. A token is replaced
/// by the number of permits that were acquired with it.
final class Permits {
    private record Token(int key, int value) {}

    private Permits() {}

    /// Changes the arguments of releases, and returns whether they were tokens.
    static boolean replaceTokens(Columns columns) {
        Values values = columns.values;
        int acquire = columns.names.find("acquire");
        int release = columns.names.find("release");
        int one = values.ofLong(1);
        Map<Token, Integer> permits = new HashMap<>();
        Map<Integer, Integer> replacements = new HashMap<>();
        Set<Integer> counts = new HashSet<>(Set.of(one));
        Set<Integer> named = new HashSet<>();
        for (int i = 0; i < columns.size; i++) {
            int argument = columns.argument[i];
            if (columns.f[i] == acquire) {
                int count = values.isLong(argument) ? argument : one;
                counts.add(count);
                permits.put(new Token(columns.key[i], findToken(values, columns.result[i])), count);
            } else if (columns.f[i] == release && values.isLong(argument)) {
                Integer count = permits.get(new Token(columns.key[i], argument));
                replacements.put(i, count == null ? one : count);
                if (count != null) {
                    named.add(argument);
                }
            }
        }
        // A number that some acquire asked for is no proof of tokens: an answer may repeat it.
        if (counts.containsAll(named)) {
            return false;
        }
        replacements.forEach((i, count) -> columns.argument[i] = count);
        return true;
    }

    private static int findToken(Values values, int answer) {
        return values.isMap(answer) && values.get(answer) instanceof Map<?, ?> map
                ? values.of(map.get("token"))
                : answer;
    }
}
