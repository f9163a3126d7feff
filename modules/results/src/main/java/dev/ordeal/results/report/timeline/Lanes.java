package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Assigns a lane to each client. A client without a response continues under a new process number, which must not become a new
/// lane.
///
/// @param lanes the lane of each process, by its number in the history
/// @param next for operations without a response, when their clients began the next one
public record Lanes(
        List<String> labels, Map<Integer, Integer> lanes, Map<Integer, Long> next, long end) {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    /// More lanes do not fit on a page. With more clients, processes share lanes even if they overlap.
    private static final int MAX_LANES = 300;

    public int of(int processId) {
        return Objects.requireNonNull(lanes.get(processId));
    }

    /// The time at which the client of an operation began its next one, or the end of the history.
    public long goesOn(int operation) {
        return next.getOrDefault(operation, end);
    }

    /// Assigns the processes of a history to lanes.
    ///
    /// @param clients the number of clients, whose process numbers are equal modulo it; 0 if unknown: then processes share a lane
    /// if one began after the other had ended
    public static Lanes of(History history, int clients) {
        List<Life> all = lives(history);
        boolean numbered = clients > 0 && all.stream().allMatch(it -> it.number() < Long.MAX_VALUE);
        List<List<Life>> lanes = numbered ? byClient(all, clients) : packed(all);
        Map<Integer, Integer> laneOf = new HashMap<>();
        List<Set<String>> nodes = new ArrayList<>();
        for (List<Life> lane : lanes) {
            lane.forEach(life -> laneOf.put(life.id, nodes.size()));
            nodes.add(new TreeSet<>());
        }

        Map<Integer, Long> next = new HashMap<>();
        Map<Integer, Integer> waiting = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            int lane = laneOf.getOrDefault(history.processId(i), 0);
            Integer before = waiting.remove(lane);
            if (before != null) {
                next.put(before, history.invokedNanos(i));
            }
            if (history.returnedNanos(i) == Operation.NEVER) {
                waiting.put(lane, i);
            }
            Optional.ofNullable(history.node(i)).ifPresent(nodes.get(lane)::add);
        }

        List<String> labels = new ArrayList<>();
        for (List<Life> lane : lanes) {
            Set<String> its = nodes.get(labels.size());
            String more = lane.size() > 1 ? " …" : "";
            String name =
                    numbered
                            ? "client " + labels.size()
                            : "process " + lane.getFirst().process + more;
            labels.add(its.size() == 1 ? name + ", " + its.iterator().next() : name);
        }
        return new Lanes(labels, laneOf, next, history.endNanos());
    }

    /// From the first call of a process to its last answer, or to its last call if that is later.
    private record Life(int id, String process, long from, long to) {
        Life and(Life later) {
            return new Life(id, process, from, Math.max(to, later.to));
        }

        long number() {
            return NUMBER.matcher(process).matches() ? Long.parseLong(process) : Long.MAX_VALUE;
        }
    }

    /// In the order of their first calls.
    private static List<Life> lives(History history) {
        Map<Integer, Life> lives = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            long from = history.invokedNanos(i);
            int id = history.processId(i);
            Life life = new Life(id, history.process(i), from, history.lastNanos(i));
            lives.merge(id, life, Life::and);
        }
        return List.copyOf(lives.values());
    }

    private static List<List<Life>> byClient(List<Life> lives, int clients) {
        // Spare clients that never stepped in get no lane.
        long used = 1 + lives.stream().mapToLong(life -> life.number() % clients).max().orElse(0);
        List<List<Life>> lanes =
                Stream.generate(() -> (List<Life>) new ArrayList<Life>()).limit(used).toList();
        lives.forEach(life -> lanes.get((int) (life.number() % clients)).add(life));
        return lanes;
    }

    private static List<List<Life>> packed(List<Life> lives) {
        List<List<Life>> lanes = new ArrayList<>();
        for (Life life : lives) {
            Optional<List<Life>> free =
                    lanes.stream()
                            .filter(lane ->
                                    lane.getLast().to < life.from || lanes.size() == MAX_LANES)
                            .min(Comparator.comparingLong(lane -> lane.getLast().to));
            if (free.isPresent()) {
                free.get().add(life);
            } else {
                lanes.add(new ArrayList<>(List.of(life)));
            }
        }
        lanes.sort(Comparator.comparingLong(lane -> lane.getFirst().number()));
        return lanes;
    }
}
