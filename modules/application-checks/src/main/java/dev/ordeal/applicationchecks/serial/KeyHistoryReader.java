package dev.ordeal.applicationchecks.serial;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.ordeal.applicationchecks.serial.KeyHistory.Actor;
import dev.ordeal.applicationchecks.serial.KeyHistory.Answer;
import dev.ordeal.applicationchecks.serial.KeyHistory.Reads;
import dev.ordeal.applicationchecks.serial.KeyHistory.Sent;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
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

    /// By the ids of their strikes.
    private final Map<Integer, Long> liftedNanos = new HashMap<>();

    private @Nullable Reads lastRound;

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
                                Collectors.groupingBy(operation ->
                                        SerialKeys.firstKey(String.valueOf(operation.key()))));
        history.nemesis(NemesisEvent.FaultLifted.class)
                .forEach(lifted -> liftedNanos.put(lifted.fault().id(), lifted.timeNanos()));
    }

    /// Call it once.
    List<KeyHistory> read() {
        for (EpisodeRecord episode : EpisodeRecord.allIn(history)) {
            Purpose purpose = Purpose.ofLabel(episode.purpose()).orElse(null);
            if (purpose == Purpose.LATE_RETRY) {
                drafts.values().forEach(Draft::close);
            }
            if (purpose != null) {
                drafts.computeIfAbsent(episode.key(), key -> new Draft(episode, purpose))
                        .add(episode);
            }
        }
        drafts.values().forEach(Draft::close);
        return drafts.values().stream().map(Draft::finished).toList();
    }

    private static boolean isOfStub(Operation operation) {
        return operation.f().startsWith(SerialCheck.readOfStub(""));
    }

    private boolean isRead(Operation operation) {
        boolean isRequest =
                operation.argument() instanceof Map<?, ?> marks
                        && marks.containsKey(SerialCheck.AS_REQUEST);
        return isOfStub(operation)
                || EpisodeRows.isRead(operation)
                || (check.reads().contains(operation.f()) && !isRequest);
    }

    private Answer answer(Operation operation) {
        int index = operation.index();
        int status = history.responses(index).status();
        if (operation.outcome() == Outcome.OK) {
            return reportsError(operation) ? Answer.REFUSED : Answer.DONE;
        }
        if (history.observed(index)
                || operation.hasMismatch()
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
        private final List<Actor> sequel = new ArrayList<>();
        private final @Nullable Reads previous = lastRound;
        private String flaw = "";
        private boolean isClosed;
        private @Nullable Reads afterLateRetry;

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
                // A plan may also read the stubs that change nothing.
                if (nanos < episode.beginNanos()
                        || nanos > episode.endNanos()
                        || (isOfStub(operation) && !routesByRead.containsKey(operation.f()))) {
                    continue;
                }
                if (startsDue.contains(operation.f())
                        || (isOfSecondKey(operation) && !isRead(operation))) {
                    addStart(operation);
                } else if (!isRead(operation)) {
                    addRoundBeforeRetry(reads);
                    addRequest(sent(operation, episode.key()), nanos >= episode.readsNanos());
                } else if (!isRecoveryProbe
                        && rounds.stream()
                                .noneMatch(round -> round.operations().contains(operation))) {
                    reads.add(operation);
                }
            }
            addRound(reads, episode.readsNanos()).ifPresent(this::addFlaw);
        }

        private boolean isOfSecondKey(Operation operation) {
            return !first.key().equals(operation.key());
        }

        private void addRequest(Sent request, boolean isSequel) {
            if (isSequel) {
                // It must not equal the same request within a pair.
                sequel.add(
                        new Actor(request.actor().request(), "then " + request.actor().argument()));
            } else if (!isClosed) {
                requests.add(request);
            }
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
                var _ = addRound(reads, reads.getFirst().invokedNanos());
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
                if (EpisodeRows.isRead(read)) {
                    continue;
                }
                String name = Reads.nameOf(read);
                if (route == null) {
                    problems.put(name, "the read %s got no answer".formatted(name));
                }
                if (route != null) {
                    addEffects(route, read);
                } else if (!nextPage.isEmpty()) {
                    problems.put(
                            read.f(),
                            "the read %s has further pages: add  pages: %s  to it"
                                    .formatted(read.f(), nextPage));
                } else if (answer(read) != Answer.NONE) {
                    // After a restart, reads are repeated to use up stale connections. The last one
                    // counts.
                    problems.remove(name);
                    results.remove(name);
                    statuses.remove(name);
                    if (read.outcome() == Outcome.OK
                            && read.result() instanceof Result.Value(Object value)
                            && value != null) {
                        results.put(name, trees.of(value));
                    } else {
                        statuses.put(name, sent(read, first.key()).answerText());
                    }
                }
            }
            putEffects(results);
            if (problems.isEmpty()) {
                lastRound = new Reads(nanos, results, statuses, List.copyOf(reads));
                if (isClosed) {
                    afterLateRetry = lastRound;
                } else {
                    rounds.add(lastRound);
                }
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
            flaw = flaw.isEmpty() && !isClosed ? why : flaw;
        }

        /// Ends what is judged. A late retry can only excuse it.
        void close() {
            addFlaw(rows.flawOf(first.key()));
            if (!isClosed && !rounds.isEmpty()) {
                putEffects(rounds.getLast().results());
            }
            isClosed = true;
        }

        KeyHistory finished() {
            return new KeyHistory(
                    first.key(),
                    purpose,
                    first.fault(),
                    first.reached(),
                    requests,
                    sequel,
                    rounds,
                    flaw,
                    new KeyHistory.Circumstances(
                            previous,
                            afterLateRetry,
                            liftedNanos.getOrDefault(first.number() + 1, 0L),
                            first.hadAbort()));
        }
    }
}
