package dev.ordeal.cli.night;

import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The rates at which the combinations of a campaign go on after they have overloaded the machine. Thread-safe.
final class LoweredRates {
    private static final String OPTION = "--rate";

    private final Map<List<String>, Long> rates = new ConcurrentHashMap<>();

    /// Adopts the rate that the history of an undecided run suggests.
    ///
    /// @return empty if the machine was not overloaded, or the rate cannot go lower
    Optional<Long> lower(List<String> combination, double usedRate, History history) {
        Optional<Long> lower =
                Overload.in(history).map(Overload::rate).filter(rate -> rate < usedRate);
        lower.ifPresent(rate -> rates.put(combination, rate));
        return lower;
    }

    /// The arguments of a combination, with its lowered rate if it has one.
    List<String> applyTo(List<String> combination) {
        Long rate = rates.get(combination);
        if (rate == null) {
            return combination;
        }
        List<String> arguments = new ArrayList<>(combination);
        int option = arguments.indexOf(OPTION);
        if (option < 0) {
            arguments.addAll(List.of(OPTION, rate.toString()));
        } else {
            arguments.set(option + 1, rate.toString());
        }
        return arguments;
    }
}
