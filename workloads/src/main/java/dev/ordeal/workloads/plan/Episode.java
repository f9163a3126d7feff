package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A small experiment on one key, with at most one fault. A run carries out its episodes one after the other, each when the system has
/// recovered from the last.
///
/// ```
/// open the key   before   first --event--> [ fault ]   recovery   after   pause   reads
///                                            during
/// ```
///
/// @param purpose why it was planned; the history repeats it, for checks that compare episodes
/// @param key its operations with `at: start` come first, unless the run has sent them already
/// @param before sent one after the other, while the trigger is not armed yet
/// @param first the request that is to reach the trigger; null: none
/// @param during their delays count from the fault, or from the end of `first` if no fault came
/// @param after sent one after the other when the system has recovered, and so are the `reads`
public record Episode(
        String purpose,
        String key,
        List<Request> before,
        @Nullable Request first,
        @Nullable Disruption disruption,
        List<Request> during,
        @Nullable Recovery recovery,
        List<Request> after,
        long pauseNanos,
        List<Request> reads) {
    /// So many clients also carry out the reads of the end. The others have not logged in when their episode begins.
    public static final int REGULAR_CLIENTS = 3;

    private static final long DAY_NANOS = 86_400_000_000_000L;

    /// An operation that is sent once, whatever its outcome.
    ///
    /// @param client counted from 0. Successive clients use different nodes, and each has its own session
    public record Request(int client, Operation operation, long delayNanos) {
        public Request {
            if (client < 0 || client >= RunSpec.MAX_CLIENTS) {
                throw new IllegalArgumentException("a request cannot have the client " + client);
            }
            requireLength("delayNanos", delayNanos);
        }

        public Request(int client, Operation operation) {
            this(client, operation, 0);
        }

        Request by(int other) {
            return new Request(other, operation, delayNanos);
        }

        public Request with(Operation other) {
            return new Request(client, other, delayNanos);
        }
    }

    /// The fault of an episode. Clients wait longer by its duration.
    ///
    /// @param strike its time counts from the end of `before`. Without a trigger, it is in force before `first` is sent
    /// @param waitNanos for how long after the end of `first` the trigger may still be reached
    /// @param endsWithRequests whether it is lifted early when all requests of `during` have ended
    public record Disruption(Strike strike, long waitNanos, boolean endsWithRequests) {
        public Disruption {
            requireLength("waitNanos", waitNanos);
        }

        public Disruption with(Strike other) {
            return new Disruption(other, waitNanos, endsWithRequests);
        }
    }

    /// The proof that the system works again. The probe is repeated with fresh values until it succeeds.
    ///
    /// @param events what the probe causes in services that work in the background, in a healthy system
    /// @param waitNanos for how long after its answer they may come
    public record Recovery(Request probe, List<Trigger> events, long waitNanos) {
        public Recovery {
            events = List.copyOf(events);
            requireLength("waitNanos", waitNanos);
        }
    }

    public Episode {
        before = List.copyOf(before);
        during = List.copyOf(during);
        after = List.copyOf(after);
        reads = List.copyOf(reads);
        requireLength("pauseNanos", pauseNanos);
    }

    private static void requireLength(String name, long nanos) {
        if (nanos < 0 || nanos > DAY_NANOS) {
            throw new IllegalArgumentException(name + " must be from 0 to a day, not " + nanos);
        }
    }

    /// An episode that only opens its key.
    public static Episode of(String purpose, String key) {
        return new Episode(
                purpose, key, List.of(), null, null, List.of(), null, List.of(), 0, List.of());
    }

    public Optional<Strike> strike() {
        return Optional.ofNullable(disruption).map(Disruption::strike);
    }

    /// All of its requests, in the order in which they are sent.
    public List<Request> requests() {
        return Stream.of(
                        before.stream(),
                        Stream.ofNullable(first),
                        during.stream(),
                        Stream.ofNullable(recovery).map(Recovery::probe),
                        after.stream(),
                        reads.stream())
                .flatMap(part -> part)
                .toList();
    }

    /// Its planned waits. Requests and restarts take time on top of this.
    public long waitsNanos() {
        return pauseNanos
                + strike().map(Strike::endNanos).orElse(0L)
                + Stream.of(before, after, reads)
                        .flatMap(List::stream)
                        .mapToLong(Request::delayNanos)
                        .sum();
    }

    public Episode withPurpose(String other) {
        return new Episode(
                other, key, before, first, disruption, during, recovery, after, pauseNanos, reads);
    }

    public Episode withBefore(List<Request> others) {
        return new Episode(
                purpose,
                key,
                others,
                first,
                disruption,
                during,
                recovery,
                after,
                pauseNanos,
                reads);
    }

    public Episode withFirst(@Nullable Request other) {
        return new Episode(
                purpose,
                key,
                before,
                other,
                disruption,
                during,
                recovery,
                after,
                pauseNanos,
                reads);
    }

    public Episode withDisruption(@Nullable Disruption other) {
        return new Episode(
                purpose, key, before, first, other, during, recovery, after, pauseNanos, reads);
    }

    public Episode withDuring(List<Request> others) {
        return new Episode(
                purpose,
                key,
                before,
                first,
                disruption,
                others,
                recovery,
                after,
                pauseNanos,
                reads);
    }

    public Episode withRecovery(@Nullable Recovery other) {
        return new Episode(
                purpose, key, before, first, disruption, during, other, after, pauseNanos, reads);
    }

    public Episode withAfter(List<Request> others) {
        return new Episode(
                purpose,
                key,
                before,
                first,
                disruption,
                during,
                recovery,
                others,
                pauseNanos,
                reads);
    }

    public Episode withReads(long pause, List<Request> others) {
        return new Episode(
                purpose, key, before, first, disruption, during, recovery, after, pause, others);
    }

    /// The same episode with its strike changed, if it has one.
    public Episode changingStrike(UnaryOperator<Strike> change) {
        return disruption == null
                ? this
                : withDisruption(disruption.with(change.apply(disruption.strike)));
    }

    /// The same episode on another key. Requests for other keys than its own stay as they are.
    public Episode onKey(String other) {
        return changingOperations(
                other,
                operation ->
                        key.equals(operation.key())
                                ? new Operation(operation.f(), other, operation.argument())
                                : operation);
    }

    Episode changingOperations(String newKey, UnaryOperator<Operation> change) {
        return changingRequests(newKey, request -> request.with(change.apply(request.operation)));
    }

    Episode changingRequests(String newKey, UnaryOperator<Request> changed) {
        return new Episode(
                purpose,
                newKey,
                before.stream().map(changed).toList(),
                first == null ? null : changed.apply(first),
                disruption,
                during.stream().map(changed).toList(),
                recovery == null
                        ? null
                        : new Recovery(
                                changed.apply(recovery.probe), recovery.events, recovery.waitNanos),
                after.stream().map(changed).toList(),
                pauseNanos,
                reads.stream().map(changed).toList());
    }
}
