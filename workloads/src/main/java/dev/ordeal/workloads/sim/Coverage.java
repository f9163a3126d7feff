package dev.ordeal.workloads.sim;

import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.workload.KeyValue;
import dev.ordeal.workloads.workload.Workload;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Counts events in simulated runs, such as operations and elections. Valid runs with few events prove little.
///
/// The events of clients are the same for every system. Each system names the events in its nodes. Use an instance in one thread
/// at a time.
public final class Coverage {
    public static final String OPERATIONS = "operations";

    /// Operations with an unknown outcome.
    public static final String UNKNOWN = "unknown outcomes";

    /// Operations that failed, such as refused ones and compare-and-sets that found another value.
    public static final String FAILED = "failed operations";

    /// The time in which no client got a successful response.
    public static final String SILENCE = "ms without responses";

    /// A shorter time between two responses is not counted as [#SILENCE].
    private static final long PAUSE_NANOS = 200_000_000;

    public static final String REPEATED = "changes sent again";

    private static final String LONG = "long values";
    private static final String EMPTY = "empty values";
    private static final String SCRIPTS = "values in other scripts";
    private static final String MANY_KEYS = "runs with many keys";
    private static final String DELETES = "deletes";
    private static final String INCREMENTS = "increments";

    private static final List<String> ONLY_KEY_VALUE = List.of(DELETES, INCREMENTS);

    /// The rarest event is in about one of twenty runs, so so many runs without it are no accident.
    private static final int ENOUGH_SEEDS = 300;

    private static final int LONG_LENGTH = 2_000;
    private static final int MANY = 20;

    private final Map<String, Long> counts = new LinkedHashMap<>();

    public Coverage() {
        for (String event : List.of(OPERATIONS, FAILED, UNKNOWN, SILENCE)) {
            count(event, 0);
        }
    }

    public static Coverage of(History history) {
        Coverage coverage = new Coverage();
        coverage.count(OPERATIONS, history.size());
        long[] responses = new long[history.size()];
        int successful = 0;
        for (int i = 0; i < history.size(); i++) {
            switch (history.outcome(i)) {
                case OK -> responses[successful++] = history.returnedNanos(i);
                case FAILED -> coverage.count(FAILED, 1);
                case UNKNOWN -> coverage.count(UNKNOWN, 1);
            }
        }
        coverage.count(SILENCE, silence(Arrays.copyOf(responses, successful)));
        coverage.countLoad(history);
        return coverage;
    }

    private static long silence(long[] responses) {
        Arrays.sort(responses);
        long nanos = 0;
        for (int i = 1; i < responses.length; i++) {
            long pause = responses[i] - responses[i - 1];
            nanos += pause > PAUSE_NANOS ? pause : 0;
        }
        return nanos / 1_000_000;
    }

    /// Counts what only some loads have. A count of zero is present if the workload could have had it.
    private void countLoad(History history) {
        for (String event : List.of(LONG, EMPTY, SCRIPTS, MANY_KEYS, DELETES, INCREMENTS)) {
            count(event, 0);
        }
        Set<Integer> keys = new HashSet<>();
        for (int i = 0; i < history.size(); i++) {
            keys.add(history.keyId(i));
            if (history.f(i).equals(Operation.DELETE)) {
                count(DELETES, 1);
            } else if (history.f(i).equals(Operation.INCREMENT)) {
                count(INCREMENTS, 1);
            } else if (history.argument(i) instanceof String text) {
                countText(text);
            }
        }
        if (keys.size() >= MANY) {
            count(MANY_KEYS, 1);
        }
    }

    private void countText(String text) {
        if (text.isEmpty()) {
            count(EMPTY, 1);
            return;
        }
        if (text.length() >= LONG_LENGTH) {
            count(LONG, 1);
        }
        if (text.charAt(0) > '~') {
            count(SCRIPTS, 1);
        }
    }

    /// The events that a swarm of this workload never had, although it is so large that it should have had them.
    public static List<String> missing(Workload workload, long seeds, Map<String, Long> counts) {
        if (seeds < ENOUGH_SEEDS || workload.longestText() == 0) {
            return List.of();
        }
        return counts.entrySet().stream()
                .filter(it -> it.getValue() == 0)
                .map(Map.Entry::getKey)
                .filter(it -> workload instanceof KeyValue || !ONLY_KEY_VALUE.contains(it))
                .toList();
    }

    public void count(String what, long times) {
        counts.merge(what, times, Long::sum);
    }

    public void add(Coverage other) {
        other.counts.forEach(this::count);
    }

    /// The count of each event, in a fixed order.
    public Map<String, Long> counts() {
        return new LinkedHashMap<>(counts);
    }

    @Override
    public String toString() {
        return inWords(counts);
    }

    /// What happened at all: `1,200 operations, 31 unknown outcomes, 24 elections, …`
    public static String inWords(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .filter(it -> it.getValue() > 0)
                .map(it -> String.format(Locale.ROOT, "%,d %s", it.getValue(), it.getKey()))
                .collect(Collectors.joining(", "));
    }
}
