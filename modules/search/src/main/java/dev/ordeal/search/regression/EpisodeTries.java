package dev.ordeal.search.regression;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Try;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The retest of a finding that one episode shows alone. Its variants are episodes too, so a few tries run them all: the same requests and
/// the same fault, at each call that the service makes today, and for longer than today's timers.
///
/// ```
/// try 1   the stored plan                         shows the timers, and the calls up to the fault
/// try 2   variants, and one without the fault     shows all calls of the requests
/// then    the variants that are still open
/// ```
final class EpisodeTries implements RetestPlans {
    private static final String PURPOSE = "retest";

    /// Variants with other lengths and random choices fill the list up to this number, and to half of it if each restarts a service.
    private static final int MIN_VARIANTS = 50;

    private static final int EPISODES_PER_TRY = 25;

    /// Beyond this number, only calls that may write get a variant.
    private static final int MAX_TRIGGERS = 60;

    /// So many variants must have got their fault in a try that tested the check, or half of all.
    private static final int MIN_REACHED = 10;

    private final Scenario stored;
    private final Episode finding;
    private final Predicate<Try> testsCheck;
    private final long seed;
    private final long maxTries;

    /// The episodes of each try after the first.
    private final List<List<Episode>> tries = new CopyOnWriteArrayList<>();

    private final Deque<Episode> open = new ArrayDeque<>();
    private final Set<Trigger> triggers = new LinkedHashSet<>();
    private LongFaults longFaults = new LongFaults(List.of(), null);

    /// The variant that is most like the finding. Each try ends with it, because a later fault may cure the damage of an earlier one.
    private Episode closest;

    private boolean isCallGone;
    private volatile boolean awaitsEvents = true;
    private int learned;
    private int finished;
    private int reached;
    private int leftOutTriggers;

    /// @param testsCheck whether a try has tested the check that found the bug
    EpisodeTries(Scenario stored, Predicate<Try> testsCheck, long seed, long maxTries) {
        this.testsCheck = testsCheck;
        this.stored = stored;
        this.seed = seed;
        this.maxTries = maxTries;
        finding = stored.plan().episodes().getFirst().withPurpose(PURPOSE);
        closest = finding;
    }

    @Override
    public long size() {
        return 1L + tries.size();
    }

    @Override
    public boolean isFinite() {
        return true;
    }

    @Override
    public Scenario plan(long index) {
        if (index == 0) {
            return stored;
        }
        List<Episode> episodes = new ArrayList<>(tries.get((int) index - 1));
        if (!awaitsEvents) {
            episodes.replaceAll(EpisodeTries::withoutAwaitedEvents);
        }
        return stored.withEpisodes(FreshKeys.separate(stored.spec(), episodes))
                .withSeed(Rng.of(seed, index).seed());
    }

    @Override
    public void learn(Try run) {
        List<EpisodeRecord> records = EpisodeRecord.allIn(run.outcome().history());
        if (learned == 0) {
            planVariants(run, records);
        } else {
            count(run, tries.get(learned - 1), records);
        }
        learned++;
        if (learned == size()) {
            awaitsEvents &= !hasNotRecovered(run.outcome().history());
            planTries();
        }
    }

    static boolean hasNotRecovered(History history) {
        return EpisodeRecord.allIn(history).stream()
                .anyMatch(record -> record.ending() == EpisodeRecord.Ending.NOT_RECOVERED);
    }

    /// A fix may have removed the events that proved a recovery, and then each try would end after its first episode.
    static Episode withoutAwaitedEvents(Episode episode) {
        Episode.Recovery recovery = episode.recovery();
        return recovery == null
                ? episode
                : episode.withRecovery(
                        new Episode.Recovery(recovery.probe(), List.of(), recovery.waitNanos()));
    }

    private void planVariants(Try replay, List<EpisodeRecord> records) {
        longFaults = LongFaults.after(replay);
        Strike strike = finding.strike().orElse(null);
        List<Episode> originals = new ArrayList<>(List.of(finding));
        if (strike != null && strike.trigger() != null) {
            triggers.add(strike.trigger());
            List<Episode> moved =
                    records.stream()
                            .flatMap(record ->
                                    atNewCalls(
                                            traceOf(replay)
                                                    .between(
                                                            record.requestsNanos(),
                                                            record.afterNanos()))
                                            .stream())
                            .toList();
            isCallGone = !moved.isEmpty() && records.stream().noneMatch(EpisodeRecord::reached);
            if (isCallGone) {
                originals = moved.stream().limit(2).toList();
            }
            open.addAll(moved);
        }
        closest = originals.getFirst();
        List<Episode> first = new ArrayList<>(List.of(closest));
        if (finding.disruption() != null) {
            if (!triggers.isEmpty()) {
                first.add(
                        finding.withDisruption(null)
                                .withRecovery(null)
                                .withAfter(List.of())
                                .withReads(finding.disruption().waitNanos(), finding.reads()));
            }
            first.addAll(longVariants(originals));
        }
        first.reversed().forEach(open::addFirst);

        boolean restarts =
                strike != null
                        && (strike.fault().needs().contains(Control.KILL)
                                || strike.fault().needs().contains(Control.POWER));
        for (int number = open.size(); number < MIN_VARIANTS / (restarts ? 2 : 1); number++) {
            Rng rng = Rng.of(seed, -number);
            open.add(Variants.stretched(originals.get(number % originals.size()), rng));
        }
    }

    private List<Episode> longVariants(List<Episode> originals) {
        boolean hasUpperBound = Objects.requireNonNull(finding.disruption()).endsWithRequests();
        return longFaults
                .longerThan(hasUpperBound ? 0 : finding.strike().orElseThrow().durationNanos())
                .stream()
                .flatMap(nanos ->
                        originals.stream()
                                .flatMap(original ->
                                        Stream.of(
                                                LongFaults.lengthened(original, nanos, false),
                                                LongFaults.lengthened(original, nanos, true))))
                .distinct()
                .toList();
    }

    private RunTrace traceOf(Try run) {
        return MovedTrigger.traceOf(finding.strike().orElseThrow(), run);
    }

    /// A variant for each step that has none yet.
    private List<Episode> atNewCalls(RequestTrace trace) {
        List<Episode> variants = new ArrayList<>();
        for (MovedTrigger moved : MovedTrigger.allIn(trace, finding.strike().orElseThrow())) {
            if (!triggers.add(moved.trigger())) {
                continue;
            }
            if (moved.mayWrite() || triggers.size() <= MAX_TRIGGERS) {
                variants.add(finding.changingStrike(strike -> strike.triggeredBy(moved.trigger())));
            } else {
                leftOutTriggers++;
            }
        }
        return variants;
    }

    private void count(Try run, List<Episode> planned, List<EpisodeRecord> records) {
        List<EpisodeRecord> ended =
                records.stream()
                        .filter(record -> record.ending() != EpisodeRecord.Ending.CUT_SHORT)
                        .toList();
        for (EpisodeRecord record : ended) {
            boolean hasFault = planned.get(record.number()).disruption() != null;
            if (!hasFault && finding.disruption() != null) {
                open.addAll(
                        atNewCalls(
                                traceOf(run)
                                        .ofRequest(
                                                record.requestsNanos(),
                                                record.recoveryNanos(),
                                                record.readsNanos())));
            } else {
                finished++;
                boolean wasRun =
                        record.ending() != EpisodeRecord.Ending.NOT_OPENED
                                && (record.reached() || !hasFault);
                reached += wasRun && testsCheck.test(run) ? 1 : 0;
            }
        }
        if (ended.isEmpty()) {
            finished += planned.size(); // Another try would fail in the same way.
        } else {
            open.addAll(
                    planned.subList(
                            Math.min(ended.size(), planned.size() - 1), planned.size() - 1));
        }
    }

    /// The second try runs alone, since it may add variants. The last ones that `--tries` allows take all that are open.
    private void planTries() {
        long allowed = maxTries - size();
        long wanted = tries.isEmpty() ? 1 : Math.ceilDiv(open.size(), 2 * EPISODES_PER_TRY);
        int limit = tries.isEmpty() && allowed > 1 ? EPISODES_PER_TRY : Integer.MAX_VALUE;
        for (long left = Math.min(wanted, allowed); left > 0 && !open.isEmpty(); left--) {
            List<Episode> episodes = new ArrayList<>();
            for (long count = Math.min(limit, Math.ceilDiv(open.size(), left));
                    count > 0;
                    count--) {
                episodes.add(open.removeFirst());
            }
            episodes.add(closest);
            tries.add(episodes);
        }
    }

    @Override
    public Extent extent() {
        int waiting = tries.stream().skip(Math.max(0, learned - 1)).mapToInt(List::size).sum();
        String words =
                (finished == 0
                                ? ""
                                : ", with %s of the failing request"
                                        .formatted(Plural.plain(reached, "variant")))
                        + (isCallGone
                                ? " at today's calls, because %s no longer comes"
                                        .formatted(
                                                Printable.line(
                                                        '"'
                                                                + triggers.iterator().next().event()
                                                                + '"'))
                                : "")
                        + (open.isEmpty()
                                ? ""
                                : "; --tries left out %s"
                                        .formatted(Plural.plain(open.size(), "variant")))
                        + (leftOutTriggers > 0
                                ? "; the fault fell at only %s of %s moments"
                                        .formatted(
                                                triggers.size() - leftOutTriggers, triggers.size())
                                : "")
                        + (finding.disruption() == null ? "" : longFaults.limitInWords());
        if (waiting > 0) {
            return new Extent(
                    words,
                    Optional.of(
                            "time ran out with %s of the failing request left: give it a longer budget"
                                    .formatted(Plural.plain(waiting + open.size(), "variant"))));
        }
        return new Extent(
                words,
                Optional.of(
                                "only %s of %s variants of the failing request got their fault in a try that tested the check"
                                        .formatted(reached, finished))
                        .filter(why -> reached < Math.min(MIN_REACHED, Math.ceilDiv(finished, 2))));
    }
}
