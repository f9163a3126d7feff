package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.linear.Part;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds elements that a queue or stack has lost, also behind an earlier violation of its order.
final class QueueLosses {
    private QueueLosses() {}

    /// Finds the last removal that found nothing, with more elements that nobody got than unanswered removals can have taken.
    static Optional<List<Integer>> findCore(History history, Part part) {
        Operation first = history.operation(part.operation(0));
        if (!Queues.adds(first) && !Queues.takes(first)) {
            return Optional.empty();
        }
        List<Operation> operations =
                IntStream.range(0, part.size())
                        .map(part::operation)
                        .mapToObj(history::operation)
                        .toList();
        Operation empty =
                operations.reversed().stream()
                        .filter(Queues::foundNothing)
                        .findFirst()
                        .orElse(null);
        if (empty == null
                || !operations.stream().allMatch(it -> Queues.adds(it) || Queues.takes(it))) {
            return Optional.empty();
        }
        List<Operation> takes = operations.stream().filter(Queues::takes).toList();
        Set<Object> taken =
                takes.stream().flatMap(it -> Core.seen(it).stream()).collect(Collectors.toSet());
        long unanswered = takes.stream().filter(it -> Core.seen(it).isEmpty()).count();
        List<Integer> missing =
                operations.stream()
                        .filter(it ->
                                Queues.adds(it) && !taken.contains(Core.orAbsent(it.argument())))
                        .map(Operation::index)
                        .filter(add -> history.returnRank(add) < history.invokeRank(empty.index()))
                        .limit(unanswered + 1)
                        .toList();
        return missing.size() > unanswered
                ? Optional.of(Stream.concat(missing.stream(), Stream.of(empty.index())).toList())
                : Optional.empty();
    }
}
