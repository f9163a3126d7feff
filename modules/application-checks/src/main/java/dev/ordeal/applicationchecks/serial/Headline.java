package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.Field.Aspect;
import dev.ordeal.applicationchecks.serial.KeyHistory.Answer;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Says how an episode contradicts the two serial results that its report shows. It quotes a serial result only with a field in which
/// that differs from what happened.
///
/// @param serial a reference for each of the two results
/// @param cells of these results, and of the episode
/// @param leftOver the lists that still have entries which the serial results lack
record Headline(
        Pair pair, KeyHistory episode, List<KeyHistory> serial, Cells cells, List<Field> leftOver) {
    /// @param fields those that differ, the most telling first
    Anomaly.Contradiction of(List<Field> fields) {
        List<Field> quoted = contradicting(fields);
        if (quoted.isEmpty()
                && pair.isRace()
                && areBothDone(episode)
                && areBothDone(serial.getFirst()) != areBothDone(serial.getLast())) {
            // The data is that of the order in which a request is refused.
            return against(areBothDone(serial.getFirst()) ? 0 : 1).of(fields);
        }
        Optional<DamagedList> list = quoted.stream().findFirst().flatMap(this::listOf);
        List<String> happened = new ArrayList<>(List.of(outcome()));
        if (!pair.sequel().isEmpty()) {
            happened.add(pair.sequel().getLast().name() + " followed");
        }
        List<String> otherwise = new ArrayList<>(refusal().stream().toList());
        if (quoted.size() == 1
                && list.filter(one -> isTooLong(one, quoted.getFirst())).isPresent()) {
            String path = quoted.getFirst().path();
            int longest = longest(quoted.getFirst());
            happened.add(
                    "%s has %s %s (%s)"
                            .formatted(
                                    list.get().owner(),
                                    list.get().elements().size(),
                                    path.substring(path.lastIndexOf('/') + 1),
                                    path));
            otherwise.add("none has more than " + longest);
        } else if (!quoted.isEmpty()) {
            happened.add(quoted.stream().map(this::fact).collect(Collectors.joining(" and ")));
            if (quoted.size() == 1 || otherwise.isEmpty()) {
                otherwise.add(results(quoted));
            }
        }
        return new Anomaly.Contradiction(
                "%s. %s, %s"
                        .formatted(
                                String.join(", and ", happened),
                                comparison(),
                                otherwise.isEmpty()
                                        ? "no order gives these answers with this data"
                                        : String.join(", and ", otherwise)),
                list.map(DamagedList::rows).orElse(List.of()),
                areBothDone(episode));
    }

    Anomaly.Contradiction ofServerError() {
        return new Anomaly.Contradiction(
                "%s. %s, no request gets that error".formatted(outcome(), comparison()),
                List.of(),
                false);
    }

    private Headline against(int column) {
        return new Headline(
                pair,
                episode,
                List.of(serial.get(column)),
                new Cells(
                        List.of(cells.columns().get(column), cells.columns().getLast()),
                        cells.key()),
                leftOver);
    }

    private String comparison() {
        if (pair.isRace()) {
            return serial.size() > 1 ? "One at a time" : "If both succeed one at a time";
        }
        return switch (pair.purpose()) {
            case REPEAT -> "After one copy";
            case WITH_JOB -> "Without the delay";
            case ALL_WORKERS -> "With only one worker";
            default -> "Without the fault";
        };
    }

    /// One field that differs from both results, or else one for each. None if the data equals one of them.
    private List<Field> contradicting(List<Field> fields) {
        List<List<Field>> byResult =
                IntStream.range(0, serial.size())
                        .mapToObj(column ->
                                fields.stream().filter(field -> differs(field, column)).toList())
                        .toList();
        if (byResult.stream().anyMatch(List::isEmpty)) {
            return List.of();
        }
        return byResult.getFirst().stream()
                .filter(byResult.getLast()::contains)
                .findFirst()
                .map(List::of)
                .orElseGet(() ->
                        fields.stream()
                                .filter(field ->
                                        byResult.stream()
                                                .anyMatch(own -> own.getFirst().equals(field)))
                                .toList());
    }

    private boolean differs(Field field, int column) {
        List<String> texts = cells.brief(field);
        return !texts.get(column).equals(texts.getLast());
    }

    private Optional<DamagedList> listOf(Field field) {
        return DamagedList.of(field, episode, cells.columns().subList(0, serial.size()));
    }

    /// Whether it can be told as "order 7 has 2 payments".
    private boolean isTooLong(DamagedList list, Field field) {
        return field.aspect() == Aspect.LENGTH
                && !list.owner().isEmpty()
                && !field.path().endsWith(Field.ELEMENTS)
                && list.elements().size() > Math.max(1, longest(field));
    }

    private String outcome() {
        Sent first = episode.first();
        Sent second = episode.second();
        if (pair.purpose() == Purpose.REPEAT) {
            return "the second copy " + ended(second);
        }
        if (pair.countsOnce()) {
            return first.actor().name() + " " + ended(first);
        }
        if (pair.isRetry()) {
            return areBothDone(episode) ? "both attempts succeeded" : "the retry " + ended(second);
        }
        if (areBothDone(episode)) {
            return pair.variant() == Variant.IDENTICAL
                    ? "the same request was sent twice, both succeeded"
                    : "both requests succeeded";
        }
        boolean areAlike = first.actor().name().equals(second.actor().name());
        return "%s %s, %s %s"
                .formatted(
                        areAlike ? "one request" : first.actor().name(),
                        ended(first),
                        areAlike ? "the other" : second.actor().name(),
                        ended(second));
    }

    private static String ended(Sent sent) {
        return switch (sent.answer()) {
            case DONE -> "succeeded";
            case REFUSED -> "was refused";
            case ERROR, NONE -> "got " + sent.answerText();
        };
    }

    /// Empty unless both requests of a race succeeded, and they do in neither order.
    private Optional<String> refusal() {
        if (!pair.isRace()
                || !areBothDone(episode)
                || serial.stream().anyMatch(Headline::areBothDone)) {
            return Optional.empty();
        }
        boolean isSecond = serial.stream().allMatch(order -> order.first().isDone());
        boolean isRefused =
                serial.stream()
                        .flatMap(order -> Stream.of(order.first(), order.second()))
                        .allMatch(sent -> sent.isDone() || sent.answer() == Answer.REFUSED);
        return Optional.of(
                (isSecond ? "the second" : "one of them") + (isRefused ? " is refused" : " fails"));
    }

    private static boolean areBothDone(KeyHistory requests) {
        return requests.first().isDone() && requests.second().isDone();
    }

    private String fact(Field field) {
        String value = cells.brief(field).getLast();
        RowsRead.Place place = RowsRead.Place.of(field.path()).orElse(null);
        if (place != null && leftOver.contains(field) && place.kind().equals(RowChange.ADDED)) {
            return "the table %s still has %s %s"
                    .formatted(place.table(), value, value.equals("1") ? "row" : "rows");
        }
        if (place != null) {
            return factOfTable(place, field.aspect(), value);
        }
        if (field.aspect() != Aspect.LENGTH) {
            return field.path() + " is " + value;
        }
        return "%s has %s %s"
                .formatted(field.path(), value, value.equals("1") ? "entry" : "entries");
    }

    private static String factOfTable(RowsRead.Place place, Aspect aspect, String value) {
        String kind = place.kind().equals(RowChange.ADDED) ? "new" : place.kind();
        if (aspect == Aspect.LENGTH) {
            return "the table %s has %s %s %s"
                    .formatted(place.table(), value, kind, value.equals("1") ? "row" : "rows");
        }
        if (place.column().isEmpty()) {
            return "the list of %s rows of %s is %s".formatted(kind, place.table(), value);
        }
        String column = place.table() + "." + place.column();
        return switch (place.kind()) {
            case RowChange.ADDED -> column + " is " + value;
            case RowChange.CHANGED -> "the change of " + column + " is " + value;
            default -> column + " of the removed rows is " + value;
        };
    }

    /// The most entries that any list at this field has in the serial results.
    private int longest(Field field) {
        return cells.columns().subList(0, serial.size()).stream()
                .flatMap(state -> state.at(field).stream())
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(0);
    }

    private String results(List<Field> fields) {
        List<String> alternatives =
                IntStream.range(0, serial.size())
                        .mapToObj(column ->
                                fields.stream()
                                        .map(field -> cells.brief(field).get(column))
                                        .collect(Collectors.joining(" and ")))
                        .distinct()
                        .toList();
        if (fields.size() > 1) {
            return "they are " + String.join(", or ", alternatives);
        }
        return (fields.getFirst().aspect() == Aspect.LENGTH ? "it has " : "it is ")
                + String.join(" or ", alternatives);
    }
}
