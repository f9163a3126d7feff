package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Gives the episodes of one run keys and values that nothing else in the run has.
public final class FreshKeys {
    /// The keys below it belong to the load, and to the requests with which a run tests that the system answers.
    private static final int FIRST_KEY = 101;

    /// Above the values of those requests.
    private static final int FIRST_VALUE = 100_001;

    private FreshKeys() {}

    /// The fresh key with this number, counted from 0.
    public static String key(Workload workload, int number) {
        return workload.key(FIRST_KEY + number);
    }

    /// Prepares variants of one episode for one run: each gets its own key, values, and clients that have not logged in. A key of the run
    /// stays, because the system may know no others.
    public static List<Episode> separate(RunSpec spec, List<Episode> variants) {
        List<String> keysOfRun =
                IntStream.rangeClosed(1, spec.keys()).mapToObj(spec.workload()::key).toList();
        List<Episode> episodes = new ArrayList<>();
        int nextClient = Episode.REGULAR_CLIENTS;
        for (Episode variant : variants) {
            Map<Integer, Integer> newClients = new HashMap<>();
            for (Request request : variant.requests()) {
                if (request.client() >= Episode.REGULAR_CLIENTS
                        && !newClients.containsKey(request.client())) {
                    newClients.put(request.client(), nextClient++);
                }
            }
            Episode episode =
                    variant.changingRequests(
                            variant.key(),
                            request ->
                                    request.by(
                                            newClients.getOrDefault(
                                                    request.client(), request.client())));
            episodes.add(
                    keysOfRun.contains(episode.key())
                            ? episode
                            : episode.onKey(key(spec.workload(), episodes.size())));
        }
        return withFreshValues(episodes);
    }

    /// The same episodes with fresh values. Operations of one episode that had the same value still do, such as a request and its retry.
    public static List<Episode> withFreshValues(List<Episode> episodes) {
        List<Episode> renewed = new ArrayList<>();
        int next = FIRST_VALUE;
        for (Episode episode : episodes) {
            int first = next;
            Map<Operation, String> values = new HashMap<>();
            renewed.add(
                    episode.changingOperations(
                            episode.key(),
                            operation ->
                                    withValue(
                                            operation,
                                            values.computeIfAbsent(
                                                    operation,
                                                    same ->
                                                            Integer.toString(
                                                                    first + values.size())))));
            next += values.size();
        }
        return renewed;
    }

    /// The same operation with another unique value, if it has one. Its drawn values stay.
    public static Operation withValue(Operation operation, String value) {
        if (operation.argument() instanceof Map<?, ?> fields) {
            Map<Object, Object> renewed = new LinkedHashMap<>(fields);
            renewed.replace(OwnLoad.VALUE, value);
            return new Operation(operation.f(), operation.key(), renewed);
        }
        return operation.argument() instanceof String
                ? new Operation(operation.f(), operation.key(), value)
                : operation;
    }
}
