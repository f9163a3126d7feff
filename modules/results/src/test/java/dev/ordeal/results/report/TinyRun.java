package dev.ordeal.results.report;

import dev.ordeal.checker.Details;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.UnknownOutcome;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A small readable run with one example of everything in a report.
public final class TinyRun {
    public static final String HISTORY =
            """
            {"index":0,"time":0,"process":"nemesis","type":"info","f":"phase","value":{"phase":"load"}}
            {"index":1,"time":1000000,"process":1,"type":"invoke","f":"write","key":"x","value":"v1","node":"n2","command":"c1-1"}
            {"index":2,"time":3500000,"process":1,"type":"ok","f":"write","key":"x"}
            {"index":3,"time":500000000,"process":"nemesis","type":"info","f":"partition","value":{"strike":1,"phase":"strike","fault":"partition leader","cut":[["n1","n2"],["n2","n1"],["n1","n3"],["n3","n1"]]}}
            {"index":4,"time":810000000,"process":"nemesis","type":"info","f":"partition","value":{"strike":1,"phase":"probe","fault":"partition leader","effective":true,"evidence":"n1 cannot reach n2: ping unanswered for 300 ms"}}
            {"index":5,"time":900000000,"process":1,"type":"invoke","f":"write","key":"x","value":"v2","node":"n2","command":"c1-2"}
            {"index":6,"time":904000000,"process":1,"type":"ok","f":"write","key":"x"}
            {"index":7,"time":950000000,"process":0,"type":"invoke","f":"read","key":"x","node":"n1"}
            {"index":8,"time":951250000,"process":0,"type":"ok","f":"read","key":"x","value":"v1"}
            {"index":9,"time":960000000,"process":0,"type":"invoke","f":"write","key":"y","value":"v3","node":"n1","command":"c0-1"}
            {"index":10,"time":970000000,"process":2,"type":"invoke","f":"cas","key":"x","value":["v9","v4"],"node":"n3","command":"c2-1"}
            {"index":11,"time":972000000,"process":2,"type":"fail","f":"cas","key":"x","error":"mismatch"}
            {"index":12,"time":1500000000,"process":"nemesis","type":"info","f":"partition","value":{"strike":1,"phase":"heal","fault":"partition leader"}}
            {"index":13,"time":1600000000,"process":"nemesis","type":"info","f":"pause","value":{"strike":2,"phase":"skipped","fault":"pause leader","evidence":"no leader was known"}}
            {"index":14,"time":1960000000,"process":0,"type":"info","f":"write","key":"y","error":"no answer within 1 s"}
            {"index":15,"time":2000000000,"process":"nemesis","type":"info","f":"phase","value":{"phase":"end"}}
            """;

    private TinyRun() {}

    public static History history(Path folder) {
        return history(folder, HISTORY);
    }

    public static History history(Path folder, String lines) {
        try {
            return Histories.read(Files.writeString(folder.resolve("history.jsonl"), lines));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Judgement judgement() {
        Details details =
                new Details(
                        null,
                        new TreeMap<>(Map.of("distinct-register", 2)),
                        Duration.ofNanos(1_500_000),
                        List.of(
                                new KeyResult(
                                        "y",
                                        1,
                                        KeyResult.State.VALID,
                                        "distinct",
                                        "no value is written twice",
                                        Duration.ZERO,
                                        null),
                                new KeyResult(
                                        "x",
                                        4,
                                        KeyResult.State.VIOLATED,
                                        "distinct",
                                        "no value is written twice",
                                        Duration.ofMillis(1),
                                        new KeyResult.Furthest(
                                                new int[] {0, 1},
                                                List.of("process 0's read of v1: the value is v2"),
                                                List.of(),
                                                true))),
                        Map.of());
        return new Judgement(
                List.of(
                        new Finding(
                                "linearizable register",
                                new Verdict.Violated(
                                        "key x is not linearizable",
                                        List.of(
                                                new Evidence(
                                                        "",
                                                        "process 0 read x=v1 from n1 at 0.950 s, 46.0 ms after process 1's write of x=v2 was acknowledged",
                                                        List.of(1, 0, 2),
                                                        List.of(
                                                                new NodeFact(
                                                                        "n1",
                                                                        1,
                                                                        2,
                                                                        1,
                                                                        "noop",
                                                                        3_000_000L),
                                                                new NodeFact(
                                                                        "n2",
                                                                        3,
                                                                        2,
                                                                        2,
                                                                        "write x = v2",
                                                                        903_000_000L)),
                                                        List.of(
                                                                new UnknownOutcome(
                                                                        3,
                                                                        "process 0's write of y=v3 at n1 was committed at index 3 in term 2")),
                                                        List.of()))),
                                List.of(),
                                details),
                        new Finding(
                                "commit",
                                new Verdict.Undecided("n3 left no record: its disk was lost"),
                                Map.of()),
                        new Finding(
                                "election",
                                new Verdict.Valid("every term had one leader"),
                                List.of(),
                                took(Duration.ofNanos(250_000)))));
    }

    /// The details of a check of which only the time is known.
    static Details took(Duration time) {
        return new Details(null, new TreeMap<>(), time, List.of(), Map.of());
    }
}
