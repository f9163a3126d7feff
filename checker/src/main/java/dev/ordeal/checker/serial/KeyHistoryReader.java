package dev.ordeal.checker.serial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.ordeal.checker.EpisodeRecord;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.serial.KeyHistory.Actor;
import dev.ordeal.checker.serial.KeyHistory.Answer;
import dev.ordeal.checker.serial.KeyHistory.Reads;
import dev.ordeal.checker.serial.KeyHistory.Sent;
import dev.ordeal.checker.serial.SerialCheck.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the operations of each serial episode of a history.
final class KeyHistoryReader {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// With these, a proxy says that the application did not answer.
    private static final Set<Integer> NO_ANSWER = Set.of(0, 502, 503, 504);

    private final SerialCheck check;
    private final History history;
    private final SharedTrees trees;
    private final EpisodeRows rows;
    private final Map<String, String> routesByRead;
    private final Map<String, List<Operation>> operationsByKey;

    /// By route, how many effects belong to earlier episodes.
    private final Map<String, Integer> attributedEffects = new HashMap<>();

    private final Map<String, Draft> drafts = new LinkedHashMap<>();

    KeyHistoryReader(SerialCheck check, History history, SharedTrees trees, EpisodeRows rows) {
        this.rows = rows;
        this.check = check;
        this.history = history;
        this.trees = trees;
        routesByRead =
                check.stubs().stream()
                        .collect(Collectors.toMap(SerialCheck::readOfStub, route -> route));
        operationsByKey =
                history.operations().stream()
                        .collect(
                                Collectors.groupingBy(
                                        operation -> String.valueOf(operation.key())));
    }

    /// Call it once.
    List<KeyHistory> read() {
        for (EpisodeRecord episode : EpisodeRecord.allIn(history)) {
            Purpose.ofLabel(episode.purpose())
                    .ifPresent(purpose ->
                            drafts.computeIfAbsent(
                                            episode.key(), key -> new Draft(episode, purpose))
                                    .add(episode));
        }
        return drafts.values().stream().map(Draft::finished).toList();
    }

    private Answer answer(Operation operation) {
        int index = operation.index();
        int status = history.responses(index).status();
        if (operation.outcome() == Outcome.OK) {
            return reportsError(operation) ? Answer.REFUSED : Answer.DONE;
        }
        if (history.observed(index)
                || history.errorKind(index) == ErrorKind.REJECTED
                || status / 100 == 4) {
            return Answer.REFUSED;
        }
        boolean isSqlError =
                history.responses(index).all().isEmpty()
                        && history.errorKind(index) != ErrorKind.OTHER;
        return NO_ANSWER.contains(status) && !isSqlError ? Answer.NONE : Answer.ERROR;
    }

    /// JSON-RPC and similar protocols answer a failed request with the status 200.
    private boolean reportsError(Operation operation) {
        if (!(operation.result() instanceof Result.Value(Map<?, ?> body))) {
            return false;
        }
        JsonNode json = trees.of(body);
        return Stream.of(json.path("error"), json.path("errors"))
                        .anyMatch(error ->
                                error.isTextual() ? !error.asText().isEmpty() : !error.isEmpty())
                || Stream.of(json.path("ok"), json.path("success"))
                        .anyMatch(BooleanNode.FALSE::equals);
    }

    private Sent sent(Operation operation, String key) {
        Request request = check.requestOf(operation.f(), operation.argument());
        String argument = JSON.valueToTree(sorted(operation.argument())).toString();
        return new Sent(
                new Actor(request, SerialKeys.renamed(argument, key, SerialKeys.COMMON_KEY)),
                answer(operation),
                history.responses(operation.index()).status(),
                operation,
                history.endedNanos(operation.index()));
    }

    private static @Nullable Object sorted(@Nullable Object argument) {
        return argument instanceof Map<?, ?> fields
                ? new TreeMap<Object, Object>(fields)
                : argument;
    }

    /// One key, while its episodes are read.
    private final class Draft {
        private final EpisodeRecord first;
        private final Purpose purpose;
        private final Set<String> startsDue = new HashSet<>(check.starts());
        private final List<Sent> requests = new ArrayList<>();
        private final List<Reads> rounds = new ArrayList<>();
        private final NavigableMap<String, ArrayNode> effects = new TreeMap<>();
        private String flaw = "";

        Draft(EpisodeRecord first, Purpose purpose) {
            this.first = first;
            this.purpose = purpose;
        }

        void add(EpisodeRecord episode) {
            if (episode.ending() != EpisodeRecord.Ending.COMPLETED) {
                addFlaw(
                        episode.problem().isEmpty()
                                ? "the run ended too early"
                                : episode.problem());
            }
            List<Operation> reads = new ArrayList<>();
            for (Operation operation : operationsByKey.getOrDefault(episode.key(), List.of())) {
                long nanos = operation.invokedNanos();
                boolean isRecoveryProbe =
                        nanos >= episode.recoveryNanos() && nanos < episode.afterNanos();
                if (nanos < episode.beginNanos() || nanos > episode.endNanos()) {
                    continue;
                }
                if (startsDue.contains(operation.f())) {
                    addStart(operation);
                } else if (!check.reads().contains(operation.f())
                        && !routesByRead.containsKey(operation.f())
                        && !EpisodeRows.isRead(operation)) {
                    addRoundBeforeRetry(reads);
                    requests.add(sent(operation, episode.key()));
                } else if (!isRecoveryProbe
                        && rounds.stream()
                                .noneMatch(round -> round.operations().contains(operation))) {
                    reads.add(operation);
                }
            }
            addRound(reads, episode.readsNanos()).ifPresent(this::addFlaw);
        }

        private void addStart(Operation start) {
            if (answer(start) == Answer.REFUSED) {
                addFlaw(
                        "%s is refused on a fresh key, such as %s"
                                .formatted(start.f(), first.key()));
            }
            if (answer(start) == Answer.DONE || answer(start) == Answer.REFUSED) {
                startsDue.remove(start.f());
            }
        }

        /// It only serves a note, so it may be incomplete.
        private void addRoundBeforeRetry(List<Operation> reads) {
            if (!reads.isEmpty()) {
                var unused = addRound(reads, reads.getFirst().invokedNanos());
                reads.clear();
            }
        }

        /// @return why the round is incomplete, and was not added
        private Optional<String> addRound(List<Operation> reads, long nanos) {
            NavigableMap<String, JsonNode> results = new TreeMap<>();
            NavigableMap<String, String> statuses = new TreeMap<>();
            Map<String, String> problems = new LinkedHashMap<>();
            check.reads()
                    .forEach(name ->
                            problems.put(name, "the read %s got no answer".formatted(name)));
            for (Operation read : reads) {
                String route = routesByRead.get(read.f());
                String nextPage = history.responses(read.index()).nextPage();
                if (route != null) {
                    addEffects(route, read);
                } else if (!nextPage.isEmpty()) {
                    problems.put(
                            read.f(),
                            "the read %s has further pages: add  pages: %s  to it"
                                    .formatted(read.f(), nextPage));
                } else if (answer(read) != Answer.NONE && !EpisodeRows.isRead(read)) {
                    problems.remove(read.f());
                    if (read.outcome() == Outcome.OK
                            && read.result() instanceof Result.Value(Object value)
                            && value != null) {
                        results.put(read.f(), trees.of(value));
                    } else {
                        statuses.put(read.f(), sent(read, first.key()).answerText());
                    }
                }
            }
            putEffects(results);
            if (problems.isEmpty()) {
                rounds.add(new Reads(nanos, results, statuses, List.copyOf(reads)));
            }
            return problems.values().stream().findFirst();
        }

        private void putEffects(Map<String, JsonNode> results) {
            effects.forEach((route, list) ->
                    results.put(SerialCheck.OUTSIDE + "/" + route, list.deepCopy()));
        }

        /// A stub returns all effects of the run. Those since its last read belong to this episode, unless they name an earlier key.
        private void addEffects(String route, Operation read) {
            if (read.result() instanceof Result.Value(List<?> all)) {
                all.stream()
                        .skip(attributedEffects.getOrDefault(route, 0))
                        .map(JSON::<JsonNode>valueToTree)
                        .forEach(effect -> ownerOf(effect).addEffect(route, effect));
                attributedEffects.put(route, all.size());
            } else {
                addFlaw("the effects at %s could not be read".formatted(route));
            }
        }

        private Draft ownerOf(JsonNode effect) {
            List<String> named = SerialKeys.allIn(effect.toString());
            return named.contains(first.key())
                    ? this
                    : named.stream()
                            .map(drafts::get)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(this);
        }

        private void addEffect(String route, JsonNode effect) {
            effects.computeIfAbsent(route, name -> JSON.createArrayNode()).add(effect);
        }

        private void addFlaw(String why) {
            flaw = flaw.isEmpty() ? why : flaw;
        }

        KeyHistory finished() {
            addFlaw(rows.flawOf(first.key()));
            if (!rounds.isEmpty()) {
                putEffects(rounds.getLast().results());
            }
            return new KeyHistory(
                    first.key(), purpose, first.fault(), first.reached(), requests, rounds, flaw);
        }
    }
}
