import dev.ordeal.checker.*;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.*;
import dev.ordeal.checker.history.Result.*;
import dev.ordeal.checker.model.Models;

public class StaleRead {
    public static void main(String[] arguments) {
        HistoryBuilder calls = new HistoryBuilder();
        calls.invoke(0, "Ann", "write", "x", new Value(1), null, null); // nanoseconds, who, what, key, argument
        calls.ok(10, "Ann", new Unknown());
        calls.invoke(20, "Bob", "read", "x", new Unknown(), null, null);
        calls.ok(30, "Bob", new Value(null)); // null: there is no value
        History history = calls.build();

        Finding finding = new Judge().linearizable("my store", history, Models.named("register").orElseThrow(), Bounds.defaults());
        System.out.println(finding.verdict().label() + ": " + finding.verdict().sentence());
        if (finding.verdict() instanceof Verdict.Violated violated) {
            violated.evidence().getFirst().operations().forEach(each -> System.out.println(history.operation(each)));
        }
    }
}
