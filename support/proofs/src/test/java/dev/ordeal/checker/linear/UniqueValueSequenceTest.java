package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Compares the polygraph of sequential consistency with trying all orders, on two registers whose reads are often stale.
class UniqueValueSequenceTest {
    private static final int HISTORIES = Boolean.getBoolean("ordeal.nightly") ? 200_000 : 4_000;
    private static final Model<?> REGISTER = Models.named("register").orElseThrow();

    @Test
    void agreesWithTryingAllOrders() {
        int valid = 0;
        int violated = 0;
        int missed = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = draw(new SplittableRandom(seed));
            BitSet required = new BitSet();
            for (int i = 0; i < history.size(); i++) {
                required.set(i, history.outcome(i) != Outcome.UNKNOWN);
            }
            Decision decision =
                    UniqueValueSequence.decide(
                            Part.split(history, REGISTER),
                            REGISTER,
                            required,
                            Bounds.defaults().start());
            if (decision instanceof Decision.Linearizable(int[] order)) {
                valid++;
                assertThat(isOrder(history, REGISTER, required, order)).as("seed " + seed).isTrue();
            } else if (decision instanceof Decision.NotLinearizable(var sentence, int[] core)) {
                violated++;
                assertThat(
                                SequentialTest.tryAll(
                                        history, REGISTER, i -> Arrays.binarySearch(core, i) >= 0))
                        .as("seed " + seed)
                        .isFalse();
            } else {
                missed += SequentialTest.tryAll(history, REGISTER, i -> true) ? 1 : 0;
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 10);
        assertThat(valid).isGreaterThan(HISTORIES / 10);
        assertThat(missed).as("valid, but left to the search").isLessThan(HISTORIES / 100);
    }

    private static History draw(SplittableRandom random) {
        HistoryBuilder calls = new HistoryBuilder();
        Map<String, List<Object>> values = new HashMap<>();
        int[] processes = {0, 1, 2};
        for (long n = 1, count = 3L + random.nextInt(7); n <= count; n++) {
            String key = random.nextBoolean() ? "x" : "y";
            List<Object> past =
                    values.computeIfAbsent(key, k -> new ArrayList<>(List.of(Absent.ABSENT)));
            Object seen = past.get(Math.max(0, past.size() - 1 - random.nextInt(3)));
            int client = random.nextInt(processes.length);
            String process = "p" + processes[client];
            int kind = random.nextInt(6);
            switch (kind) {
                case 0, 1 -> calls.invoke(2 * n, process, "write", key, n);
                case 2, 3 -> calls.invoke(2 * n, process, "cas", key, List.of(seen, n));
                default -> calls.invoke(2 * n, process, "read", key);
            }
            if (kind < 3) {
                past.add(n);
            }
            if (kind == 3) {
                calls.mismatch(2 * n + 1, process);
            } else if (kind > 3) {
                calls.returned(2 * n + 1, process, seen);
            } else if (random.nextInt(5) == 0) {
                calls.unknown(2 * n + 1, process, "timeout");
                processes[client] += processes.length;
            } else {
                calls.ok(2 * n + 1, process);
            }
        }
        return calls.build();
    }

    private static <S> boolean isOrder(
            History history, Model<S> model, BitSet required, int[] order) {
        BitSet missing = (BitSet) required.clone();
        Map<Integer, S> states = new HashMap<>();
        for (int i : order) {
            missing.clear(i);
            S state = states.getOrDefault(history.keyId(i), model.initial());
            S next = model.step(state, Call.of(history, i)).orElse(null);
            if (next == null
                    || missing.stream()
                            .anyMatch(j -> j < i && history.processId(j) == history.processId(i))) {
                return false;
            }
            states.put(history.keyId(i), next);
        }
        return missing.isEmpty();
    }
}
