package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Logs with offsets, such as Kafka's. `send` appends a value to the log of a key and returns its offset; `poll` returns pairs of offset
/// and value. The rules are those of Jepsen's Kafka workload:
///
/// - an offset has one value (*inconsistent offsets*), and a value has one offset (*duplicate*);
/// - a poll returns only values that were sent, and none whose send certainly failed (*aborted read*);
/// - the offsets in the polls of a process increase (*non-monotonic poll*) and skip no known one (*skipped*), until it is assigned
/// again; for a process that subscribes, whose keys may change at any time, neither is checked;
/// - the offsets of a process's sends increase (*non-monotonic send*);
/// - an acknowledged value is *lost* if no poll returned it, although a poll returned a later offset, or the log was [read to its
/// end][LogTail].
///
/// The operations are `send` with the value, which returns the offset or `[offset, value]`, and `poll`, which returns a list of
/// `[offset, value]`; or Jepsen's lists of `[send, key, value]` and `[poll, {key: [[offset, value], …]}]`.
public final class OffsetLog extends DataRules {
    public static final String NAME = "log";

    /// What readers of histories must know.
    static final Vocabulary WORDS =
            new Vocabulary(
                    Map.of("send", Denial.NOT_DONE, "poll", Denial.NOTHING, "txn", Denial.NOT_DONE),
                    Map.of(
                            "produce", "send", "publish", "send", "append", "send", "write", "send",
                            "consume", "poll", "fetch", "poll", "receive", "poll", "read", "poll"),
                    Map.of("send", Reply.NUMBER, "poll", Reply.OWN, "txn", Reply.OWN));

    private static final int BYTES_AN_ENTRY = 250;

    private final Map<String, Log> logs = new LinkedHashMap<>();
    private final Set<Integer> subscribers = new HashSet<>();
    private int sends;
    private int polled;

    /// Acknowledged values at the end of a log that no poll returned.
    private int unread;

    private long lostSends;

    /// Acknowledged sends without an offset, and successful polls without a list.
    private int withoutAnswer;

    public OffsetLog(History history, Budget budget) {
        super(NAME, history, budget);
    }

    private record Entry(Object value, int operation) {}

    private record Last(long offset, int operation) {}

    /// The known parts of one key's log.
    private static final class Log {
        final TreeMap<Long, Entry> entries = new TreeMap<>();
        final Map<Object, Long> offsets = new HashMap<>();
        final Map<Object, Integer> sent = new HashMap<>();
        final Map<Object, Integer> polled = new HashMap<>();

        /// For each process.
        final Map<Integer, Last> lastSent = new HashMap<>();

        final Map<Integer, Last> lastPolled = new HashMap<>();
        final List<Jump> jumps = new ArrayList<>();
        final LogTail tail = new LogTail();
    }

    /// A process polled one offset and then one that does not follow it.
    private record Jump(Last from, Last to) {}

    @Override
    public Finding check() {
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            switch (history.f(i)) {
                case "send", "poll", "txn" -> sent(i);
                case "subscribe" -> subscribers.add(history.processId(i));
                case "assign", "crash" -> {} // These only separate the polls of a process.
                default -> throw unknown(i, "send, poll, txn, assign, subscribe");
            }
        }
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            if (Set.of("assign", "subscribe", "crash").contains(history.f(i))) {
                int process = history.processId(i);
                logs.values().forEach(log -> log.lastPolled.remove(process));
            } else if (history.outcome(i) == Outcome.OK) {
                answered(i);
            }
        }
        logs.values().forEach(this::skipped);
        logs.values().forEach(this::lost);
        if (polled == 0) {
            open("nobody polled a value, so it is unknown whether they are still there");
        }
        String rest = unread == 0 ? "" : "; nobody read on to the last " + unread;
        if (withoutAnswer > 0) {
            rest +=
                    "; %s recorded no offset or list, so less is known"
                            .formatted(Plural.plain(withoutAnswer, "operation"));
        }
        count(Damage.LOST_WRITE, Damage.ofLoss(lostSends, countAcknowledgedSends(), "send"));
        return finding(
                "%s sends and %s polled values fit logs of %s keys%s"
                        .formatted(sends, polled, logs.size(), rest),
                Compared.of(polled, Unit.ELEMENT),
                Map.of("sends", sends, "polled", polled));
    }

    /// Keys are compared as texts: JSON turns the key 11 of a send into "11" in the map of a poll.
    private Log log(@Nullable Object key) {
        return logs.computeIfAbsent(Objects.toString(key, ""), k -> new Log());
    }

    /// Records what was sent, whatever its outcome.
    private void sent(int i) {
        Object argument = history.argument(i);
        if (history.f(i).equals("send") && !isSteps(argument)) {
            if (argument == null) {
                throw new IllegalArgumentException(the(i) + " has no value to send");
            }
            log(history.key(i)).sent.putIfAbsent(argument, i);
        } else if (argument instanceof List<?> steps) {
            for (Object step : steps) {
                if (step instanceof List<?> send && isSend(send) && send.get(2) != null) {
                    log(send.get(1)).sent.putIfAbsent(send.get(2), i);
                }
            }
        }
    }

    private static boolean isSend(List<?> step) {
        return step.size() == 3 && "send".equals(step.get(0));
    }

    private static boolean isSteps(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.getFirst() instanceof List<?> step
                && !step.isEmpty()
                && ("send".equals(step.getFirst()) || "poll".equals(step.getFirst()));
    }

    private void answered(int i) {
        Object answer =
                history.operation(i).result() instanceof Result.Value(Object value) ? value : null;
        if (answer instanceof List<?> steps && isSteps(answer)) {
            for (Object each : steps) {
                answeredStep(i, each instanceof List<?> parts ? parts : List.of());
            }
        } else if (answer == null) {
            withoutAnswer++;
        } else if (history.f(i).equals("send") && !isSteps(history.argument(i))) {
            acknowledged(i, history.key(i), answer, history.argument(i));
        } else if (history.f(i).equals("send")) {
            notUnderstood(i, "[[send, key, [offset, value]]]");

        } else if (answer instanceof Map<?, ?> byKey) {
            polled(i, byKey);
        } else {
            polled(i, history.key(i), answer);
        }
    }

    private void answeredStep(int i, List<?> step) {
        boolean isPoll = !step.isEmpty() && step.size() <= 2 && "poll".equals(step.getFirst());
        if (isSend(step) && log(step.get(1)).sent.containsKey(step.get(2))) {
            withoutAnswer++;
        } else if (isSend(step)) {
            acknowledged(i, step.get(1), step.get(2), null);
        } else if (isPoll && step.getLast() instanceof Map<?, ?> byKey) {
            polled(i, byKey);
        } else if (isPoll && (step.size() == 1 || step.getLast() == null)) {
            withoutAnswer++;
        } else {
            throw new IllegalArgumentException(
                    the(i)
                            + " must answer steps such as [send, key, [offset, value]] and [poll, {key: [[offset, value]]}]");
        }
    }

    private void acknowledged(
            int i, @Nullable Object key, @Nullable Object answer, @Nullable Object argument) {
        Object given = answer;
        Object value = argument;
        if (answer instanceof List<?> pair && pair.size() == 2 && pair.get(1) != null) {
            given = pair.get(0);
            value = pair.get(1);
        } else if (answer instanceof Map<?, ?> map) {
            given = map.get("offset");
        }
        Long offset = offset(given);
        if (offset == null || value == null) {
            boolean saysNothing = given == null ? !(answer instanceof Map) : given.equals(true);
            if (saysNothing || Objects.equals(answer, argument)) {
                withoutAnswer++;
            } else {
                notUnderstood(i, "an offset, or [offset, value]");
            }
            return;
        }
        sends++;
        Log log = log(key);
        at(log, offset, value, i);
        Last before = log.lastSent.put(history.processId(i), new Last(offset, i));
        if (before != null && before.offset >= offset) {
            broken(
                    "non-monotonic send: %s got offset %s, after %s had got %s",
                    the(i), offset, the(before.operation), before.offset);
        }
    }

    private void polled(int i, Map<?, ?> byKey) {
        byKey.forEach((key, pairs) -> polled(i, key, pairs));
        if (byKey.isEmpty()) {
            for (Log log : logs.values()) {
                budget.step();
                if (log.lastPolled.containsKey(history.processId(i))) {
                    nothing(i, log);
                }
            }
        }
    }

    /// An entry with names for its parts, as most clients print it.
    private static List<?> named(@Nullable Object entry) {
        return entry instanceof Map<?, ?> map
                ? Arrays.asList(map.get("offset"), map.get("value"))
                : List.of();
    }

    /// HTTP interfaces write large numbers as texts.
    private static @Nullable Long offset(@Nullable Object said) {
        return said instanceof Long number
                ? number
                : said instanceof String text && text.matches("\\d{1,18}")
                        ? Long.valueOf(text)
                        : null;
    }

    /// In a group of subscribers, others may read what this process does not get.
    private void nothing(int i, Log log) {
        int process = history.processId(i);
        if (!subscribers.contains(process)) {
            log.tail.empty(process, history.invokeRank(i), log.lastPolled.containsKey(process));
        }
    }

    private void polled(int i, @Nullable Object key, @Nullable Object pairs) {
        if (pairs == null) {
            return; // Go writes an empty list as null.
        }
        if (!(pairs instanceof List<?> list)) {
            throw new IllegalArgumentException(the(i) + " must answer a list of [offset, value]");
        }
        Log log = log(key);
        if (list.isEmpty()) {
            nothing(i, log);
        }
        for (Object each : list) {
            List<?> pair = each instanceof List<?> parts ? parts : named(each);
            Long offset = pair.size() == 2 ? offset(pair.get(0)) : null;
            if (offset == null || pair.get(1) == null) {
                throw new IllegalArgumentException(
                        the(i) + " must answer a list of [offset, value]");
            }
            budget.step();
            polled++;
            Object value = pair.get(1);
            if (log.polled.putIfAbsent(value, i) == null) {
                log.tail.progressed(history.returnRank(i));
            }
            Integer sender = log.sent.get(value);
            if (sender == null) {
                String name = Descriptions.value(value);
                broken("garbage read: %s saw %s, which nobody sent", the(i), name);
            } else if (history.outcome(sender) == Outcome.FAILED) {
                broken("aborted read: %s saw what %s sent, which failed", the(i), the(sender));
            }
            at(log, offset, value, i);
            Last now = new Last(offset, i);
            Last before = log.lastPolled.put(history.processId(i), now);
            if (before == null || subscribers.contains(history.processId(i))) {
                continue;
            }
            if (before.offset >= offset) {
                broken(
                        "non-monotonic poll: %s saw offset %s, after %s had seen %s",
                        the(i), offset, the(before.operation), before.offset);
            } else if (before.offset + 1 < offset) {
                log.jumps.add(new Jump(before, now));
            }
        }
    }

    private void at(Log log, long offset, Object value, int i) {
        budget.take(BYTES_AN_ENTRY);
        Entry other = log.entries.putIfAbsent(offset, new Entry(value, i));
        if (other != null && !other.value.equals(value)) {
            broken(
                    "inconsistent offsets: offset %s holds %s by %s, and %s by %s",
                    offset,
                    Descriptions.value(other.value),
                    the(other.operation),
                    Descriptions.value(value),
                    the(i));
        }
        Long known = log.offsets.putIfAbsent(value, offset);
        if (known != null && known != offset) {
            Entry first = log.entries.get(known);
            broken(
                    "duplicate: %s stands at offset %s by %s, and at %s by %s",
                    Descriptions.value(value),
                    known,
                    the(first == null ? i : first.operation),
                    offset,
                    the(i));
        }
    }

    private void skipped(Log log) {
        for (Jump jump : log.jumps) {
            budget.step();
            Map.Entry<Long, Entry> between = log.entries.higherEntry(jump.from.offset);
            if (between != null && between.getKey() < jump.to.offset) {
                broken(
                        "skipped: %s saw offset %s next after %s of %s, and left out %s, which %s knows",
                        the(jump.to.operation),
                        jump.to.offset,
                        jump.from.offset,
                        the(jump.from.operation),
                        between.getKey(),
                        the(between.getValue().operation));
            }
        }
    }

    private long countAcknowledgedSends() {
        return logs.values().stream()
                .flatMap(log -> log.sent.values().stream())
                .filter(send -> history.outcome(send) == Outcome.OK)
                .count();
    }

    /// Finds acknowledged values that no poll returned, although a poll returned a later offset.
    private void lost(Log log) {
        long furthest = Long.MIN_VALUE;
        int by = -1;
        for (Map.Entry<Object, Integer> seen : log.polled.entrySet()) {
            long offset = log.offsets.getOrDefault(seen.getKey(), Long.MIN_VALUE);
            if (offset > furthest) {
                furthest = offset;
                by = seen.getValue();
            }
        }
        for (Map.Entry<Long, Entry> entry : log.entries.headMap(furthest, false).entrySet()) {
            budget.step();
            Entry one = entry.getValue();
            if (!log.polled.containsKey(one.value)) {
                lostSends += history.outcome(one.operation) == Outcome.OK ? 1 : 0;
                broken(
                        "lost write: nobody polled what %s put at offset %s, though %s saw offset %s",
                        the(one.operation), entry.getKey(), the(by), furthest);
            }
        }
        lostAtTheEnd(log, furthest);
    }

    /// Finds acknowledged values after the last one that was polled.
    private void lostAtTheEnd(Log log, long furthest) {
        boolean readFromTheStart =
                !log.entries.isEmpty()
                        && log.entries.firstKey() == 0
                        && log.entries.headMap(furthest, true).size() == furthest + 1;
        for (Map.Entry<Object, Integer> sent : log.sent.entrySet()) {
            budget.step();
            int send = sent.getValue();
            Long offset = log.offsets.get(sent.getKey());
            if (history.outcome(send) != Outcome.OK
                    || log.polled.containsKey(sent.getKey())
                    || (offset == null ? !readFromTheStart : offset < furthest)) {
                continue;
            }
            unread++;
            String where = offset == null ? "" : " at offset " + offset;
            switch (log.tail.since(history.returnRank(send))) {
                case TWICE -> {
                    lostSends++;
                    broken(
                            "lost write: nobody polled what %s put%s, and later polls came to the end of the log",
                            the(send), where);
                }
                case PERHAPS ->
                        open(
                                "nobody polled what %s put%s, and a later poll was empty: it is lost, or the poll was too early; poll until a reader has two empty answers",
                                the(send), where);
                case NOT -> {}
            }
        }
    }
}
