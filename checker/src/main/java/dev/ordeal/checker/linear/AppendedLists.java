package dev.ordeal.checker.linear;

import static dev.ordeal.checker.linear.RegisterTranslation.EMPTY;
import static dev.ordeal.checker.linear.RegisterTranslation.UNSEEN;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Decides a list with `append`, `delete` and `read`, if no element is appended twice. It [translates][RegisterTranslation] the list
/// into a register that holds its last element.
///
/// An append that was read is a compare-and-set from the element before it, or from the empty list. All appends that nobody read write
/// one and the same value, so the search does not try their orders.
final class AppendedLists {
    private AppendedLists() {}

    static Decision decide(Part part, Model<?> model, Budget budget) {
        RegisterTranslation register = new RegisterTranslation(part);
        Map<Object, Integer> appends = new HashMap<>();
        List<Integer> reads = new ArrayList<>();
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            if (part.history().outcome(part.operation(i)) == Outcome.FAILED) {
                return new Decision.Unfit("an operation was refused");
            }
            String f = part.history().f(part.operation(i));
            if (f.equals("delete")) {
                register.setWrite(i, EMPTY);
            } else if (f.equals("append") && appends.put(part.call(i).argument(), i) == null) {
                register.setWrite(i, UNSEEN);
            } else if (!f.equals("read")) {
                return new Decision.Unfit(
                        "there is more than reading, deleting, and appending unique elements");
            } else if (part.required(i)) {
                reads.add(i);
            }
        }
        for (int read : reads) {
            Call call = part.call(read);
            if (call.result().equals(new Result.Value(Absent.ABSENT))) {
                register.setRead(read, EMPTY);
                continue;
            }
            if (!(call.result() instanceof Result.Value(List<?> elements)) || elements.isEmpty()) {
                return new Decision.Unfit("a read returned no elements");
            }
            budget.steps(elements.size());
            int last = EMPTY;
            for (Object element : elements) {
                Integer append = appends.get(element);
                int rival = append == null ? read : register.setPredecessor(append, last, read);
                if (append == null || rival >= 0) {
                    return part.violated("", IntStream.of(rival, read).distinct().toArray());
                }
                last = append;
            }
            register.setRead(read, last);
        }
        return register.decide(budget);
    }
}
