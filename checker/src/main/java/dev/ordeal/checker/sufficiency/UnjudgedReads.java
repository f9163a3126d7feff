package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.checker.events.HttpOutcomes.HttpOutcome;
import dev.ordeal.checker.events.HttpOutcomes.Period;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.checker.linear.Plural;
import java.util.List;
import java.util.Optional;

/// Finds reads of a built-in workload that a healthy system has answered, but whose answer the description gives no meaning. No
/// check sees such an answer, and it may be that of a lost write.
final class UnjudgedReads {
    private UnjudgedReads() {}

    /// Returns the doubt with its remedy; empty if there is no such read.
    static Optional<String> findDoubt(History history) {
        List<HttpOutcome> reads =
                HttpOutcomes.in(history).stream()
                        .filter(http -> http.isError() && http.period() == Period.WITHOUT_FAULT)
                        .filter(http ->
                                http.step() != Responses.LOGIN && isAboutData(http.status()))
                        .filter(http -> history.f(http.operation()).equals("read"))
                        .filter(http -> history.outcome(http.operation()) == Outcome.UNKNOWN)
                        .toList();
        return reads.stream()
                .findFirst()
                .map(first ->
                        "%s got an answer that the description does not explain (%s), which may hide a lost write: correct the result of the read, or list that answer under  absent"
                                .formatted(Plural.plain(reads.size(), "read"), first.statusText()));
    }

    /// Whether a status says something about the data that was read. All others say that the request was not served.
    private static boolean isAboutData(int status) {
        return status / 100 == 2 || status == 404 || status == 410;
    }
}
