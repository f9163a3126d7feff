package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.Anomaly.Kind;
import dev.ordeal.applicationchecks.serial.Anomaly.Row;
import dev.ordeal.applicationchecks.serial.Field.Aspect;
import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares the reads of one episode with all serial executions that could explain its answers.
final class Mismatch {
    private final Pair pair;
    private final References references;
    private final KeyHistory episode;
    private final State state;
    private final List<String> accepted;

    /// @param accepted the fields that may differ
    Mismatch(
            Pair pair,
            References references,
            KeyHistory episode,
            KeyHistory.Reads reads,
            List<String> accepted) {
        this.pair = pair;
        this.references = references;
        this.episode = episode;
        this.accepted = accepted;
        state = references.stateOf(episode, reads);
    }

    /// Empty if a serial execution explains the episode.
    Optional<Anomaly> anomaly() {
        List<List<Sent>> explaining = orders().stream().filter(this::hasSameSuccesses).toList();
        if (explaining.isEmpty() && !accepted.contains(SerialCheck.ANSWERS)) {
            return Optional.of(anomaly(Kind.BOTH_ACCEPTED, differences(orders())));
        }
        List<Field> fields = differences(explaining.isEmpty() ? orders() : explaining);
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(anomaly(kind(fields.getFirst()), fields));
    }

    /// For a race that has left the right data.
    Anomaly serverError() {
        return anomaly(Kind.SERVER_ERROR, List.of());
    }

    /// A request that did not succeed may count or not.
    private List<List<Sent>> orders() {
        Sent first = episode.first();
        Sent second = episode.second();
        if (pair.countsOnce()) {
            return first.isDone() ? List.of(List.of(first)) : List.of(List.of(first), List.of());
        }
        List<List<Sent>> orders =
                new ArrayList<>(List.of(List.of(first, second), List.of(second, first)));
        if (!first.isDone()) {
            orders.add(List.of(second));
        }
        if (!second.isDone()) {
            orders.add(List.of(first));
        }
        if (!first.isDone() && !second.isDone()) {
            orders.add(List.of());
        }
        return orders;
    }

    private List<Actor> sequence(List<Sent> order) {
        return pair.then(order.stream().map(Sent::actor).toArray(Actor[]::new));
    }

    /// Whether each request that succeeded also does so in this order. Deleting twice does no harm, and a retry may succeed again because
    /// the fault has undone the first attempt.
    private boolean hasSameSuccesses(List<Sent> order) {
        List<Sent> serial = references.of(sequence(order)).getFirst().requests();
        for (int i = 0; i < order.size() && pair.isRace(); i++) {
            Sent sent = order.get(i);
            if (sent.isDone()
                    && !sent.actor().request().deletes()
                    && !sent.actor().request().reads()
                    && !serial.get(pair.preparation().size() + i).isDone()) {
                return false;
            }
        }
        return true;
    }

    /// The differences from the nearest of these orders, beginning with those that no order has. Empty if one order matches.
    private List<Field> differences(List<List<Sent>> orders) {
        List<NavigableSet<Field>> byOrder =
                orders.stream()
                        .map(order -> differences(references.after(sequence(order))))
                        .toList();
        NavigableSet<Field> nearest =
                byOrder.stream().min(Comparator.comparingInt(NavigableSet::size)).orElseThrow();
        if (nearest.isEmpty()) {
            return List.of();
        }
        List<Field> impossible =
                nearest.stream()
                        .filter(field -> byOrder.stream().allMatch(other -> other.contains(field)))
                        .sorted(mostTellingFirst())
                        .toList();
        NavigableSet<Field> others = new TreeSet<>(mostTellingFirst());
        others.addAll(nearest);
        if (impossible.isEmpty()) {
            // A mixture of two orders is only recognizable with the fields of both.
            byOrder.stream().limit(2).forEach(others::addAll);
        }
        return withoutConsequences(
                Stream.concat(impossible.stream(), others.stream()).distinct().toList());
    }

    /// A long value, such as a URL, often only contains a short one.
    private Comparator<Field> mostTellingFirst() {
        State serial = references.after(pair.shown().getFirst());
        return Comparator.comparingInt(Mismatch::distanceFromUser)
                .thenComparing(Field.OUTER_FIRST)
                .thenComparingInt(field -> String.join("", serial.at(field)).length())
                .thenComparingInt(field -> field.path().length())
                .thenComparing(Field::path);
    }

    /// What a read shows comes first, so that comparing rows too changes no id. The rows of the key say more than those that all share.
    private static int distanceFromUser(Field field) {
        return RowsRead.Place.of(field.path())
                .map(place -> place.kind().equals(RowChange.CHANGED) ? 2 : 1)
                .orElse(0);
    }

    private NavigableSet<Field> differences(State serial) {
        NavigableSet<Field> fields = state.differences(serial);
        fields.removeIf(field ->
                field.isExcusedBy(accepted)
                        || (mayBeMissing(field.read()) && lacksEffects(field.read(), serial)));
        return fields;
    }

    private boolean mayBeMissing(String route) {
        return accepted.stream()
                .filter(line -> line.startsWith(SerialCheck.MISSING))
                .anyMatch(line ->
                        Field.isWithin(route, line.substring(SerialCheck.MISSING.length())));
    }

    private boolean lacksEffects(String read, State serial) {
        return pair.purpose().needsRecovery()
                && Field.isWithin(read, SerialCheck.OUTSIDE)
                && state.hasOnlyFewer(read, serial);
    }

    /// The routes that lack effects, if a serial execution explains all else. The crash of a store is one finding, whatever it loses.
    private List<String> missingEffects() {
        for (List<Sent> order :
                pair.purpose() == Purpose.STORE_CRASH ? List.<List<Sent>>of() : orders()) {
            State serial = references.after(sequence(order));
            List<String> reads = differences(serial).stream().map(Field::read).distinct().toList();
            if (reads.stream().allMatch(read -> lacksEffects(read, serial))) {
                return reads;
            }
        }
        return List.of();
    }

    /// Leaves out what is inside a list of another length or a missing object, and rows whose values already differ.
    private static List<Field> withoutConsequences(List<Field> fields) {
        return fields.stream()
                .filter(field ->
                        fields.stream()
                                .filter(other -> !other.equals(field))
                                .noneMatch(other -> explains(other, field)))
                .toList();
    }

    private static boolean explains(Field cause, Field field) {
        if (cause.isStructural() && field.isWithin(cause.path())) {
            return cause.compareTo(field) < 0;
        }
        return field.aspect() == Aspect.ROWS && cause.isWithin(field.path() + Field.ELEMENTS);
    }

    private Kind kind(Field field) {
        if (pair.purpose() == Purpose.STORE_CRASH) {
            return Kind.LOST_DATA;
        }
        List<State> serial = pair.shown().stream().map(references::after).toList();
        boolean isDuplicate =
                field.aspect() == Aspect.LENGTH
                        ? serial.stream()
                                .allMatch(other ->
                                        state.length(field) > Math.max(1, other.length(field)))
                        : serial.stream()
                                .allMatch(other ->
                                        state.repetitions(field) > other.repetitions(field));
        if (isDuplicate
                || field.aspect() == Aspect.DISTINCTNESS
                || pair.purpose() == Purpose.REPEAT) {
            return Kind.DUPLICATE;
        }
        if (pair.countsOnce()) {
            return references.after(pair.then()).at(field).equals(state.at(field))
                    ? Kind.LOST_UPDATE
                    : Kind.WRONG_STATE;
        }
        if (!episode.first().isDone() || !episode.second().isDone()) {
            return Kind.HALF_DONE;
        }
        boolean isAsAfterOne =
                Stream.of(pair.then(pair.a()), pair.then(pair.b()))
                        .anyMatch(
                                alone -> references.after(alone).at(field).equals(state.at(field)));
        return isAsAfterOne
                        && serial.stream()
                                .noneMatch(other -> other.at(field).equals(state.at(field)))
                ? Kind.LOST_UPDATE
                : Kind.WRONG_STATE;
    }

    /// Empty unless the words of its kind would mislead.
    private String nameOf(Kind kind, List<Field> fields) {
        if (kind == Kind.BOTH_ACCEPTED || kind == Kind.DUPLICATE || kind == Kind.LOST_DATA) {
            return "";
        }
        if (isLeftOver(fields.getFirst())) {
            return "not deleted";
        }
        // A read has no update to lose: it has kept an old value, usually in a cache.
        return kind == Kind.LOST_UPDATE
                        && (pair.a().request().reads() || pair.b().request().reads())
                ? "stale value"
                : "";
    }

    /// Whether a list still has entries from before the pair, which each serial order removes.
    private boolean isLeftOver(Field field) {
        return field.aspect() == Aspect.LENGTH
                && state.length(field) <= references.after(pair.then()).length(field)
                && pair.shown().stream()
                        .allMatch(order ->
                                references.after(order).length(field) < state.length(field));
    }

    /// Adds a field for each shown result that agrees with the episode in all of these, since a table of them would show no contradiction.
    private List<Field> againstBothResults(List<Field> fields) {
        List<Field> all = new ArrayList<>(fields);
        for (List<Actor> sequence : pair.shown()) {
            NavigableSet<Field> differing = differences(references.after(sequence));
            if (!all.isEmpty() && all.stream().noneMatch(differing::contains)) {
                differing.stream().min(mostTellingFirst()).ifPresent(all::add);
            }
        }
        return all;
    }

    private Row answers(String field, List<KeyHistory> serial, KeyHistory episode) {
        return new Row(
                field,
                Stream.concat(serial.stream(), Stream.of(episode))
                        .map(shown ->
                                (pair.countsOnce() ? "" : answer(shown.first()) + " and ")
                                        + answer(shown.second()))
                        .toList());
    }

    /// A status alone does not tell a success from a refusal.
    private static String answer(Sent sent) {
        return switch (sent.answer()) {
            case DONE -> "done";
            case REFUSED -> sent.status() < 300 ? "refused" : "refused (" + sent.answerText() + ")";
            case ERROR, NONE -> sent.answerText();
        };
    }

    private Anomaly anomaly(Kind kind, List<Field> differing) {
        List<Field> fields = againstBothResults(differing);
        List<KeyHistory> serial =
                pair.shown().stream().map(order -> references.of(order).getFirst()).toList();
        Cells cells =
                new Cells(
                        Stream.concat(
                                        pair.shown().stream().map(references::after),
                                        Stream.of(state))
                                .toList(),
                        episode.key());
        List<Row> rows = new ArrayList<>();
        if (kind == Kind.BOTH_ACCEPTED) {
            rows.add(answers(SerialCheck.ANSWERS, serial, episode));
        } else if (kind == Kind.SERVER_ERROR) {
            rows.add(answers(SerialCheck.SERVER_ERRORS, serial, episode));
        }
        fields.forEach(field -> rows.add(new Row(field.path(), cells.of(field))));
        Headline headline =
                new Headline(
                        pair,
                        episode,
                        serial,
                        cells,
                        fields.stream().filter(this::isLeftOver).toList());
        List<Integer> operations = new ArrayList<>();
        operations.add(episode.first().operation().index());
        operations.add(episode.second().operation().index());
        episode.rounds().getLast().operations().stream()
                .filter(read ->
                        Field.isWithin(rows.getFirst().field(), KeyHistory.Reads.nameOf(read)))
                .forEach(read -> operations.add(read.index()));
        return new Anomaly(
                pair.name(),
                pair.variant(),
                rows.getFirst().field(),
                kind,
                false,
                List.of(episode.key()),
                episode.fault(),
                operations,
                pair.headings(),
                rows,
                kind == Kind.SERVER_ERROR
                        ? headline.ofServerError()
                        : headline.of(fields)
                                .named(nameOf(kind, fields))
                                .ofMissingEffects(missingEffects()));
    }
}
