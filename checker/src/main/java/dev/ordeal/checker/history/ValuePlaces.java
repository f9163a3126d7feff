package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.history.Steps.Replacement;
import java.util.Map;
import java.util.Set;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;

/// Tells the values in an argument or an answer from the revisions, versions, offsets and counts beside them. Only values may be
/// [respelled][Spellings]: the revision 2 has nothing to do with the text `"2"` that a client wrote.
final class ValuePlaces {
    /// The operations of etcd's own tests. Their requests and responses are Go structs, in which every field has one type.
    private static final Set<String> ETCD_REQUESTS =
            Set.of("txn", "range", "compact", "leaseGrant", "leaseRevoke");

    /// The names of operations and fields that answer or hold a number of the store's own.
    private static final String NUMBERS =
            Fields.REVISION + "|" + Fields.CHANGED + "|createrevision|count|length|offset|index";

    private final Values values;
    private final Import how;
    private final Replacement ofValues;
    private final IntUnaryOperator ofNumbers;

    /// @param ofValues replaces a part that consists of values, given its key
    /// @param ofNumbers replaces a part that a built-in model needs as a number
    ValuePlaces(Values values, Import how, Replacement ofValues, IntUnaryOperator ofNumbers) {
        this.values = values;
        this.how = how;
        this.ofValues = ofValues;
        this.ofNumbers = ofNumbers;
    }

    /// Returns an operation's argument with its parts replaced.
    int replaceInArgument(String f, int argument, int key) {
        boolean hasNoValues =
                isEtcdRequest(f, argument)
                        || (how.model().equals("watch") && f.equals("watch"))
                        || (how.model().equals("etcd") && f.endsWith("range"));
        return hasNoValues ? argument : replace(f, argument, key);
    }

    /// Returns the answer to a request with this argument, with its parts replaced.
    int replaceInAnswer(String f, int argument, int answer, int key) {
        if (answer == Values.NONE || isEtcdRequest(f, argument)) {
            return answer;
        }
        if (values.isLong(answer) && answer != argument && answersNoValue(f)) {
            return answer;
        }
        return switch (how.model()) {
            case "log" -> replaceInLog(answer, key);
            case "etcd" -> f.equals("range") ? replaceInRange(answer) : replace(f, answer, key);
            default -> replace(f, answer, key);
        };
    }

    private boolean isEtcdRequest(String f, int argument) {
        return values.isMap(argument) && ETCD_REQUESTS.contains(f);
    }

    private boolean answersNoValue(String f) {
        return Reply.usual(f) == Reply.RECEIPT || Fields.matches(f, NUMBERS);
    }

    private int replace(String f, int whole, int key) {
        boolean isPair = values.isList(whole) && values.listSize(whole) == 2;
        boolean isCustom = !how.vocabulary().replies().containsKey(f);
        return switch (how.model()) {
            case "versioned-register", "revision-register" ->
                    isPair ? replaceInPair(whole, 0, key) : ofValues.of(whole, key);
            case "versioned-put" ->
                    isPair ? replaceInPair(whole, 1, key) : replaceInFields(whole, key, ofNumbers);
            case "etcd", "watch" ->
                    hasRevision(whole)
                            ? replaceInFields(whole, key, ofNumbers)
                            : ofValues.of(whole, key);
            default ->
                    isCustom
                            ? replaceInFields(whole, key, number -> number)
                            : ofValues.of(whole, key);
        };
    }

    private boolean hasRevision(int whole) {
        return values.isMap(whole)
                && values.get(whole) instanceof Map<?, ?> map
                && Fields.of(map).has(Fields.REVISION);
    }

    private int replaceInPair(int pair, int placeOfNumber, int key) {
        return replaceParts(
                pair,
                (place, part) ->
                        place == placeOfNumber
                                ? ofNumbers.applyAsInt(part)
                                : ofValues.of(part, key));
    }

    /// In a map, the name of each field says what it holds. A field with an unknown name may be a key with its value.
    private int replaceInFields(int map, int key, IntUnaryOperator numbers) {
        if (!values.isMap(map)) {
            return ofValues.of(map, key);
        }
        return replaceParts(
                map,
                (place, part) -> {
                    if (place % 2 == 0) {
                        return part;
                    }
                    int field = values.element(map, place - 1);
                    String name = Fields.plainName(String.valueOf(values.get(field)));
                    if (Fields.matches(name, NUMBERS)) {
                        return numbers.applyAsInt(part);
                    }
                    if (name.equals("kvs")) {
                        return replaceInRange(part);
                    }
                    boolean isValue = Fields.matches(name, Fields.VALUE);
                    return replaceInFields(part, isValue ? key : field, numbers);
                });
    }

    /// A range answers `[[key, value], …]`, a map by key, or such a list beside a revision.
    private int replaceInRange(int answer) {
        if (!values.isList(answer)) {
            return replaceInFields(answer, Values.NONE, ofNumbers);
        }
        return replaceParts(
                answer,
                (index, pair) ->
                        values.isList(pair) && values.listSize(pair) == 2
                                ? replaceParts(
                                        pair,
                                        (place, part) ->
                                                place == 0
                                                        ? part
                                                        : ofValues.of(
                                                                part, values.element(pair, 0)))
                                : pair);
    }

    /// A log answers `[offset, value]`: alone, in a list, or as the last part of a step `[send, key, …]`.
    private int replaceInLog(int answer, int key) {
        if (!values.isList(answer) || values.listSize(answer) == 0) {
            return ofValues.of(answer, key);
        }
        int first = values.element(answer, 0);
        if (values.listSize(answer) == 2 && (values.isLong(first) || values.isNumberText(first))) {
            return replaceInPair(answer, 0, key);
        }
        if (values.isText(first)) {
            return replaceParts(
                    answer,
                    (place, part) ->
                            place < 2 ? part : replaceInLog(part, values.element(answer, 1)));
        }
        return replaceParts(answer, (place, part) -> replaceInLog(part, key));
    }

    /// Replaces each part of a list or a map, given its place and the part.
    private int replaceParts(int whole, IntBinaryOperator replacement) {
        int[] parts = new int[values.listSize(whole)];
        boolean differs = false;
        for (int place = 0; place < parts.length; place++) {
            int part = values.element(whole, place);
            parts[place] = replacement.applyAsInt(place, part);
            differs |= parts[place] != part;
        }
        if (!differs) {
            return whole;
        }
        return values.isList(whole) ? values.ofList(parts, parts.length) : values.ofMap(parts);
    }
}
