package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import dev.ordeal.checker.history.History;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The serial episodes of a history, and what they show. The check makes its verdict of this, and a search its next plans.
public final class SerialHistory {
    private final SerialCheck check;
    private final EpisodeRows rows;
    private final QuietTables quiet;
    private final List<KeyHistory> episodes;
    private final Set<String> keys;
    private final SharedTrees trees = new SharedTrees();
    private final Map<List<Actor>, List<KeyHistory>> references;

    /// What a request does when it runs alone.
    ///
    /// @param changedReads the names of the reads that show it
    /// @param isLate whether the reads at the end of the run show more of it than those of its episode
    /// @param isDone whether it and the requests that prepare it have succeeded
    /// @param doubt why it cannot be compared; empty if it can
    public record Effect(List<String> changedReads, boolean isLate, boolean isDone, String doubt)
            implements Serializable {}

    public SerialHistory(SerialCheck described, History history) {
        rows = new EpisodeRows(history);
        check = rows.partitions.withTablesIn(described);
        episodes = new KeyHistoryReader(check, history, trees, rows).read();
        keys = episodes.stream().map(KeyHistory::key).collect(Collectors.toSet());
        references =
                episodes.stream()
                        .filter(episode -> episode.purpose() == Purpose.REFERENCE)
                        .collect(
                                Collectors.groupingBy(
                                        KeyHistory::actors,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        rows.discountRepairs(episodes);
        quiet =
                new QuietTables(
                        rows,
                        episodes,
                        references.values(),
                        check.rows() == null ? List.of() : check.rows().compared());
        episodes.forEach(episode -> rows.addTo(episode, quiet, trees));
    }

    Partitions partitions() {
        return rows.partitions;
    }

    private Map<Pair, List<KeyHistory>> tests() {
        return episodes.stream()
                .filter(episode ->
                        episode.purpose().isTest()
                                && episode.requests().size() >= episode.testedRequests())
                .collect(Collectors.groupingBy(Pair::of, LinkedHashMap::new, Collectors.toList()));
    }

    public List<PairResult> results() {
        return tests().entrySet().stream()
                .map(pair ->
                        quiet.judge(ignored -> result(pair.getKey(), pair.getValue(), ignored)))
                .toList();
    }

    private PairResult result(Pair pair, List<KeyHistory> tested, List<String> alsoIgnored) {
        Map<List<Actor>, List<KeyHistory>> serial = referencesOf(pair.sequences());
        Optional<String> unusable = References.whyUnusable(serial);
        if (unusable.isPresent()) {
            return PairResult.notCompared(
                    pair.name(), tested.stream().map(KeyHistory::key).toList(), unusable.get());
        }
        References learned = learned(pair, serial, tested, alsoIgnored);
        Optional<WholeFlows.Limit> limit =
                WholeFlows.of(pair, tested.getFirst(), references)
                        .filter(flows -> WholeFlows.areUnchecked(pair, learned))
                        .map(flows ->
                                new WholeFlows.Limit(
                                        pair,
                                        learned(
                                                pair,
                                                referencesOf(pair, flows),
                                                tested,
                                                alsoIgnored),
                                        flows.refusedStep()));
        return new PairJudge(
                        check,
                        pair,
                        learned,
                        limit.orElse(null),
                        new Controls(
                                pair,
                                learned,
                                withRequestsOf(pair, Purpose.CONTROL),
                                withRequestsOf(pair, Purpose.JOB_ORDER)),
                        pair.purpose().needsRecovery() ? routesOfStart(learned, pair) : List.of())
                .judge(tested);
    }

    private Map<List<Actor>, List<KeyHistory>> referencesOf(Pair pair, WholeFlows flows) {
        Map<List<Actor>, List<KeyHistory>> serial = referencesOf(pair.sequences());
        serial.putAll(flows.references());
        return serial;
    }

    private References learned(
            Pair pair,
            Map<List<Actor>, List<KeyHistory>> serial,
            List<KeyHistory> tested,
            List<String> alsoIgnored) {
        return new References(
                serial,
                reader(serial, tested, alsoIgnored),
                episode -> episode.rounds().getLast(),
                !pair.purpose().needsRecovery());
    }

    private List<KeyHistory> withRequestsOf(Pair pair, Purpose purpose) {
        List<List<Actor>> sequences =
                pair.isRetry() ? List.of(pair.shown().getLast()) : pair.shown();
        return episodes.stream()
                .filter(episode ->
                        episode.purpose() == purpose && sequences.contains(episode.actors()))
                .map(episode -> episode.as(pair.countsOnce() ? Purpose.FAULT : pair.purpose()))
                .toList();
    }

    /// The stubs that the system calls when it has just started, and not for each request. A restart alone calls them again, for example
    /// to get a token.
    private List<String> routesOfStart(References learned, Pair pair) {
        return episodes.stream()
                .takeWhile(episode -> episode.purpose() == Purpose.WARM_UP)
                .flatMap(warmUp -> warmUp.rounds().stream())
                .flatMap(round -> round.results().keySet().stream())
                .filter(read -> Field.isWithin(read, SerialCheck.OUTSIDE))
                .filter(route ->
                        pair.sequences().stream()
                                .flatMap(sequence -> learned.of(sequence).stream())
                                .noneMatch(reference ->
                                        reference.rounds().getLast().results().containsKey(route)))
                .distinct()
                .toList();
    }

    private Map<List<Actor>, List<KeyHistory>> referencesOf(List<List<Actor>> sequences) {
        Map<List<Actor>, List<KeyHistory>> selected = new LinkedHashMap<>();
        sequences.forEach(
                sequence -> selected.put(sequence, references.getOrDefault(sequence, List.of())));
        return selected;
    }

    private StateReader reader(
            Map<List<Actor>, List<KeyHistory>> serial,
            List<KeyHistory> tested,
            List<String> alsoIgnored) {
        return new StateReader(
                Stream.concat(serial.values().stream().flatMap(List::stream), tested.stream())
                        .toList(),
                keys,
                Stream.concat(check.ignored().stream(), alsoIgnored.stream()).toList(),
                trees);
    }

    /// For the history of a finding, which has one pair. Empty if its references cannot be used.
    public Optional<Exposure> exposureOf(String field) {
        return tests().entrySet().stream()
                .findFirst()
                .filter(tests ->
                        References.whyUnusable(referencesOf(tests.getKey().sequences())).isEmpty())
                .map(tests -> exposureOf(field, tests.getKey(), tests.getValue().getFirst()));
    }

    /// A refusal counts in whichever step of a flow it comes.
    private Exposure exposureOf(String field, Pair pair, KeyHistory test) {
        Map<List<Actor>, List<KeyHistory>> serial =
                WholeFlows.of(pair, test, references)
                        .filter(flows -> field.equals(SerialCheck.ANSWERS))
                        .map(flows -> referencesOf(pair, flows))
                        .orElseGet(() -> referencesOf(pair.sequences()));
        return Exposure.of(field, check, pair, learned(pair, serial, List.of(), List.of()));
    }

    /// The effect of the last request of the reference with this key. The history needs the references without that request, too.
    public Effect effectOf(String key) {
        KeyHistory episode = withKey(key).filter(found -> !found.requests().isEmpty()).orElse(null);
        if (episode == null) {
            return new Effect(List.of(), false, false, "the run ended before it was sent");
        }
        List<Actor> with = episode.actors();
        List<Actor> without = with.subList(0, with.size() - 1);
        Map<List<Actor>, List<KeyHistory>> serial = referencesOf(List.of(without, with));
        Optional<String> doubt = References.whyUnusable(serial).or(() -> whyNotDone(episode));
        if (doubt.isPresent()) {
            return new Effect(List.of(), false, whyNotDone(episode).isEmpty(), doubt.get());
        }
        StateReader reader = reader(serial, List.of(), List.of());
        References late = new References(serial, reader, each -> each.rounds().getLast(), true);
        References early =
                new References(serial, reader, each -> each.finalRounds().getFirst(), true);
        Set<Field> changed = late.after(with).differences(late.after(without));
        return new Effect(
                changed.stream().map(Field::read).distinct().sorted().toList(),
                changed.stream()
                        .anyMatch(field ->
                                !early.after(with).at(field).equals(late.after(with).at(field))),
                true,
                changed.isEmpty()
                        ? late.doubt().or(late::randomRead).or(rows::whyIncomplete).orElse("")
                        : "");
    }

    /// The tables to which the last request of the reference with this key adds rows.
    public List<String> tablesGrownBy(String key) {
        return withKey(key)
                .filter(episode -> !episode.requests().isEmpty())
                .flatMap(with ->
                        references
                                .getOrDefault(
                                        with.actors().subList(0, with.actors().size() - 1),
                                        List.of())
                                .stream()
                                .findFirst()
                                .map(without -> rows.grownTables(with, without)))
                .orElse(List.of());
    }

    private static Optional<String> whyNotDone(KeyHistory episode) {
        return episode.requests().stream()
                .filter(sent -> !sent.isDone())
                .findFirst()
                .map(sent ->
                        "on a fresh key, %s gets %s: create what it needs with  at: start  or in earlier  steps, or add  without: [%s]  under serial"
                                .formatted(
                                        sent.actor().name(),
                                        sent.answerText(),
                                        sent.actor().request().operation()));
    }

    /// How many requests of an episode succeeded before the first one that was refused; empty if that is not how it went.
    public OptionalInt successesBeforeRefusal(String key) {
        List<Sent> requests = withKey(key).map(KeyHistory::requests).orElse(List.of());
        int done = (int) requests.stream().takeWhile(Sent::isDone).count();
        // A rate limit is not about the key.
        return done < requests.size()
                        && requests.get(done).answer() != KeyHistory.Answer.NONE
                        && requests.get(done).status() != 429
                ? OptionalInt.of(done)
                : OptionalInt.empty();
    }

    private Optional<KeyHistory> withKey(String key) {
        return episodes.stream().filter(episode -> episode.key().equals(key)).findFirst();
    }
}
