package dev.ordeal.search.coverage;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The bytes at the beginning of a store's binary messages that only name a node, a term or an index. The kind of such a message has
/// its small first bytes, so without this mask each link and each term would have kinds of its own: `send 03100020 <64` and
/// `send 03200030 <64` both become `send 03?000?0 <64`.
///
/// The mask is learned once, from the survey of a failover, so that a message has the same kind in all tries.
///
/// @param positions counted from the first byte of a message
public record HeaderMask(@JsonValue List<Integer> positions) implements Serializable {
    public static final HeaderMask NONE = new HeaderMask(List.of());

    /// The kind of a binary message has a hex digit for each small byte, and a dot for each other. Words have neither digits nor dots.
    private static final Pattern BINARY =
            Pattern.compile(Event.SEND + " (?=\\w*[\\d.])[\\da-f.]+ <\\d+");

    private static final int FIRST_BYTE = Event.SEND.length() + 1;
    private static final char LARGE_BYTE = '.';

    /// One failover shows fewer types of message than this, so a byte with more values is a number.
    private static final int MAX_TYPES = 10;

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public HeaderMask {
        positions = List.copyOf(positions);
    }

    /// Learns the mask from the events of a survey.
    ///
    /// @param faultNanos the time of its first fault
    public static HeaderMask learn(List<Event> events, long faultNanos) {
        List<Event> messages =
                events.stream().filter(event -> BINARY.matcher(event.kind()).matches()).toList();
        List<Column> columns =
                IntStream.range(0, Shapes.TAG_BYTES)
                        .mapToObj(position -> Column.of(messages, position))
                        .toList();
        return new HeaderMask(
                columns.stream()
                        .filter(column ->
                                column.identifies(Event::machine)
                                        || column.identifies(Event::peer)
                                        || column.isTerm(faultNanos)
                                        || columns.stream().anyMatch(column::isPartOfIndex))
                        .map(Column::position)
                        .toList());
    }

    /// Returns the kind of an event without the masked bytes.
    public String apply(String kind) {
        if (positions.isEmpty() || !BINARY.matcher(kind).matches()) {
            return kind;
        }
        StringBuilder masked = new StringBuilder(kind);
        positions.stream()
                .filter(position -> hasByte(kind, position))
                .forEach(position -> masked.setCharAt(FIRST_BYTE + position, Shapes.ANY_BYTE));
        return masked.toString();
    }

    /// Merges the features that differ only in the masked bytes. Each keeps the time of the first.
    public Map<Feature, Long> apply(Map<Feature, Long> features) {
        Map<Feature, Long> merged = new LinkedHashMap<>();
        features.forEach((feature, nanos) ->
                merged.putIfAbsent(
                        feature.isMessage() ? feature.kind().of(apply(feature.subject())) : feature,
                        nanos));
        return merged;
    }

    private static boolean hasByte(String kind, int position) {
        return FIRST_BYTE + position < kind.indexOf(' ', FIRST_BYTE);
    }

    /// One byte of all messages that are long enough to have it.
    private record Column(List<Event> messages, int position, Set<Character> values) {
        static Column of(List<Event> all, int position) {
            List<Event> messages = all.stream().filter(it -> hasByte(it.kind(), position)).toList();
            return new Column(messages, position, countValues(messages, position).keySet());
        }

        private static Map<Character, Long> countValues(List<Event> messages, int position) {
            return messages.stream()
                    .collect(
                            Collectors.groupingBy(
                                    it -> it.kind().charAt(FIRST_BYTE + position),
                                    Collectors.counting()));
        }

        /// Lists the small values that at least a quarter of these messages have.
        private List<Character> listCommonValues(List<Event> some) {
            return countValues(some, position).entrySet().stream()
                    .filter(value ->
                            value.getKey() != LARGE_BYTE && 4 * value.getValue() >= some.size())
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /// Whether at least two of three or more nodes often have a value that no other has. A leader alone may have one for its requests.
        boolean identifies(Function<Event, String> nodeOf) {
            Map<String, List<Event>> byNode =
                    messages.stream().collect(Collectors.groupingBy(nodeOf));
            Map<Character, Integer> users = new HashMap<>();
            byNode.values()
                    .forEach(own ->
                            countValues(own, position)
                                    .keySet()
                                    .forEach(value -> users.merge(value, 1, Integer::sum)));
            long identified =
                    byNode.values().stream()
                            .filter(own ->
                                    listCommonValues(own).stream()
                                            .anyMatch(value -> users.getOrDefault(value, 0) == 1))
                            .count();
            return byNode.size() >= 3 && identified >= 2;
        }

        /// Whether the failover has replaced a common value with a new one for good. The types of message are the same before and after.
        boolean isTerm(long faultNanos) {
            List<Event> before = messages.stream().filter(it -> it.nanos() < faultNanos).toList();
            List<Event> last =
                    messages.subList(
                            messages.size() - (messages.size() - before.size()) / 4,
                            messages.size());
            return !countValues(last, position).keySet().containsAll(listCommonValues(before))
                    && !countValues(before, position).keySet().containsAll(listCommonValues(last));
        }

        /// Whether the other column is the lowest byte of an index, and this is the same or the next higher one, which is still 0.
        boolean isPartOfIndex(Column other) {
            int distance = Math.abs(position - other.position);
            return other.values.size() > MAX_TYPES
                    && (distance == 0 || (distance == 1 && values.equals(Set.of('0'))));
        }
    }
}
