package dev.ordeal.results.report.requests;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/// The calls that touched what a check complains about. [DamageTracer] finds them. They are no explanation yet.
///
/// @param rows those of the evidence whose values were traced
/// @param operations those for which the calls were made, and those that the evidence names
/// @param writes the calls that wrote the rows, or the total
/// @param touches all calls with the values of the rows or of the operations, in the order of time
/// @param isComplete whether the damage existed after the last write. Work that is missing may have been lost later
/// @param remarks what the record shows about these calls
public record Damage(
        List<JsonNode> rows,
        List<Operation> operations,
        List<ServiceCall> writes,
        List<ServiceCall> touches,
        boolean isComplete,
        List<String> remarks) {
    public static final Damage NONE =
            new Damage(List.of(), List.of(), List.of(), List.of(), false, List.of());

    public boolean isEmpty() {
        return operations.isEmpty() && touches.isEmpty();
    }

    /// 0 if the fault was in force during these calls.
    public long distanceTo(Timeline.Strike strike) {
        LongSummaryStatistics times = times();
        return Math.max(
                0,
                Math.max(strike.fromNanos() - times.getMax(), times.getMin() - strike.toNanos()));
    }

    /// From the beginning of the first operation to the last call.
    public LongSummaryStatistics times() {
        return LongStream.concat(
                        operations.stream().mapToLong(Operation::invokedNanos),
                        touches.stream()
                                .flatMapToLong(
                                        call -> LongStream.of(call.sentNanos(), call.lastNanos())))
                .summaryStatistics();
    }
}
