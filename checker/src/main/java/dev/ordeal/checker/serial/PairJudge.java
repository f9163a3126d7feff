package dev.ordeal.checker.serial;

import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.serial.KeyHistory.Actor;
import dev.ordeal.checker.serial.KeyHistory.Answer;
import dev.ordeal.checker.serial.KeyHistory.Sent;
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

/// Judges all episodes of one pair, and decides whether an anomaly is certain enough to be a violation.
final class PairJudge {
    private final SerialCheck check;
    private final Pair pair;
    private final References references;
    private final List<KeyHistory> controls;
    private final List<String> accepted;

    private final List<String> matched = new ArrayList<>();
    private final List<String> missed = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final Set<String> late = new TreeSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    private final Map<FailureSite, Anomaly> tolerated = new LinkedHashMap<>();
    private final Map<FailureSite, List<Seen>> anomalies = new LinkedHashMap<>();

    private record Seen(Anomaly anomaly, KeyHistory episode) {}

    PairJudge(SerialCheck check, Pair pair, References references, List<KeyHistory> controls) {
        this.check = check;
        this.pair = pair;
        this.references = references;
        this.controls =
                controls.stream().filter(control -> whyUnusable(control).isEmpty()).toList();
        accepted = pair.acceptedBy(check);
    }

    /// Call it once.
    PairResult judge(List<KeyHistory> episodes) {
        List<String> keys = episodes.stream().map(KeyHistory::key).toList();
        List<String> varying =
                controls.stream()
                        .flatMap(control -> anomaly(control, accepted).stream())
                        .flatMap(anomaly -> anomaly.rows().stream())
                        .map(Anomaly.Row::field)
                        .distinct()
                        .toList();
        if (!varying.isEmpty()) {
            return PairResult.notCompared(
                    pair.name(),
                    keys,
                    "%1$s varies even if the requests do not overlap: if it does not matter, add  ignore: [%1$s]  under serial"
                            .formatted(varying.getFirst()),
                    varying);
        }
        references.doubt().ifPresent(doubts::add);
        unseen(pair.a(), pair.b()).or(() -> unseen(pair.b(), pair.a())).ifPresent(doubts::add);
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
                List.of());
    }

    private void judge(KeyHistory episode) {
        Optional<String> unusable = whyUnusable(episode);
        if (!episode.wasStruck() || !(pair.isRetry() || overlaps(episode))) {
            missed.add(episode.key());
        } else if (unusable.isPresent()) {
            doubts.add(unusable.get());
        } else if (pair.isRetry() && episode.second().answer() == Answer.NONE) {
            doubts.add("the retry got no answer after " + episode.fault());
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

    private static boolean overlaps(KeyHistory race) {
        return race.second().operation().invokedNanos() < race.first().endedNanos()
                || race.first().answer() == Answer.NONE;
    }

    private Optional<String> whyUnusable(KeyHistory episode) {
        if (!episode.flaw().isEmpty()) {
            return Optional.of(episode.flaw());
        }
        List<Answer> usual = references.of(pair.then()).getFirst().answers();
        return episode.answers().subList(0, usual.size()).equals(usual)
                ? Optional.empty()
                : Optional.of("the requests that prepare it got different answers on two keys");
    }

    private Optional<Anomaly> anomaly(KeyHistory episode, List<String> acceptedFields) {
        return new Mismatch(pair, references, episode, episode.rounds().getLast(), acceptedFields)
                .anomaly();
    }

    /// Why a match would prove nothing about this request: it has no effect that a read or a refusal shows.
    private Optional<String> unseen(Actor actor, Actor other) {
        boolean changesReads =
                !references.after(pair.then(actor)).equals(references.after(pair.then()))
                        || !references
                                .after(pair.then(other, actor))
                                .equals(references.after(pair.then(other)));
        boolean changesAnswer = isLastDone(pair.then(other)) != isLastDone(pair.then(actor, other));
        return changesReads || changesAnswer
                ? Optional.empty()
                : Optional.of(SerialCheck.whyUnseen(actor.request()));
    }

    private boolean isLastDone(List<Actor> sequence) {
        return references.of(sequence).getFirst().second().isDone();
    }

    private void addMatch(KeyHistory episode) {
        boolean isStuck =
                pair.isRetry()
                        && !episode.first().isDone()
                        && !episode.second().isDone()
                        && Stream.of(pair.then(pair.a()), pair.then(pair.a(), pair.a()))
                                .map(references::after)
                                .noneMatch(references.stateOf(episode)::equals);
        if (isStuck && anomaly(episode, List.of()).isEmpty()) {
            doubts.add(
                    "nothing was done after %s, and the retry got %s"
                            .formatted(episode.fault(), episode.second().answerText()));
            return;
        }
        if (!pair.isRetry() && !episode.first().isDone() && !episode.second().isDone()) {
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
        } else {
            Stream.of(episode.first(), episode.second()).forEach(this::noteIfNewError);
        }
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

    private void noteIfNewError(Sent sent) {
        boolean isNew =
                pair.sequences().stream()
                        .flatMap(sequence -> references.of(sequence).getFirst().requests().stream())
                        .noneMatch(serial -> serial.answer() == sent.answer());
        if (isNew && (sent.answer() == Answer.ERROR || sent.answer() == Answer.NONE)) {
            notes.add(
                    "%s: %s got %s, which no serial order gives; the state is right"
                            .formatted(pair.name(), sent.actor().name(), sent.answerText()));
        }
    }

    /// The episode with the most wrong fields stands for the others.
    private Anomaly combined(List<Seen> equal) {
        equal.sort(Comparator.comparingInt(seen -> -seen.anomaly.rows().size()));
        equal.forEach(
                seen -> seen.anomaly.damageBeyond(equal.getFirst().anomaly).ifPresent(notes::add));
        boolean mayRecover = pair.isRetry() && !equal.getFirst().anomaly.cannotBeRepaired();
        long settledNanos = check.settleTime(mayRecover).toNanos();
        boolean isConfirmed =
                equal.stream().filter(seen -> seen.episode.settledNanos() >= settledNanos).count()
                                >= SerialCheck.CONFIRMING_EPISODES
                        && controls.size() >= SerialCheck.CONFIRMING_CONTROLS
                        && pair.sequences().stream()
                                .allMatch(sequence ->
                                        references.of(sequence).size()
                                                >= SerialCheck.CONFIRMING_REFERENCES);
        return equal.getFirst()
                .anomaly
                .seenOn(equal.stream().map(seen -> seen.episode.key()).toList(), isConfirmed);
    }
}
