package dev.ordeal.search.guided;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.planning.Observation;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// What a search keeps of a try.
///
/// @param observation with only those behaviours that no earlier try had
/// @param known the numbers of the others, as a set of bits in Base64
/// @param times by their numbers, when the try showed those of them for which the corpus wants its plan
record CoverageDelta(
        Observation observation,
        String known,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                Map<Integer, Long> times) {
    private static final int MOST_BEHAVIOURS = 30_000;

    /// Messages that begin with random ids have new shapes without end, which would leave no room for other behaviours.
    private static final int MOST_MESSAGES = 1_000;

    /// @param wantsPlan whether the corpus wants the plan of this try for a known feature that it shows at this time
    static CoverageDelta of(
            Observation observation,
            Map<Feature, Integer> numbers,
            BiPredicate<Feature, Long> wantsPlan) {
        boolean hasRoom = numbers.size() < MOST_BEHAVIOURS;
        boolean hasRoomForMessages =
                hasRoom
                        && numbers.keySet().stream().filter(Feature::isMessage).count()
                                < MOST_MESSAGES;
        BitSet known = new BitSet();
        Map<Integer, Long> times = new TreeMap<>();
        Map<Feature, Long> news = new LinkedHashMap<>();
        observation
                .behaviours()
                .forEach((feature, nanos) -> {
                    Integer number = numbers.get(feature);
                    if (number != null) {
                        known.set(number);
                        if (nanos != Features.NO_TIME && wantsPlan.test(feature, nanos)) {
                            times.put(number, nanos);
                        }
                    } else if (feature.isAssertion()
                            || (feature.isMessage() ? hasRoomForMessages : hasRoom)) {
                        news.put(feature, nanos);
                    }
                });
        return new CoverageDelta(
                observation.with(news),
                Base64.getEncoder().encodeToString(known.toByteArray()),
                times);
    }

    IntStream knownNumbers() {
        return BitSet.valueOf(Base64.getDecoder().decode(known)).stream();
    }
}
