package dev.ordeal.search.application;

import static dev.ordeal.search.strategy.Window.MILLI;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.util.ArrayList;
import java.util.List;

/// The episodes of the survey that send whole operations, without faults. Each has one request, and a pause in which its late work shows.
/// They are all of the survey unless the serial check is on, which adds its references to the same try.
public final class Survey {
    /// All kinds in the order of the description, twice, on a key of the run.
    static final String KNOWN_KEY = "survey of a known key";

    /// The same on a fresh key.
    static final String FRESH_KEY = "survey of a fresh key";

    /// Each kind on a fresh key of its own.
    static final String ALONE = "survey of one operation";

    static final String NEW_CLIENT = "survey of a log-in";
    static final String IDLE = "survey of idle time";

    static final long PAUSE_NANOS = 2_000 * MILLI;

    /// Late work ends in its first half. Most workers poll at least every ten seconds, and so in the second.
    private static final long IDLE_NANOS = 22_000 * MILLI;

    private Survey() {}

    /// The episodes for the workload `operations`.
    ///
    /// @param triesFreshKeys false if the user has chosen the keys
    /// @param hasReferences whether the try also has those of the serial check, which trace most operations on a key of their own
    public static List<Episode> episodes(
            RunSpec spec, boolean triesFreshKeys, boolean hasReferences) {
        DescribedWorkload workload = (DescribedWorkload) spec.workload();
        List<String> kinds = kinds(workload);
        String known = workload.key(spec.keys());
        List<Episode> episodes = new ArrayList<>(twoRounds(workload, KNOWN_KEY, known));
        if (triesFreshKeys) {
            episodes.addAll(twoRounds(workload, FRESH_KEY, FreshKeys.key(workload, 0)));
            for (int kind = 1; kind < kinds.size(); kind++) {
                if (!hasReferences || !isWholeInReferences(spec, kinds.get(kind))) {
                    episodes.add(single(workload, ALONE, FreshKeys.key(workload, kind), 0, kind));
                }
            }
        }
        episodes.add(single(workload, NEW_CLIENT, known, Episode.REGULAR_CLIENTS, 0));
        episodes.add(single(workload, NEW_CLIENT, known, Episode.REGULAR_CLIENTS + 1, 0));

        episodes.add(Episode.of(IDLE, known).withReads(IDLE_NANOS, List.of()));
        return FreshKeys.withFreshValues(episodes);
    }

    /// Whether a reference sends an operation as the load does. The serial check splits flows, and sends no second copy.
    static boolean isWholeInReferences(RunSpec spec, String kind) {
        return spec.finalChecks().serialCheck().stream()
                .flatMap(check -> check.requests().stream())
                .anyMatch(request ->
                        request.operation().equals(kind)
                                && request.step() == 0
                                && !request.twice());
    }

    /// The same plan with these episodes, and with few other clients, since each may have to log in.
    public static Scenario withEpisodes(Scenario base, List<Episode> episodes) {
        return base.withEpisodes(episodes)
                .withClients(
                        Episode.REGULAR_CLIENTS
                                * Math.max(1, base.spec().services().clientNodes().size()));
    }

    static List<String> kinds(DescribedWorkload workload) {
        return workload.own().orElseThrow().load().stream().map(OwnLoad.Kind::name).toList();
    }

    private static List<Episode> twoRounds(DescribedWorkload workload, String purpose, String key) {
        int kinds = kinds(workload).size();
        List<Episode> episodes = new ArrayList<>();
        for (int place = 0; place < 2 * kinds; place++) {
            episodes.add(single(workload, purpose, key, 0, place));
        }
        return episodes;
    }

    /// @param place chooses the kind, and seeds its values, so that both keys get the same ones
    private static Episode single(
            DescribedWorkload workload, String purpose, String key, int client, int place) {
        List<String> kinds = kinds(workload);
        Request request =
                new Request(
                        client,
                        workload.ofKind(
                                kinds.get(place % kinds.size()), key, Integer.toString(place + 1)),
                        place == 0 || purpose.equals(ALONE) ? PAUSE_NANOS : 0);
        return Episode.of(purpose, key).withFirst(request).withReads(PAUSE_NANOS, List.of());
    }
}
