package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A total lies between the least and the most that the operations can have made of it: acknowledged ones count, and unknown ones may.
///
/// @param amounts by operation: a number or a placeholder, perhaps after a minus
/// @param sum the JSON pointer of what each row adds; empty: the answer is the total, unless it `countsRows`
public record Total(
        SortedMap<String, String> amounts, String initial, String sum, boolean countsRows)
        implements Promise {
    private record Range(BigDecimal least, BigDecimal most) {
        Range plus(BigDecimal amount) {
            return new Range(least.add(amount), most.add(amount));
        }

        Range plusMaybe(BigDecimal amount) {
            return new Range(least.min(least.add(amount)), most.max(most.add(amount)));
        }

        boolean contains(BigDecimal total) {
            return least.compareTo(total) <= 0 && total.compareTo(most) <= 0;
        }

        String text() {
            return least.toPlainString()
                    + (least.compareTo(most) == 0 ? "" : " to " + most.toPlainString());
        }
    }

    public Total {
        amounts = Collections.unmodifiableSortedMap(new TreeMap<>(amounts));
    }

    @Override
    public Set<String> operations() {
        return amounts.keySet();
    }

    @Override
    public String inspect(Inspection inspection) {
        for (Inspection.Answer answer : inspection.answers()) {
            if (!inspection.requireWhole(answer)) {
                continue;
            }
            total(answer.rows())
                    .ifPresentOrElse(
                            total -> compare(total, answer, inspection),
                            () ->
                                    inspection.undecided(
                                            "expected %s, but read %s"
                                                    .formatted(
                                                            sum.isEmpty()
                                                                    ? "one number"
                                                                    : "a number at "
                                                                            + sum
                                                                            + " of each row",
                                                            Cells.shown(answer.rows()))));
        }
        return "in %s, the total lies between what was acknowledged and what was tried"
                .formatted(inspection.compared().words(Compared.Unit.READ));
    }

    /// A null counts as 0, because that is SQL's sum of no rows.
    private Optional<BigDecimal> total(List<JsonNode> rows) {
        if (countsRows) {
            return Optional.of(BigDecimal.valueOf(rows.size()));
        }
        if (sum.isEmpty() && rows.size() > 1) {
            return Optional.empty();
        }
        Optional<BigDecimal> total = Optional.of(BigDecimal.ZERO);
        for (JsonNode row : rows) {
            JsonNode cell = sum.isEmpty() && row.size() == 1 ? row.elements().next() : row.at(sum);
            if (!cell.isNull()) {
                total = total.flatMap(before -> Cells.number(Cells.text(cell)).map(before::add));
            }
        }
        return total;
    }

    private void compare(BigDecimal total, Inspection.Answer answer, Inspection inspection) {
        Object key = answer.read().key();
        List<Operation> calls =
                inspection.history.operations().stream()
                        .filter(call ->
                                amounts.containsKey(call.f()) && call.outcome() != Outcome.FAILED)
                        .filter(call -> key == null || key.equals(call.key()))
                        .toList();
        Range allowed = new Range(new BigDecimal(initial), new BigDecimal(initial));
        Range whileWorking = allowed;
        int unknown = 0;
        for (Operation call : calls) {
            String text = Cells.fill(Objects.requireNonNull(amounts.get(call.f())), Cells.of(call));
            Optional<BigDecimal> amount = Cells.number(text.replaceFirst("^--", ""));
            if (amount.isEmpty()) {
                inspection.undecided("the amount of %s is no number: %s".formatted(call.f(), text));
                return;
            }
            whileWorking = whileWorking.plusMaybe(amount.get());
            if (call.outcome() == Outcome.OK) {
                allowed = allowed.plus(amount.get());
            } else {
                allowed = allowed.plusMaybe(amount.get());
                unknown++;
            }
        }
        String expected = allowed.text();
        inspection.compared(() ->
                "expected a total of %s%s, and got %s"
                        .formatted(expected, answer.ofKey(), total.toPlainString()));
        if (allowed.contains(total)) {
            return;
        }
        String kind = total.compareTo(allowed.least) < 0 ? "total too small" : "total too large";
        String sentence =
                "the total%s is %s, but %s acknowledged and %s unknown operations make %s"
                        .formatted(
                                answer.ofKey(),
                                total.toPlainString(),
                                calls.size() - unknown,
                                unknown,
                                allowed.text());
        // A total does not tell which operation is missing from it.
        Supplier<Stream<Operation>> shown = () -> Stream.of(answer.read());
        if (whileWorking.contains(total)) {
            String change =
                    inspection.hasPassedEarlier()
                            ? "; it was right at an earlier read" + Inspection.IF_ROWS_EXPIRE
                            : "";
            inspection.missing(kind, () -> sentence + change, shown);
        } else {
            inspection.wrong(kind, sentence, shown);
        }
    }
}
