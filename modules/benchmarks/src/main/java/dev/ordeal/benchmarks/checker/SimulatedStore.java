package dev.ordeal.benchmarks.checker;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Generates a history of clients that use a few keys of an atomic store, often several at once: transfers between accounts and reads of all
/// (`bank`), writes and reads of one to three registers (`multi-register`), or puts and gets of one key (`kv`). Some operations never
/// return, and half of these take effect. The same seed gives the same history.
///
/// @param model one of these three
/// @param unknown the number of operations that never return
record SimulatedStore(String model, int operations, int clients, int unknown, long seed) {
    private static final int KEYS = 8;
    private static final long BALANCE = 100;

    private record Asked(String f, @Nullable String key, Map<String, Object> argument) {}

    private static final class Client {
        long process;
        @Nullable Asked asked;
        boolean lost;
        boolean done;
        @Nullable Object answer;
    }

    History history() {
        SplittableRandom random = new SplittableRandom(seed);
        HistoryBuilder builder = new HistoryBuilder();
        Map<String, Object> state = new TreeMap<>();
        for (int k = 0; k < KEYS; k++) {
            state.put("k" + k, BALANCE);
        }
        Client[] all = new Client[clients];
        for (int c = 0; c < clients; c++) {
            all[c] = new Client();
            all[c].process = c;
        }
        long time = 0;
        long processes = clients;
        int every = unknown == 0 ? Integer.MAX_VALUE : operations / unknown;
        int invoked = 0;
        int open = 0;
        boolean filled = !model.equals("multi-register");
        while (invoked < operations || open > 0) {
            Client client = all[random.nextInt(clients)];
            time += 1000;
            Asked asked = client.asked;
            if (asked == null && invoked < operations) {
                invoked++;
                open++;
                client.lost = invoked % every == every / 2;
                asked = filled ? ask(random, invoked) : new Asked("write", null, Map.copyOf(state));
                filled = true;
                client.asked = asked;
                client.done = false;
                Object value = asked.key == null ? asked.argument : asked.argument.get(asked.key);
                Result argument = value == null ? new Result.Unknown() : new Result.Value(value);
                builder.invoke(time, client.process, asked.f, asked.key, argument, null, null);
            } else if (asked != null && !client.done) {
                client.done = true;
                client.answer = client.lost && random.nextBoolean() ? null : apply(asked, state);
            } else if (asked != null) {
                if (client.lost) {
                    builder.unknown(time, client.process, "timeout");
                    client.process = processes++;
                } else if (client.answer instanceof Boolean) {
                    builder.fail(time, client.process, "not enough");
                } else {
                    builder.ok(time, client.process, new Result.Value(client.answer));
                }
                client.asked = null;
                open--;
            }
        }
        return builder.build();
    }

    private Asked ask(SplittableRandom random, int number) {
        String key = key(random);
        if (model.equals("kv")) {
            return random.nextBoolean()
                    ? new Asked("put", key, Map.of(key, (long) number))
                    : new Asked("get", key, Map.of());
        }
        if (model.equals("bank")) {
            return random.nextBoolean()
                    ? new Asked("read", null, Map.of())
                    : new Asked(
                            "transfer",
                            null,
                            Map.of(
                                    "from",
                                    key,
                                    "to",
                                    key(random),
                                    "amount",
                                    1L + random.nextInt(5)));
        }
        boolean reads = random.nextBoolean();
        Map<String, Object> some = new HashMap<>();
        for (int k = 0, count = 1 + random.nextInt(3); k < count; k++) {
            some.put(key(random), reads ? "" : (long) number);
        }
        return new Asked(reads ? "read" : "write", null, some);
    }

    private static String key(SplittableRandom random) {
        return "k" + random.nextInt(KEYS);
    }

    /// What an operation answers when it takes effect; false if it is refused.
    private static @Nullable Object apply(Asked asked, Map<String, Object> state) {
        Map<String, Object> argument = asked.argument;
        if (asked.f.equals("get")) {
            return state.get(asked.key);
        }
        if (asked.f.equals("read")) {
            Map<String, Object> seen = new TreeMap<>(state);
            if (!argument.isEmpty()) {
                seen.keySet().retainAll(argument.keySet());
            }
            return seen;
        }
        if (!asked.f.equals("transfer")) {
            state.putAll(argument);
            return null;
        }
        String from = String.valueOf(argument.get("from"));
        String to = String.valueOf(argument.get("to"));
        long amount = number(argument, "amount");
        if (number(state, from) < amount) {
            return false;
        }
        state.put(from, number(state, from) - amount);
        state.put(to, number(state, to) + amount);
        return null;
    }

    private static long number(Map<String, Object> values, String key) {
        return values.get(key) instanceof Long number ? number : 0;
    }
}
