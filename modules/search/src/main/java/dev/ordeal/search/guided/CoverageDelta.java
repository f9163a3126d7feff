package dev.ordeal.search.guided;

import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.planning.Observation;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// What a search keeps of a try.
///
/// @param observation with only those behaviours that no earlier try had
/// @param known the numbers of the others, as a set of bits in Base64
record CoverageDelta(Observation observation, String known) {
    private static final int MOST_BEHAVIOURS = 30_000;

    /// Messages that begin with random ids have new shapes without end, which would leave no room for other behaviours.
    private static final int MOST_MESSAGES = 1_000;

    static CoverageDelta of(Observation observation, Map<Feature, Integer> numbers) {
        boolean hasRoom = numbers.size() < MOST_BEHAVIOURS;
        boolean hasRoomForMessages =
                hasRoom
                        && numbers.keySet().stream().filter(Feature::isMessage).count()
                                < MOST_MESSAGES;
        BitSet known = new BitSet();
        Map<Feature, Long> news = new LinkedHashMap<>();
        observation
                .behaviours()
                .forEach((feature, nanos) -> {
                    Integer number = numbers.get(feature);
                    if (number != null) {
                        known.set(number);
                    } else if (feature.isAssertion()
                            || (feature.isMessage() ? hasRoomForMessages : hasRoom)) {
                        news.put(feature, nanos);
                    }
                });
        return new CoverageDelta(
                observation.with(news), Base64.getEncoder().encodeToString(known.toByteArray()));
    }

    IntStream knownNumbers() {
        return BitSet.valueOf(Base64.getDecoder().decode(known)).stream();
    }
}
