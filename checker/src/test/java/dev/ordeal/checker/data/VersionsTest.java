package dev.ordeal.checker.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class VersionsTest {
    private static final RotatingWindow WINDOW =
            RotatingWindow.of("histories with versions", 500_000, 20_000);
    private static final Model<?> REGISTER = Models.named("cas-register").orElseThrow();

    /// Random intervals, values and versions. If the rules find a contradiction, no linearization has ascending versions with a new
    /// version for each new value.
    @Test
    void aContradictionHasNoOrder() {
        int linearizable = 0;
        int found = 0;
        int ordered = 0;
        for (int number : WINDOW.numbers().toArray()) {
            History history = random(new SplittableRandom(number));
            boolean order = hasOrder(history, REGISTER, false);
            boolean versions = order && hasOrder(history, REGISTER, true);
            boolean contradicts = Versions.contradiction(history, REGISTER).isPresent();
            if (versions) {
                assertThat(contradicts).as("history %s", number).isFalse();
                ordered++;
            }
            if (order && !versions) {
                linearizable++;
                found += contradicts ? 1 : 0;
            }
        }
        assertThat(ordered).isPositive();
        // The other contradictions need more than two operations.
        assertThat(found).isGreaterThan(linearizable * 8 / 10);
    }

    private static History random(SplittableRandom random) {
        int operations = 2 + random.nextInt(4);
        HistoryInMemory log = new HistoryInMemory();
        String[] open = new String[operations];
        int begun = 0;
        int ended = 0;
        for (long time = 0; ended < operations; time++) {
            int next = random.nextInt(begun + 1);
            if (next == begun && begun < operations) {
                open[begun] = List.of("read", "write", "cas").get(random.nextInt(3));
                Result argument =
                        switch (open[begun]) {
                            case "write" -> new Result.Value(value(random));
                            case "cas" ->
                                    new Result.Value(Arrays.asList(value(random), value(random)));
                            default -> new Result.Unknown();
                        };
                log.invoke(time, begun, open[begun], "x", argument, null, null, 0);
                begun++;
            } else if (next < begun && !open[next].isEmpty()) {
                String f = open[next];
                if (random.nextInt(8) == 0) {
                    log.info(time, next, f, "x", "timeout");
                } else {
                    Result result =
                            f.equals("read")
                                    ? new Result.Value(value(random))
                                    : new Result.Unknown();
                    long version = random.nextInt(6) == 0 ? History.NO_VERSION : random.nextInt(4);
                    log.ok(time, next, f, "x", result, version);
                }
                open[next] = "";
                ended++;
            }
        }
        return log.history();
    }

    private static Long value(SplittableRandom random) {
        return (long) random.nextInt(3);
    }

    private static <S> boolean hasOrder(History history, Model<S> model, boolean versions) {
        return hasOrder(
                history,
                model,
                model.initial(),
                new boolean[history.size()],
                -1,
                model.initial(),
                versions);
    }

    /// @param version the highest so far
    /// @param shown the state with that version
    private static <S> boolean hasOrder(
            History history,
            Model<S> model,
            S state,
            boolean[] done,
            long version,
            S shown,
            boolean versions) {
        boolean complete = true;
        for (int i = 0; i < history.size(); i++) {
            complete &= done[i] || history.outcome(i) == Outcome.UNKNOWN;
        }
        if (complete) {
            return true;
        }
        for (int i = 0; i < history.size(); i++) {
            if (done[i] || !mayBeNext(history, done, i)) {
                continue;
            }
            Optional<S> next = model.step(state, Call.of(history, i));
            if (next.isEmpty()) {
                continue;
            }
            long own = history.outcome(i) == Outcome.OK ? history.version(i) : History.NO_VERSION;
            boolean told = own != History.NO_VERSION;
            if (versions
                    && told
                    && (own < version || (own == version && !next.get().equals(shown)))) {
                continue;
            }
            done[i] = true;
            boolean found =
                    hasOrder(
                            history,
                            model,
                            next.get(),
                            done,
                            Math.max(own, version),
                            told ? next.get() : shown,
                            versions);
            done[i] = false;
            if (found) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayBeNext(History history, boolean[] done, int i) {
        for (int other = 0; other < history.size(); other++) {
            if (!done[other]
                    && other != i
                    && history.outcome(other) == Outcome.OK
                    && history.returnRank(other) < history.invokeRank(i)) {
                return false;
            }
        }
        return true;
    }
}
