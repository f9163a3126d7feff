package dev.ordeal.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// With many kinds of call, the search asks candidates later and forgets calls. Histories that brute force can decide are too short
/// for that.
@Tag("landing")
final class ManyKindsTest {
    private static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e", "f");
    private static final int CLIENTS = 4;
    private static final Bank BANK = new Bank("bank");

    @Test
    void theSearchAgreesWithPorcupineAboutAnOldRead() {
        List<Boolean> verdicts = new ArrayList<>();
        for (int seed = 0; seed < 40; seed++) {
            History history = history(seed, 1_500, 1 + seed % 3);
            assertThat(kinds(history).count()).isGreaterThan(512);
            verdicts.add(isLinearizable(history, "search"));
            assertThat(verdicts.getLast())
                    .as("seed %s", seed)
                    .isEqualTo(isLinearizable(history, "porcupine"));
        }
        assertThat(verdicts).contains(true, false);
    }

    @Test
    void aCallThatWasForgottenComesBackTheSame() {
        History history = history(1, 30_000, 0);
        Part part = Part.split(history, BANK)[0];
        CallKinds kinds = kinds(history);

        assertThat(kinds.count()).isGreaterThan(5_000);
        for (int i = 0; i < part.size(); i++) {
            assertThat(kinds.call(kinds.of(i))).isEqualTo(Call.of(history, part.operation(i)));
        }
        assertThat(isLinearizable(history, "search")).isTrue();
    }

    private static CallKinds kinds(History history) {
        return new CallKinds(Part.split(history, BANK)[0], true, Bounds.defaults().start());
    }

    private static boolean isLinearizable(History history, String engine) {
        Part part = Part.split(history, BANK)[0];
        Decision decision =
                Engines.named(engine).orElseThrow().decide(part, BANK, Bounds.defaults().start());
        if (decision instanceof Decision.Linearizable(int[] order)) {
            assertThat(Verifier.refute(part, BANK, order, Bounds.defaults().start())).isEmpty();
            return true;
        }
        assertThat(decision).isInstanceOf(Decision.NotLinearizable.class);
        return false;
    }

    /// Clients transfer and read at a moment between their calls and returns. Accounts are often empty, and a few transfers have no answer.
    ///
    /// @param age one read in the second half sees the balances of so many transfers ago
    private static History history(long seed, int operations, int age) {
        SplittableRandom random = new SplittableRandom(seed);
        HistoryBuilder builder = new HistoryBuilder();
        Map<String, Long> balances = new HashMap<>();
        ACCOUNTS.forEach(account -> balances.put(account, 20L));
        List<Map<String, Long>> states = new ArrayList<>(List.of(Map.copyOf(balances)));
        Map<Integer, Runnable> effects = new HashMap<>();
        Map<Integer, Answer> answers = new HashMap<>();
        int[] processes = {0, 1, 2, 3};
        int invoked = 0;
        boolean isAged = false;
        for (long time = 0; invoked < operations; time++) {
            int client = random.nextInt(CLIENTS);
            int process = processes[client];
            if (effects.containsKey(client)) {
                effects.remove(client).run();
            } else if (answers.containsKey(client)) {
                answers.remove(client).at(time);
            } else if (invoked++ == 0 || random.nextBoolean()) {
                int back = !isAged && invoked > operations / 2 ? age : 0;
                isAged = invoked > operations / 2;
                builder.invoke(time, process, "read", null, new Result.Unknown(), null, null);
                effects.put(
                        client,
                        () -> {
                            Result seen = new Result.Value(states.get(states.size() - 1 - back));
                            answers.put(client, end -> builder.ok(end, process, seen));
                        });
            } else {
                String from = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
                String to = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
                long amount = random.nextInt(1, 15);
                boolean isLost = random.nextInt(operations / 8) == 0;
                processes[client] += isLost ? CLIENTS : 0;
                Result order = new Result.Value(Map.of("from", from, "to", to, "amount", amount));
                builder.invoke(time, process, "transfer", null, order, null, null);
                effects.put(
                        client,
                        () -> {
                            boolean isCovered = balances.getOrDefault(from, 0L) >= amount;
                            if (isCovered) {
                                balances.merge(from, -amount, Long::sum);
                                balances.merge(to, amount, Long::sum);
                                states.add(Map.copyOf(balances));
                            }
                            answers.put(client, answer(builder, process, isLost, isCovered));
                        });
            }
        }
        return builder.build();
    }

    private interface Answer {
        void at(long time);
    }

    private static Answer answer(
            HistoryBuilder builder, int process, boolean isLost, boolean isCovered) {
        if (isLost) {
            return time -> builder.unknown(time, process, "timeout");
        }
        return isCovered
                ? time -> builder.ok(time, process, new Result.Unknown())
                : time -> builder.fail(time, process, "not covered");
    }
}
