package com.example;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.CheckFamily;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// A check of another jar.
public final class Visited implements CheckFamily {
    @Override
    public Optional<Check> named(String name) {
        Check check =
                Check.of(
                        "visited",
                        (record, bounds) -> {
                            var history = record.history();
                            long answered =
                                    IntStream.range(0, history.size())
                                            .filter(i -> history.outcome(i) == Outcome.OK)
                                            .count();
                            return new Finding(
                                    "visited",
                                    new Verdict.Valid("somebody was answered"),
                                    Map.of("answered", answered));
                        });
        return name.equals("visited") ? Optional.of(check) : Optional.empty();
    }
}
