package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.WordsForNothing;
import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Takes a value that was read for the one that was written, if they differ only in their spelling: the text `"5"` and the number 5, or
/// `(nil)` and nothing. JSON, SQL and many stores turn one into the other, which is no violation. Where both were written to a key, they stay
/// as they are; but a store that increments a key decides itself what it keeps there, so that they are one, unless its answers have both
/// too. The keys `7` and `"7"` are one. [Import.Conventions#strictTypes] keeps all numbers and texts apart. [ValuePlaces] says which parts
/// of an answer are values.
final class Spellings {
    /// Operations whose answers are numbers or tokens, and no values.
    private static final Set<String> COUNTS =
            Set.of("size", "len", "is-empty", "contains", "acquire", "lock", "generate", "send");

    private final Columns columns;
    private final Values values;
    private final Steps steps;

    /// The values in arguments, without lists.
    private final BitSet written = new BitSet();

    /// The keys to which numbers were written, or texts that look like numbers; each with its number plus one.
    private final BitSet numbers = new BitSet();

    private final BitSet texts = new BitSet();

    /// The same for what was read.
    private final BitSet numbersRead = new BitSet();

    private final BitSet textsRead = new BitSet();

    /// The keys plus one that are incremented.
    private final BitSet summed = new BitSet();

    /// What was written to which key: the key plus one, and the value; sorted.
    private long[] writes = new long[16];

    private int writeCount;

    /// Keys that are numbers, and the texts that were also used for them.
    private final Map<Integer, Integer> sameKeys = new HashMap<>();

    /// Whether any text that looks like a number was written.
    private boolean numberTexts;

    private boolean accounts;
    private boolean respelled;
    private boolean nothing;

    private Spellings(Columns columns) {
        this.columns = columns;
        this.values = columns.values;
        this.steps = new Steps(values);
    }

    /// Changes keys and results, and returns notes about what was spelled otherwise.
    static List<String> unify(Columns columns) {
        if (columns.how.vocabulary().wholeCalls()) {
            return List.of();
        }
        Spellings spellings = new Spellings(columns);
        if (!columns.how.conventions().strictTypes()) {
            spellings.unifyKeys();
        }
        if (spellings.readsOthers()) {
            spellings.unifyResults();
        }
        List<String> notes = new ArrayList<>();
        if (!spellings.sameKeys.isEmpty()) {
            notes.add(
                    "some keys are numbers and also texts: 7 and \"7\" were taken to be the same");
        }
        if (spellings.respelled) {
            notes.add(
                    "some numbers were read as texts, or texts as numbers: \"5\" and 5 were taken to be the same");
        }
        if (spellings.nothing) {
            notes.add(
                    "words such as \"not found\" and \"(nil)\", which nobody wrote, were taken for absent");
        }
        return Collections.unmodifiableList(notes);
    }

    private void unifyKeys() {
        BitSet keys = new BitSet();
        boolean numbered = false;
        for (int i = 0; i < columns.size; i++) {
            if (columns.key[i] >= 0) {
                keys.set(columns.key[i]);
            }
            steps.keys(columns.argument[i], keys);
            steps.keys(columns.result[i], keys);
        }
        for (int key = keys.nextSetBit(0); key >= 0 && !numbered; key = keys.nextSetBit(key + 1)) {
            numbered = values.isLong(key);
        }
        for (int key = keys.nextSetBit(0); key >= 0; key = keys.nextSetBit(key + 1)) {
            if (numbered && values.isNumberText(key) && keys.get(number(key))) {
                sameKeys.put(number(key), key);
            }
        }
        for (int i = 0; i < columns.size && !sameKeys.isEmpty(); i++) {
            columns.key[i] = sameKeys.getOrDefault(columns.key[i], columns.key[i]);
            columns.argument[i] = steps.withKeys(columns.argument[i], sameKeys);
            columns.result[i] = steps.withKeys(columns.result[i], sameKeys);
        }
    }

    /// Collects what was written, and returns whether anything else was read that may be another spelling of it.
    private boolean readsOthers() {
        ValuePlaces arguments = visiting((value, key) -> written.set(value));
        for (int i = 0; i < columns.size; i++) {
            String f = f(i);
            accounts |= f.equals("transfer");
            arguments.replaceInArgument(f, columns.argument[i], columns.key[i]);
        }
        boolean someNumbers = false;
        for (int one = written.nextSetBit(0); one >= 0; one = written.nextSetBit(one + 1)) {
            numberTexts |= values.isNumberText(one);
            someNumbers |= values.isLong(one);
        }
        // A version may be the only number that was read as a text.
        boolean others =
                (numberTexts && (accounts || someNumbers))
                        || columns.how.model().matches("(versioned|revision)-.*");
        for (int i = 0; i < columns.size && !others; i++) {
            int value = steps.last(columns.result[i]);
            others =
                    value > Values.ABSENT
                            && !written.get(value)
                            && (numberTexts || values.isText(value));
        }
        return others;
    }

    /// Passes each value to the sink, and replaces none.
    private ValuePlaces visiting(Steps.Sink sink) {
        return new ValuePlaces(
                values,
                columns.how,
                (part, key) -> {
                    steps.written(part, key, sink);
                    return part;
                },
                number -> number);
    }

    /// Gives each value the spelling in which it was written.
    ///
    /// @param reads whether a word may stand for nothing
    private ValuePlaces respelling(boolean reads) {
        return new ValuePlaces(
                values,
                columns.how,
                (part, partKey) ->
                        steps.replaced(part, partKey, (value, key) -> asWritten(value, key, reads)),
                number -> asNumber(number, Values.NONE));
    }

    private void unifyResults() {
        ValuePlaces arguments = visiting(this::look);
        ValuePlaces answers = visiting(this::lookAtAnswer);
        for (int i = 0; i < columns.size; i++) {
            if (isSum(i)) {
                summed.set(columns.key[i] + 1);
            } else {
                arguments.replaceInArgument(f(i), columns.argument[i], columns.key[i]);
                answers.replaceInAnswer(
                        f(i), columns.argument[i], columns.result[i], columns.key[i]);
            }
        }
        Arrays.sort(writes, 0, writeCount);
        Set<String> reading = columns.how.vocabulary().asking();
        for (int i = 0; i < columns.size; i++) {
            String f = f(i);
            if (accounts) {
                columns.argument[i] = steps.replaced(columns.argument[i], 0, this::asNumber);
                columns.result[i] = steps.replaced(columns.result[i], 0, this::asNumber);
            } else if (isFree(columns.key[i])) {
                columns.argument[i] = steps.replaced(columns.argument[i], 0, this::asSum);
            }
            if (!accounts && !COUNTS.contains(f)) {
                // The table of answers has read the words that stand alone.
                boolean reads = reading.contains(f) && !values.isText(columns.result[i]);
                columns.result[i] =
                        respelling(reads)
                                .replaceInAnswer(
                                        f, columns.argument[i], columns.result[i], columns.key[i]);
            }
        }
    }

    private boolean isSum(int i) {
        return f(i).equals("increment") || f(i).equals("decrement");
    }

    /// Whether a store may turn numbers into texts, and texts into numbers.
    private boolean isFree(int key) {
        int k = key + 1;
        boolean differ = numbers.get(k) && texts.get(k) && numbersRead.get(k) && textsRead.get(k);
        return summed.get(k) && !differ;
    }

    private String f(int i) {
        return String.valueOf(columns.names.get(columns.f[i]));
    }

    private void lookAtAnswer(int value, int key) {
        numbersRead.set(key + 1, numbersRead.get(key + 1) || values.isLong(value));
        textsRead.set(key + 1, textsRead.get(key + 1) || values.isNumberText(value));
    }

    private void look(int value, int key) {
        if (writeCount == writes.length) {
            writes = Arrays.copyOf(writes, 2 * writeCount);
        }
        writes[writeCount++] = pair(value, key);
        if (values.isLong(value)) {
            numbers.set(key + 1);
        } else if (values.isNumberText(value)) {
            texts.set(key + 1);
        }
    }

    private static long pair(int value, int key) {
        return ((long) (key + 1) << 32) | value;
    }

    private boolean isWritten(int value, int key) {
        return Arrays.binarySearch(writes, 0, writeCount, pair(value, key)) >= 0;
    }

    private int asNumber(int value, int key) {
        return values.isNumberText(value) ? other(value, number(value)) : value;
    }

    private int asSum(int value, int key) {
        return looksLikeSum(value) ? asNumber(value, key) : value;
    }

    /// Whether a store could print the number of this text so. `007` and `0.0` are texts, and differ from `7` and `0`.
    private boolean looksLikeSum(int value) {
        return values.isNumberText(value)
                && String.valueOf(values.get(number(value))).equals(values.get(value));
    }

    /// The number that a text looks like.
    private int number(int text) {
        String digits = String.valueOf(values.get(text));
        return digits.contains(".")
                ? values.of(new BigDecimal(digits))
                : values.ofLong(Long.parseLong(digits));
    }

    private int other(int value, int spelled) {
        if (columns.how.conventions().strictTypes()) {
            return value;
        }
        respelled |= value != spelled;
        return spelled;
    }

    private int asWritten(int value, int key, boolean reads) {
        boolean digits = values.isNumberText(value);
        if (isFree(key) && (looksLikeSum(value) || values.isLong(value))) {
            return asNumber(value, key);
        }
        if (value <= Values.ABSENT || isWritten(value, key)) {
            return value;
        }
        Object seen = values.get(value);
        if (digits || seen instanceof Long) {
            int spelled = digits ? number(value) : values.ofText(String.valueOf(seen));
            if (isWritten(spelled, key)) {
                return other(value, spelled);
            }
        }
        if (written.get(value)) {
            return value;
        }
        if (reads
                && WordsForNothing.isNothing(seen)
                && !columns.how.vocabulary().initial().contains(seen)) {
            nothing = true;
            return values.of(columns.how.nothing());
        }
        // Where only numbers were written, a text may be a sum, which nobody wrote.
        if (digits && !texts.get(key + 1)) {
            return other(value, number(value));
        }
        if (seen instanceof Long number && !numbers.get(key + 1)) {
            int text = values.ofText(number.toString());
            return written.get(text) ? other(value, text) : value;
        }
        return value;
    }
}
