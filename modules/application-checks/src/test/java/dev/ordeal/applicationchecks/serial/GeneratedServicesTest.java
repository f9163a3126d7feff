package dev.ordeal.applicationchecks.serial;

import static dev.ordeal.applicationchecks.serial.EpisodeLog.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.EpisodeLog.Reply;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The check on small services that a seed generates. Each reads a document, changes it and writes it back, with or without a lock, and has
/// its own noise: ids, times, orders of lists, a random choice among few values, and a background job.
@Tag("landing")
final class GeneratedServicesTest {
    private static final int SEEDS = 30;

    /// The pairs that need a lock.
    private static final List<List<String>> PAIRS =
            List.of(
                    List.of("like", "like"),
                    List.of("comment", "comment"),
                    List.of("redeem", "redeem"),
                    List.of("close", "rename"),
                    List.of("comment", "like"));

    private static final SerialCheck CHECK =
            new SerialCheck(
                    Stream.of("like", "comment", "redeem", "close", "rename")
                            .map(name -> new Request(name, 0, Request.Kind.CHANGE))
                            .toList(),
                    List.of(),
                    List.of("item"),
                    List.of(),
                    false,
                    false,
                    true,
                    List.of(),
                    Map.of(),
                    null);

    @Test
    void noCorrectServiceIsAccusedAndNearlyAllPass() {
        List<Finding> findings = judgeAll(true);

        assertThat(findings).noneMatch(finding -> finding.verdict() instanceof Verdict.Violated);
        assertThat(findings)
                .filteredOn(finding -> finding.verdict() instanceof Verdict.Valid)
                .hasSizeGreaterThan(findings.size() * 98 / 100);
    }

    @Test
    void noServiceWithoutItsLockPassesAndNearlyAllAreAccused() {
        List<Finding> findings = judgeAll(false);

        assertThat(findings).noneMatch(finding -> finding.verdict() instanceof Verdict.Valid);
        assertThat(findings)
                .filteredOn(finding -> finding.verdict() instanceof Verdict.Violated)
                .hasSizeGreaterThan(findings.size() * 98 / 100);
    }

    private static List<Finding> judgeAll(boolean locks) {
        return IntStream.range(0, SEEDS)
                .boxed()
                .flatMap(seed ->
                        PAIRS.stream()
                                .map(pair ->
                                        new Service(31 * seed + PAIRS.indexOf(pair), locks)
                                                .confirm(pair.get(0), pair.get(1))))
                .toList();
    }

    private record Comment(String id, String text, long readyNanos) {}

    private record Document(Map<String, Object> fields, List<Comment> comments) {}

    private static final class Service {
        private final EpisodeLog log = new EpisodeLog();
        private final Map<String, Document> documents = new LinkedHashMap<>();
        private final Random random;
        private final boolean locks;
        private final boolean hasRandomIds;
        private final boolean listsById;
        private final boolean listsAllKeys;
        private final long clockNanos;
        private final long jobNanos;
        private final int shards;
        private int lastId;

        Service(long seed, boolean locks) {
            this.locks = locks;
            random = new Random(new Random(seed).nextLong());
            hasRandomIds = random.nextBoolean();
            listsById = random.nextBoolean();
            listsAllKeys = random.nextBoolean();
            clockNanos = List.of(1L, SECOND, 10 * SECOND, 60 * SECOND).get(random.nextInt(4));
            jobNanos = List.of(1L, 2 * SECOND, 100 * SECOND).get(random.nextInt(3));
            shards = 1 + random.nextInt(3);
        }

        Finding confirm(String a, String b) {
            references(a, b);
            for (int i = 0; i < 3; i++) {
                serial(Purpose.CONTROL, List.of(a, b), List.of(1, 2));
                open();
                log.send(
                        a,
                        value(1),
                        () ->
                                overtaken(
                                        a,
                                        () ->
                                                log.send(
                                                        b,
                                                        value(2),
                                                        () -> change(b, value(2), document()))));
                log.end(Purpose.RACE, true, this::read);
            }
            references(a, b);
            log.nanos += 120 * SECOND;
            for (String key : documents.keySet()) {
                log.begin(key);
                log.end(Purpose.LATE_READS, false, this::read);
            }
            return CHECK.judge(log.history());
        }

        private Reply overtaken(String operation, Runnable other) {
            Document before = document();
            other.run();
            return change(operation, value(1), locks ? document() : before);
        }

        private void references(String a, String b) {
            for (int i = 0; i < 2; i++) {
                serial(Purpose.REFERENCE, List.of(), List.of());
                serial(Purpose.REFERENCE, List.of(a), List.of(1));
                serial(Purpose.REFERENCE, List.of(b), List.of(2));
                serial(Purpose.REFERENCE, List.of(a, b), List.of(1, 2));
                serial(Purpose.REFERENCE, List.of(b, a), List.of(2, 1));
            }
        }

        private void serial(Purpose purpose, List<String> operations, List<Integer> roles) {
            open();
            for (int i = 0; i < operations.size(); i++) {
                String operation = operations.get(i);
                String value = value(roles.get(i));
                log.send(operation, value, () -> change(operation, value, document()));
            }
            log.end(purpose, false, this::read);
        }

        private void open() {
            log.begin();
            Map<String, Object> fields =
                    Map.of(
                            "id",
                            newId(),
                            "name",
                            log.key,
                            "likes",
                            0L,
                            "shard",
                            (long) random.nextInt(shards));
            documents.put(log.key, new Document(fields, List.of()));
        }

        private Document document() {
            return Objects.requireNonNull(documents.get(log.key));
        }

        private String value(int role) {
            return SerialKeys.value(log.key, role);
        }

        private String newId() {
            return hasRandomIds ? Long.toHexString(random.nextLong()) : Integer.toString(++lastId);
        }

        private Reply change(String operation, String value, Document read) {
            Map<String, Object> fields = new HashMap<>(read.fields);
            List<Comment> comments = new ArrayList<>(read.comments);
            switch (operation) {
                case "like" ->
                        fields.compute(
                                "likes", (name, likes) -> (Long) Objects.requireNonNull(likes) + 1);
                case "comment" ->
                        comments.add(
                                new Comment(newId(), value, log.nanos + random.nextLong(jobNanos)));
                case "close" -> fields.put("state", "closed");
                case "rename" -> fields.put("title", "Title " + value);
                default -> {
                    if (fields.putIfAbsent("redeemed by", value) != null) {
                        return Reply.of(409);
                    }
                }
            }
            fields.put("updated", log.nanos / clockNanos);
            documents.put(log.key, new Document(fields, comments));
            return Reply.of(200);
        }

        private void read() {
            List<Comment> comments = new ArrayList<>(document().comments);
            if (listsAllKeys && !listsById) {
                comments.clear();
                documents.values().forEach(document -> comments.addAll(document.comments));
            }
            Collections.shuffle(comments, random);
            Map<String, Object> rows = new LinkedHashMap<>();
            for (Comment comment : comments) {
                Map<String, Object> row =
                        new TreeMap<>(Map.of("id", comment.id, "text", comment.text));
                if (comment.readyNanos < log.nanos) {
                    row.put("preview", "rendered");
                }
                rows.put(comment.id, row);
            }
            Map<String, Object> body = new TreeMap<>(document().fields);
            body.put("comments", listsById ? rows : List.copyOf(rows.values()));
            log.send("item", null, () -> new Reply(200, body));
        }
    }
}
