package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.UnreadField;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets the leases of a lock run out. For an `acquire` or `refresh` with a time to live, it adds an `expire` that begins at the earliest
/// moment at which the lease can end, and never returns. Both get the same number, so that an `expire` cannot end a later lease.
final class Leases {
    private static final Set<String> ACQUIRES = Set.of("acquire", "lock");
    private static final Set<String> REFRESHES = Set.of("refresh", "renew");
    private static final List<String> OWNERS = List.of("client", "owner", "process", "holder");

    private static final String TTL =
            "((lease)?ttl|lease(duration|time|length)?|expiresin|expireafter)(s|"
                    + TimeUnits.SUFFIX
                    + ")";

    private final boolean hasLeases;

    /// By operation: the length of the lease that it asked for.
    private final Map<Integer, Long> ttlNanos = new HashMap<>();

    Leases(Import how) {
        hasLeases = how.model().equals("lease-lock") || how.model().equals("reentrant-lock");
    }

    /// Whether this operation begins a lease in the model.
    boolean isGrant(String f) {
        return hasLeases && (ACQUIRES.contains(f) || REFRESHES.contains(f));
    }

    static boolean isLength(String path) {
        return Fields.matches(UnreadField.nameOf(path), TTL);
    }

    /// Takes the length of an operation's lease from a field. Returns false if it is another field, or its unit is unknown.
    boolean take(int operation, String path, @Nullable Object value) {
        String name = UnreadField.nameOf(path);
        if (value == null || !isLength(path)) {
            return false;
        }
        Optional<TimeUnits> unit =
                path.matches(".*([_-]s|[a-z]S)")
                        ? Optional.of(TimeUnits.SECONDS)
                        : TimeUnits.inName(name);
        Optional<BigDecimal> amount =
                Numbers.parse(value.toString()).map(number -> new BigDecimal(number.toString()));
        Optional<BigDecimal> nanos =
                amount.isPresent()
                        ? unit.filter(known -> amount.get().signum() >= 0)
                                .map(known ->
                                        amount.get().multiply(BigDecimal.valueOf(known.nanos())))
                        : TimeUnits.nanos(value.toString());
        nanos.filter(length -> length.signum() > 0)
                .ifPresent(length ->
                        ttlNanos.put(
                                operation,
                                length.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()));
        return nanos.isPresent();
    }

    /// Returns the history with an `expire` for each lease that may have run out.
    History addExpiries(History history) {
        return ttlNanos.isEmpty() || !history.timed()
                ? history
                : new Copy(history)
                        .copyWithExpiries()
                        .with(history.doubts().after(this::addExpiries));
    }

    private record Holder(int key, String owner) {}

    private record Expiry(long atNanos, int operation) {}

    private final class Copy extends HistoryCopy {
        /// By operation: its argument with the number of its lease.
        private final Map<Integer, Map<Object, @Nullable Object>> numbered = new HashMap<>();

        Copy(History history) {
            super(history);
        }

        History copyWithExpiries() {
            Deque<Expiry> expiries = new ArrayDeque<>(findExpiries());
            int added = expiries.size();
            int[] operationAt = history.operationByRank();
            for (int rank = 0; rank < operationAt.length; rank++) {
                int i = operationAt[rank];
                long now =
                        rank == history.invokeRank(i)
                                ? history.invokedNanos(i)
                                : history.returnedNanos(i);
                while (!expiries.isEmpty() && expiries.getFirst().atNanos <= now) {
                    addExpire(expiries.removeFirst());
                }
                event(rank, i);
            }
            return finished(
                    "a lease may end at any time after its time to live, which counts from the call; expire operations added for that: %s"
                            .formatted(added - expiries.size()));
        }

        /// Numbers the leases, and returns the ends of those that were not surely renewed or released in time.
        private List<Expiry> findExpiries() {
            Map<Holder, Long> lengths = new HashMap<>();
            Map<Holder, Expiry> latest = new HashMap<>();
            Map<Integer, Expiry> expiries = new HashMap<>();
            Map<Holder, Integer> depths = new HashMap<>();
            for (int i = 0; i < history.size(); i++) {
                String f = history.f(i);
                boolean isRefused =
                        history.outcome(i) == Outcome.FAILED
                                || history.values().isFalse(history.resultId(i));
                if (isRefused || f.equals("expire")) {
                    continue;
                }
                Holder holder = new Holder(history.keyId(i), String.valueOf(findOwner(i)));
                boolean acquires = ACQUIRES.contains(f);
                boolean refreshes = REFRESHES.contains(f);
                // The holder of a reentrant lock keeps its lease until its last release.
                int change = refreshes ? 0 : acquires ? 1 : -1;
                int depth = Math.max(0, depths.getOrDefault(holder, 0) + change);
                depths.put(holder, depth);
                Expiry earlier = latest.get(holder);
                if (earlier != null
                        && (refreshes || depth == 0)
                        && history.returnRank(earlier.operation) < history.invokeRank(i)
                        && history.returnedNanos(i) < earlier.atNanos) {
                    expiries.remove(earlier.operation);
                }
                Long length =
                        refreshes ? ttlNanos.getOrDefault(i, lengths.get(holder)) : ttlNanos.get(i);
                if (length == null) {
                    if (acquires) {
                        lengths.remove(holder);
                    }
                    continue;
                }
                lengths.put(holder, length);
                numbered.put(i, numberLease(i));
                if (length <= history.endNanos() - history.invokedNanos(i)) {
                    Expiry expiry = new Expiry(history.invokedNanos(i) + length, i);
                    latest.put(holder, expiry);
                    expiries.put(i, expiry);
                }
            }
            return expiries.values().stream()
                    .sorted(
                            Comparator.comparingLong(Expiry::atNanos)
                                    .thenComparingInt(Expiry::operation))
                    .toList();
        }

        private @Nullable Object findOwner(int i) {
            return history.argument(i) instanceof Map<?, ?> map
                    ? OWNERS.stream()
                            .flatMap(name -> Stream.<Object>ofNullable(map.get(name)))
                            .findFirst()
                            .orElse(history.process(i))
                    : history.argument(i);
        }

        private Map<Object, @Nullable Object> numberLease(int i) {
            Map<Object, @Nullable Object> argument = new LinkedHashMap<>();
            argument.put("owner", findOwner(i));
            argument.put("lease", numbered.size() + 1L);
            return argument;
        }

        private void addExpire(Expiry expiry) {
            Map<Object, @Nullable Object> lease = numbered.getOrDefault(expiry.operation, Map.of());
            String process = "lease " + lease.get("lease");
            Object key = history.key(expiry.operation);
            copy.invoke(
                    expiry.atNanos, process, "expire", key, new Result.Value(lease), null, null);
            copy.unknown(expiry.atNanos, process, null);
        }

        @Override
        Result argument(int i) {
            return numbered.containsKey(i) ? new Result.Value(numbered.get(i)) : super.argument(i);
        }

        /// An answer that repeats a numeric owner must not become a fencing token.
        @Override
        void complete(int i, String process, Result answer, long now) {
            boolean isEcho =
                    numbered.containsKey(i)
                            && history.resultId(i) == history.argumentId(i)
                            && !history.values().isMap(history.resultId(i));
            super.complete(i, process, isEcho ? new Result.Unknown() : answer, now);
        }
    }
}
