package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.checker.events.HttpOutcomes.HttpOutcome;
import dev.ordeal.checker.events.HttpOutcomes.Period;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// No operation gets one of these errors before the first fault. A response that its description lists as regular is no error.
///
/// @param statuses such as `500`, `5xx` or [#NO_RESPONSE]
public record NoErrors(List<String> statuses) implements Promise {
    public static final String NO_RESPONSE = "no-response";

    public NoErrors {
        statuses = List.copyOf(statuses);
    }

    @Override
    public Set<String> operations() {
        return Set.of();
    }

    @Override
    public Stream<DeclaredCheck.Read> reads(DeclaredCheck check, History history) {
        return Stream.empty();
    }

    @Override
    public String inspect(Inspection inspection) {
        History history = inspection.history;
        List<HttpOutcome> calm =
                HttpOutcomes.in(history).stream()
                        .filter(each -> each.period() == Period.WITHOUT_FAULT)
                        .toList();
        inspection.noteCompared(calm.size(), Unit.REQUEST);
        if (calm.isEmpty()) {
            inspection.nothingToCheck("no HTTP request was sent before the first fault");
        }
        Map<String, List<Operation>> errors = new LinkedHashMap<>();
        for (HttpOutcome each : calm) {
            if (each.isError() && forbids(each.status())) {
                errors.computeIfAbsent(
                                history.f(each.operation()) + " got " + each.statusText(),
                                first -> new ArrayList<>())
                        .add(history.operation(each.operation()));
            }
        }
        errors.forEach((what, operations) ->
                inspection.wrong(
                        what,
                        "%s without any fault, %s"
                                .formatted(
                                        what,
                                        operations.size() == 1
                                                ? "once"
                                                : operations.size() + " times"),
                        () -> operations.stream().limit(3)));
        String valid =
                "none of %s operations without a fault got %s"
                        .formatted(calm.size(), String.join(" or ", statuses));
        inspection.compared(() -> errors.isEmpty() ? valid : String.join("; ", errors.keySet()));
        return valid;
    }

    private boolean forbids(int status) {
        String text = status == 0 ? NO_RESPONSE : Integer.toString(status);
        return statuses.stream().anyMatch(listed -> text.startsWith(listed.replace("xx", "")));
    }
}
