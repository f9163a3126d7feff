package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import dev.ordeal.applicationchecks.serial.KeyHistory.Answer;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.failure.FailureSite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Judges all episodes of one pair, and decides whether an anomaly is certain enough to be a violation.
final class PairJudge {
    /// A request has waited for something if it takes this much longer than twice its usual time.
    private static final long WAIT_NANOS = 50_000_000L;

    private final SerialCheck check;
    private final Pair pair;
    private final References references;
    private final WholeFlows.@Nullable Limit limit;
    private final Controls controls;
    private final HarmlessNumbers numbers;
    private final List<String> accepted;
    private final List<String> routesOfStart;

    /// The fields that may differ without the user's consent.
    private final List<String> excused;

    private final List<String> matched = new ArrayList<>();
    private final List<String> missed = new ArrayList<>();
    private final List<String> failedRetries = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final Set<String> late = new TreeSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    private final Map<FailureSite, Anomaly> tolerated = new LinkedHashMap<>();
    private final Map<FailureSite, List<Seen>> anomalies = new LinkedHashMap<>();

    private record Seen(Anomaly anomaly, KeyHistory episode) {}

    /// @param limit null unless only an earlier step of their flows refuses the second request
    /// @param routesOfStart the stubs that a restart alone calls
    PairJudge(
            SerialCheck check,
            Pair pair,
            References references,
            WholeFlows.@Nullable Limit limit,
            Controls controls,
            List<String> routesOfStart) {
        this.check = check;
        this.pair = pair;
        this.references = references;
        this.limit = limit;
        this.controls = controls;
        numbers = new HarmlessNumbers(pair, references);
        this.routesOfStart = routesOfStart;
        excused = new ArrayList<>(routesOfStart);
        accepted = pair.acceptedBy(check);
    }

    /// Call it once.
    PairResult judge(List<KeyHistory> episodes) {
        List<String> keys = episodes.stream().map(KeyHistory::key).toList();
        List<String> varying = new ArrayList<>(controls.varying(withExcused(accepted)));
        if (!varying.isEmpty() && !pair.isRace()) {
            return PairResult.notCompared(
                    pair.name(),
                    keys,
                    "%1$s varies even if the requests do not overlap: if it does not matter, add  ignore: [%1$s]  under serial"
                            .formatted(varying.getFirst()),
                    varying);
        }
        if (pair.purpose() == Purpose.WITH_JOB) {
            varying.addAll(
                    numbers.durationsIn(
                            episodes.stream()
                                    .filter(test -> references.whyNotComparable(test).isEmpty())
                                    .toList()));
        }
        excused.addAll(varying);
        varying.forEach(field -> noteNotCompared(field, Excuse.VARYING_FIELD));
        references.doubt().or(this::whyUnseen).ifPresent(doubts::add);
        episodes.forEach(this::judge);
        return new PairResult(
                pair.name(),
                keys,
                matched,
                missed,
                anomalies.values().stream().map(this::combined).toList(),
                doubts.isEmpty() ? "" : doubts.getFirst(),
                references.noise.paths(),
                List.copyOf(late),
                List.copyOf(notes),
                List.copyOf(tolerated.values()),
                varying,
                failedRetries);
    }

    private void noteNotCompared(String field, Excuse excuse) {
        notes.add(
                "%s: %s was not compared, because %s"
                        .formatted(pair.name(), field, excuse.words()));
    }

    private List<String> withExcused(List<String> fields) {
        return Stream.concat(fields.stream(), excused.stream()).toList();
    }

    private void judge(KeyHistory episode) {
        Optional<String> unusable = references.whyNotComparable(episode);
        if (!tookEffect(episode)) {
            missed.add(episode.key());
        } else if (unusable.isPresent()) {
            doubts.add(unusable.get());
        } else if (pair.isRetry() && episode.second().answer() == Answer.NONE) {
            doubts.add("the retry got no answer after " + episode.fault());
        } else if (pair.countsOnce()
                && !isJudgedAlone(episode.first())
                && !hasErrorOfRace(episode)) {
            // It could have claimed a success, and has not.
            matched.add(episode.key());
        } else {
            anomaly(episode, accepted)
                    .ifPresentOrElse(
                            anomaly ->
                                    anomalies
                                            .computeIfAbsent(
                                                    anomaly.site(), first -> new ArrayList<>())
                                            .add(new Seen(anomaly, episode)),
                            () -> addMatch(episode));
        }
    }

    /// A fault may leave a failed request half done. But if its own job makes it fail with a refusal, it must count wholly or not at all.
    private boolean isJudgedAlone(Sent request) {
        return request.isDone()
                || (pair.purpose() == Purpose.WITH_JOB && request.answer() == Answer.REFUSED);
    }

    private static boolean tookEffect(KeyHistory test) {
        return test.purpose().isUndisturbed()
                || (test.wasStruck() && (test.purpose() != Purpose.RACE || overlaps(test)));
    }

    private static boolean overlaps(KeyHistory race) {
        return race.second().operation().invokedNanos() < race.first().endedNanos()
                || race.first().answer() == Answer.NONE;
    }

    /// Wrong data comes before an error.
    private Optional<Anomaly> anomaly(KeyHistory episode, List<String> acceptedFields) {
        List<String> gaps = numbers.gapsIn(references.stateOf(episode));
        gaps.forEach(field ->
                notes.add("%s: %s %s".formatted(pair.name(), field, Excuse.NUMBER_GAP.words())));
        List<String> ofRetries = RetryRecords.in(references.stateOf(episode), pair, references);
        ofRetries.forEach(field -> noteNotCompared(field, Excuse.JOB_ATTEMPTS));
        routesOfStart.stream()
                .filter(episode.rounds().getLast().results()::containsKey)
                .forEach(route -> noteNotCompared(route, Excuse.CALL_OF_START));
        List<String> fields =
                withExcused(
                        Stream.of(acceptedFields, gaps, ofRetries).flatMap(List::stream).toList());
        Mismatch mismatch =
                new Mismatch(pair, references, episode, episode.rounds().getLast(), fields);
        return mismatch.anomaly()
                .filter(wrong -> !pair.countsOnce() || isJudgedAlone(episode.first()))
                .filter(wrong -> !excuseByLaterWork(wrong, episode, fields))
                .or(() -> limit == null ? Optional.empty() : limit.anomalyIn(episode, fields))
                .or(() ->
                        !fields.contains(SerialCheck.SERVER_ERRORS) && hasErrorOfRace(episode)
                                ? Optional.of(mismatch.serverError())
                                : Optional.empty());
    }

    /// Decides whether a late job or a later retry explains an anomaly, and notes it if so.
    private boolean excuseByLaterWork(Anomaly wrong, KeyHistory episode, List<String> fields) {
        if (controls.explainByOrderOfJob(episode, fields)) {
            late.add(wrong.field());
            notes.add(
                    "%s: %s fits no serial order, but %s"
                            .formatted(pair.name(), wrong.field(), Excuse.LATE_JOB.words()));
            return true;
        }
        if (isCompletedLater(episode, fields)) {
            noteLaterRetry(episode);
            return true;
        }
        return false;
    }

    private void noteLaterRetry(KeyHistory episode) {
        notes.add(
                "%s: its retry got %s, and %s"
                        .formatted(
                                pair.name(),
                                episode.second().answerText(),
                                Excuse.LATER_RETRY.words()));
    }

    /// Whether the retry was only told to wait: it did not succeed, and the same request has put everything right later.
    private boolean isCompletedLater(KeyHistory episode, List<String> fields) {
        KeyHistory.Reads later = episode.circumstances().afterLateRetry();
        return later != null
                && !episode.second().isDone()
                && new Mismatch(pair, references, episode, later, fields).anomaly().isEmpty();
    }

    private boolean hasErrorOfRace(KeyHistory episode) {
        return pair.purpose().overlaps()
                && Stream.of(episode.first(), episode.second())
                        .anyMatch(sent -> isErrorOfRace(sent, episode));
    }

    /// A database that aborts a transaction asks for a retry, and a timeout only says that the hold was long.
    private boolean isErrorOfRace(Sent sent, KeyHistory race) {
        long usualNanos = serialCopiesOf(sent).mapToLong(PairJudge::nanosOf).max().orElse(0);
        boolean gaveUpWaiting =
                sent.endedNanos() <= race.circumstances().liftedNanos()
                        && nanosOf(sent) > 2 * usualNanos + WAIT_NANOS;
        return sent.isServerError()
                && isNewAnswer(sent)
                && !race.circumstances().hadAbort()
                && !gaveUpWaiting
                && !controls.haveError(sent);
    }

    private static long nanosOf(Sent sent) {
        return sent.endedNanos() - sent.operation().invokedNanos();
    }

    private Stream<Sent> serialCopiesOf(Sent sent) {
        return pair.sequences().stream()
                .flatMap(sequence -> references.of(sequence).getFirst().requests().stream())
                .filter(serial -> serial.actor().name().equals(sent.actor().name()));
    }

    private boolean isNewAnswer(Sent sent) {
        return serialCopiesOf(sent).noneMatch(serial -> serial.answer() == sent.answer());
    }

    /// Why a match would prove nothing. A sequel may undo what a request has changed, and a read need not change anything.
    /// On a used key, one of the two may have nothing left to change.
    private Optional<String> whyUnseen() {
        if (!pair.sequel().isEmpty()
                || (pair.isOnUsedKey() && (isSeen(pair.a()) || isSeen(pair.b())))) {
            return Optional.empty();
        }
        Optional<Actor> unseen =
                Stream.of(pair.a(), pair.b())
                        .filter(actor -> !actor.request().reads() && !isSeen(actor))
                        .findFirst();
        return unseen.map(actor ->
                excused.isEmpty()
                        ? SerialCheck.whyUnseen(actor.request())
                        : "a delay alone changes all that the reads show of " + actor.name());
    }

    /// Whether a request has an effect that a read or a refusal shows.
    private boolean isSeen(Actor actor) {
        Actor other = actor.equals(pair.a()) ? pair.b() : pair.a();
        return differ(pair.then(actor), pair.then())
                || (!pair.countsOnce()
                        && (differ(pair.then(other, actor), pair.then(other))
                                || isLastDone(pair.then(other))
                                        != isLastDone(pair.then(actor, other))));
    }

    private boolean differ(List<Actor> one, List<Actor> other) {
        return references.after(one).differences(references.after(other)).stream()
                .anyMatch(field -> !field.isExcusedBy(excused));
    }

    private boolean isLastDone(List<Actor> sequence) {
        return references.of(sequence).getFirst().second().isDone();
    }

    private void addMatch(KeyHistory episode) {
        if (hasRetryLeftWorkUndone(episode) && anomaly(episode, List.of()).isEmpty()) {
            failedRetries.add(episode.key());
            KeyHistory.Reads later = episode.circumstances().afterLateRetry();
            if (later == null || !showsCompleteWork(references.stateOf(episode, later))) {
                doubts.add(
                        "nothing was done after %s, and the retry got %s"
                                .formatted(episode.fault(), episode.second().answerText()));
                return;
            }
            noteLaterRetry(episode);
        }
        if (pair.isRace()
                && !episode.first().isDone()
                && !episode.second().isDone()
                && anomaly(episode, List.of()).isEmpty()) {
            doubts.add(
                    "neither request succeeded with %s: they got %s and %s"
                            .formatted(
                                    episode.fault(),
                                    episode.first().answerText(),
                                    episode.second().answerText()));
            return;
        }
        matched.add(episode.key());
        references
                .stateOf(episode, episode.finalRounds().getFirst())
                .differences(references.stateOf(episode))
                .forEach(field -> late.add(field.path()));
        if (!accepted.isEmpty()) {
            anomaly(episode, List.of())
                    .ifPresent(anomaly -> tolerated.putIfAbsent(anomaly.site(), anomaly));
        }
        if (pair.isRetry()) {
            noteIfRetryCompleted(episode);
        } else if (pair.isRace()) {
            Stream.of(episode.first(), episode.second())
                    .forEach(sent -> noteIfNewError(sent, episode));
        }
    }

    private boolean hasRetryLeftWorkUndone(KeyHistory episode) {
        return pair.isRetry()
                && !episode.first().isDone()
                && !episode.second().isDone()
                && completeStates().noneMatch(references.stateOf(episode)::equals);
    }

    /// Whether a state is that of one or two complete requests, apart from the harmless traces of a fault. The user's accepted fields
    /// still count here, because they may be all that tells complete work from none.
    private boolean showsCompleteWork(State state) {
        List<String> harmless =
                withExcused(
                        Stream.concat(
                                        numbers.gapsIn(state).stream(),
                                        RetryRecords.in(state, pair, references).stream())
                                .toList());
        return completeStates()
                .anyMatch(complete ->
                        state.differences(complete).stream()
                                .allMatch(field -> field.isExcusedBy(harmless)));
    }

    /// The states after the request has run once, and twice.
    private Stream<State> completeStates() {
        return pair.shown().stream().map(references::after);
    }

    private void noteIfRetryCompleted(KeyHistory episode) {
        // Reads before late work differ from those after it for other reasons.
        if (episode.rounds().size() == 2 && episode.finalRounds().size() == 1) {
            State before = references.stateOf(episode, episode.rounds().getFirst());
            if (pair.sequences().stream().map(references::after).noneMatch(before::equals)) {
                notes.add(pair.name() + ": it is half done until it is retried");
            }
        }
    }

    private void noteIfNewError(Sent sent, KeyHistory race) {
        // A request that changes something may be refused because of its rival, but a read has no
        // such reason.
        boolean isExpected =
                sent.isDone()
                        || (sent.answer() == Answer.REFUSED && !sent.actor().request().reads());
        if (isNewAnswer(sent) && !isExpected) {
            notes.add(
                    "%s: %s got %s, which no serial order gives; the state is right%s"
                            .formatted(
                                    pair.name(),
                                    sent.actor().name(),
                                    sent.answerText(),
                                    sent.isServerError() && !isErrorOfRace(sent, race)
                                            ? ", and " + Excuse.ERROR_OF_HOLD.words()
                                            : ""));
        }
    }

    /// The episode with the most wrong fields stands for the others.
    private Anomaly combined(List<Seen> equal) {
        equal.sort(
                Comparator.comparing((Seen seen) -> seen.anomaly.onlyLacksEffects())
                        .thenComparingInt(seen -> -seen.anomaly.rows().size()));
        equal.forEach(
                seen -> seen.anomaly.damageBeyond(equal.getFirst().anomaly).ifPresent(notes::add));
        boolean mayRecover =
                pair.purpose().needsRecovery() && !equal.getFirst().anomaly.cannotBeRepaired();
        long settledNanos = check.settleTime(mayRecover).toNanos();
        boolean isConfirmed =
                equal.stream().filter(seen -> seen.episode.settledNanos() >= settledNanos).count()
                                >= SerialCheck.CONFIRMING_EPISODES
                        && controls.areEnough()
                        && pair.sequences().stream()
                                .allMatch(sequence ->
                                        references.of(sequence).size()
                                                >= SerialCheck.CONFIRMING_REFERENCES);
        return equal.getFirst()
                .anomaly
                .seenOn(equal.stream().map(seen -> seen.episode.key()).toList(), isConfirmed);
    }
}
