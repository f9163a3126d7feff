package dev.ordeal.nemesis.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The speed of simulated Linux machines. A plan that has one is carried out exactly: each strike comes at its time and lasts as long as
/// planned, because none waits for a probe, for a node that recovers, or for a bad moment.
///
/// @param latencyNanos the average time of a message between two nodes
/// @param syncNanos the average time of an fsync
/// @param cutsReset whether a link that heals resets the connections that wait for it, and does not deliver what they sent
/// @param branches the times from which the run has other randomness
/// @param startsFast whether links and disks have the speeds of [#CALM] until the load begins
/// @param sleepsWhenIdle whether the cluster [stops polling][Cluster#sleepWhenIdle] from the start
/// @param loadTimeoutNanos how long clients wait for an operation of the load, so that they can outwait a fault; 0: the usual timeout
/// @param backsOff whether test commands leave a node alone for a while after one could not tell its outcome there
/// @param laterRounds the rounds of faults after the first, by time
/// @param idleSlack null: all timers are exact
/// @param endsFaultsAtFailover whether the strikes come one after the other, each is lifted soon after the other nodes have answered,
///     and the load ends after the last
/// @param compilesInForeground whether the threads of a JVM block during JIT compilation, which makes its startup cheaper to simulate
/// @param endsAtRecovery whether the load ends soon after its last later round, once the cluster has answered some more changes. Its
///     planned length is then only a limit
public record Timing(
        long latencyNanos,
        long syncNanos,
        boolean cutsReset,
        List<Branch> branches,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean startsFast,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean sleepsWhenIdle,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long loadTimeoutNanos,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean backsOff,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Round> laterRounds,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable IdleSlack idleSlack,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean endsFaultsAtFailover,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean compilesInForeground,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean endsAtRecovery) {
    public static final Timing CALM = new Timing(300_000, 1_000_000, false, List.of());

    private static final long MOST_NANOS = 10_000_000_000L;

    /// From this time of the history on, the run draws other numbers.
    public record Branch(long atNanos, long seed) {}

    /// At this time of the load, all earlier strikes are lifted or disarmed. The later ones come, with these speeds, once the cluster has
    /// recovered.
    ///
    /// @param purpose what a search wants to learn from it; it may be empty, and does not change the run
    public record Round(
            long atNanos,
            long latencyNanos,
            long syncNanos,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String purpose) {
        public Round {
            requireSpeeds(latencyNanos, syncNanos);
        }

        public Round(long atNanos, long latencyNanos, long syncNanos) {
            this(atNanos, latencyNanos, syncNanos, "");
        }
    }

    /// Lets the short waits of threads that keep finding nothing to do time out late, which makes idle time cheap.
    ///
    /// @param nanos by how much at most
    public record IdleSlack(long nanos, Period during) {
        /// The part of a run that has the slack. Outside of it all timers are exact.
        public enum Period {
            WHOLE_RUN,
            START_AND_LOAD,
            /// Only the rest of a healing that takes longer than [#SLOW_HEALING_NANOS].
            SLOW_HEALING
        }

        public static final long SLOW_HEALING_NANOS = 10_000_000_000L;

        /// A busy machine can keep a thread waiting for this long.
        public static final long MAX_NANOS = 100_000_000L;

        public IdleSlack {
            if (nanos < 1 || nanos > MAX_NANOS) {
                throw new IllegalArgumentException(
                        "idleSlack.nanos must be 1 to %s, not %s".formatted(MAX_NANOS, nanos));
            }
        }
    }

    public Timing {
        branches = List.copyOf(branches);
        if (loadTimeoutNanos < 0 || loadTimeoutNanos > Duration.ofDays(1).toNanos()) {
            throw new IllegalArgumentException(
                    "loadTimeoutNanos must be from 0 to a day, not " + loadTimeoutNanos);
        }
        requireSpeeds(latencyNanos, syncNanos);
        laterRounds = List.copyOf(laterRounds);
        long previousNanos = 0;
        for (Round round : laterRounds) {
            if (round.atNanos <= previousNanos) {
                throw new IllegalArgumentException(
                        "a round at %s ns follows one at %s ns: rounds must be in the order of their times"
                                .formatted(round.atNanos, previousNanos));
            }
            previousNanos = round.atNanos;
        }
    }

    private static void requireSpeeds(long latencyNanos, long syncNanos) {
        if (Math.min(latencyNanos, syncNanos) < 1
                || Math.max(latencyNanos, syncNanos) > MOST_NANOS) {
            throw new IllegalArgumentException(
                    "latencyNanos and syncNanos must be 1 to %s, not %s and %s"
                            .formatted(MOST_NANOS, latencyNanos, syncNanos));
        }
    }

    public Timing(long latencyNanos, long syncNanos, boolean cutsReset, List<Branch> branches) {
        this(
                latencyNanos,
                syncNanos,
                cutsReset,
                branches,
                false,
                false,
                0,
                false,
                List.of(),
                null,
                false,
                false,
                false);
    }

    /// The same speeds, with a fast start, cheap idle time, and test commands that back off.
    public Timing forApplication(long timeoutNanos) {
        return copy(next -> {
            next.startsFast = true;
            next.sleepsWhenIdle = true;
            next.loadTimeoutNanos = timeoutNanos;
            next.backsOff = true;
        });
    }

    /// The same, but a link that heals delivers what it has held.
    public Timing withoutResets() {
        return copy(next -> next.cutsReset = false);
    }

    /// The same, but a link that heals drops what it has held, and resets those connections.
    public Timing withResets() {
        return copy(next -> next.cutsReset = true);
    }

    public Timing withCalmSpeeds() {
        return withSpeeds(CALM.latencyNanos, CALM.syncNanos);
    }

    public Timing withSpeedsOf(Round round) {
        return withSpeeds(round.latencyNanos, round.syncNanos);
    }

    public Timing withSpeeds(long latency, long sync) {
        return copy(next -> {
            next.latencyNanos = latency;
            next.syncNanos = sync;
        });
    }

    public Timing sleepingWhenIdle() {
        return copy(next -> next.sleepsWhenIdle = true);
    }

    public Timing withLaterRounds(List<Round> rounds) {
        return copy(next -> next.laterRounds = rounds);
    }

    public Timing withIdleSlack(@Nullable IdleSlack slack) {
        return copy(next -> next.idleSlack = slack);
    }

    /// The same until the load ends, and with exact timers from then on.
    public Timing withExactHealing() {
        return idleSlack == null || idleSlack.during == IdleSlack.Period.SLOW_HEALING
                ? withIdleSlack(null)
                : withIdleSlack(new IdleSlack(idleSlack.nanos, IdleSlack.Period.START_AND_LOAD));
    }

    public Timing endingFaultsAtFailover() {
        return copy(next -> next.endsFaultsAtFailover = true);
    }

    public Timing endingAtRecovery() {
        return copy(next -> next.endsAtRecovery = true);
    }

    public Timing compilingInForeground() {
        return copy(next -> next.compilesInForeground = true);
    }

    public Timing branched(long atNanos, long seed) {
        List<Branch> more =
                Stream.concat(branches.stream(), Stream.of(new Branch(atNanos, seed))).toList();
        return copy(next -> next.branches = more);
    }

    private Timing copy(Consumer<Builder> change) {
        Builder next = new Builder();
        change.accept(next);
        return next.build();
    }

    /// Begins with the components of this timing.
    private final class Builder {
        long latencyNanos = latencyNanos();
        long syncNanos = syncNanos();
        boolean cutsReset = cutsReset();
        List<Branch> branches = branches();
        boolean startsFast = startsFast();
        boolean sleepsWhenIdle = sleepsWhenIdle();
        long loadTimeoutNanos = loadTimeoutNanos();
        boolean backsOff = backsOff();
        List<Round> laterRounds = laterRounds();
        @Nullable IdleSlack idleSlack = idleSlack();
        boolean endsFaultsAtFailover = endsFaultsAtFailover();
        boolean compilesInForeground = compilesInForeground();
        boolean endsAtRecovery = endsAtRecovery();

        Timing build() {
            return new Timing(
                    latencyNanos,
                    syncNanos,
                    cutsReset,
                    branches,
                    startsFast,
                    sleepsWhenIdle,
                    loadTimeoutNanos,
                    backsOff,
                    laterRounds,
                    idleSlack,
                    endsFaultsAtFailover,
                    compilesInForeground,
                    endsAtRecovery);
        }
    }
}
