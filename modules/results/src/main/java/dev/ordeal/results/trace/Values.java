package dev.ordeal.results.trace;

import dev.ordeal.results.record.RecordedExchange;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The values in a text by which related requests can be recognized.
///
/// @param ids long words with a digit, such as UUIDs
/// @param fields short ones with their names: `"id": 7` in JSON and `id = 7` in SQL both give `id=7`
/// @param words all words with a digit
record Values(Set<String> ids, Set<String> fields, Set<String> words) {
    private static final Pattern WORD = Pattern.compile("[\\w-]++");
    private static final Pattern ASSIGNS = Pattern.compile("[\\\\\"'` ]*[:=][\\\\\"' ]*");
    private static final int MIN_ID = 8;

    static Values of(RecordedExchange exchange) {
        return of(exchange.request() + " " + exchange.response());
    }

    static Values of(String text) {
        Values values = new Values(new HashSet<>(), new HashSet<>(), new HashSet<>());
        String previous = "";
        int previousEnd = 0;
        for (Matcher match = WORD.matcher(text); match.find(); previousEnd = match.end()) {
            String word = match.group();
            if (word.chars().anyMatch(Character::isDigit)) {
                values.words.add(word);
                if (word.length() >= MIN_ID) {
                    values.ids.add(word);
                } else if (ASSIGNS.matcher(text).region(previousEnd, match.start()).matches()) {
                    values.fields.add(previous + "=" + word);
                }
            }
            previous = word;
        }
        return values;
    }

    /// A shared id counts 4, a shared field 2, and another shared word 1.
    int similarity(Values other) {
        return 3 * shared(ids, other.ids)
                + shared(fields, other.fields)
                + shared(words, other.words);
    }

    private static int shared(Set<String> some, Set<String> others) {
        return (int) some.stream().filter(others::contains).count();
    }
}
