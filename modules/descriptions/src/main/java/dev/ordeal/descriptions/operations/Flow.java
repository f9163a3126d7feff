package dev.ordeal.descriptions.operations;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// An operation as a sequence of HTTP requests. What a step keeps from its response is a variable for the later ones.
public record Flow(List<Step> steps) implements Call {
    /// Among the kept values in the history, the name of what `result` selects.
    public static final String RESULT = "result";

    /// One request of a flow.
    ///
    /// @param keep by name; under [#RESULT], a result that no JSON pointer selects
    /// @param changes whether the request may change something
    public record Step(HttpCall call, Map<String, Keep> keep, boolean changes, Twice twice) {
        Step once() {
            return new Step(call, keep, changes, Twice.NEVER);
        }

        Step withPointers(Variables variables) {
            Map<String, Keep> filled = new LinkedHashMap<>(keep);
            filled.computeIfPresent(
                    RESULT,
                    (name, result) ->
                            new Keep(
                                    result.source(),
                                    variables.fillPointer(result.place()),
                                    result.pattern()));
            return new Step(call.withPointers(variables), filled, changes, twice);
        }

        boolean selectsResult() {
            return !call.reading().result().isEmpty() || keep.containsKey(RESULT);
        }
    }

    /// A single request is a flow of one step, and SQL has no steps.
    public static Flow of(@Nullable Call call) {
        return switch (call) {
            case Flow flow -> flow;
            case HttpCall request ->
                    new Flow(List.of(new Step(request, Map.of(), !request.isSafe(), Twice.NEVER)));
            case SqlCall statements -> new Flow(List.of());
            case null -> new Flow(List.of());
        };
    }

    @Override
    public Set<String> variables() {
        Set<String> needed = new TreeSet<>();
        for (Step step : steps.reversed()) {
            needed.removeAll(step.keep.keySet());
            needed.addAll(step.call.variables());
        }
        return needed;
    }

    @Override
    public boolean isNumbered() {
        return Call.super.isNumbered()
                && steps.stream().filter(Step::changes).allMatch(step -> step.call.isNumbered());
    }

    /// An upper bound for the time of one copy of each step.
    long maxTimeouts() {
        return steps.stream().mapToLong(step -> step.call.following().maxTimeouts()).sum();
    }

    public boolean selectsResult() {
        return steps.stream().anyMatch(Step::selectsResult);
    }

    public boolean sendsTwice() {
        return steps.stream().anyMatch(step -> step.twice != Twice.NEVER);
    }
}
