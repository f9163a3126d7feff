package dev.ordeal.lab.bug;

import dev.ordeal.node.machine.Result;
import dev.ordeal.node.machine.Retries;
import dev.ordeal.node.member.Hooks;
import java.util.List;

/// Remembers that a command was applied, but not its answer: the retry of a refused compare-and-set is answered as if it had
/// succeeded.
final class RetryForgetsAnswer implements Hooks {
    static final Bug BUG =
            new Bug(
                    "retry-forgets-answer",
                    "a retry is recognized, but always answered with success",
                    "services that remember only the numbers of requests",
                    "Retries.again (§8; thesis §6.3)",
                    List.of(Check.LINEARIZABILITY),
                    "clients that retry refused commands",
                    RetryForgetsAnswer::new);

    @Override
    public Retries retries() {
        return new Retries() {
            @Override
            public Result.Answer again(Result.Answer first) {
                return new Result.Done();
            }
        };
    }
}
