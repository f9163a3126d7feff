package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.LogInvariant.Rule;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.TypedPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A run whose history and logs a test writes, one millisecond after the other. Its lines take the same way to a verdict as
/// those of real nodes.
final class LoggedRun {
    static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final long MILLI = 1_000_000;
    private static final long ORIGIN = 7_000 * MILLI;

    private final Path folder;
    private final HistoryBuilder history = new HistoryBuilder();
    private final Map<String, LoggedFacts> logs = new HashMap<>();
    private long now;
    private int lastProcess;

    LoggedRun(Path parent, Rule applied) throws IOException {
        folder = Files.createTempDirectory(parent, "run");
        List<LogInvariant> invariants =
                List.of(
                        invariant(applied, "applies (?P<index>\\d+): (?<key>\\w*)=(?<value>.*)"),
                        invariant(Rule.LEADS, "leads (\\d+)"),
                        invariant(Rule.TERM, "is (?<role>\\S+) in (?<term>\\d+)"),
                        invariant(Rule.VOTES, "votes (?:for (?<candidate>\\S+) )?in (?<term>\\d+)"),
                        invariant(Rule.STARTS, "starts in (?<term>\\d+) with (?<candidate>\\S*)"));
        for (String node : NODES) {
            LoggedFacts facts =
                    new LoggedFacts(
                            node,
                            invariants,
                            Files.createDirectory(folder.resolve(node)),
                            new FailureReports(
                                    node, List.of(), Runnable::run, failed -> {}, flood -> {}),
                            new Assertions(new LogRules(List.of(), List.of())));
            facts.countStart();
            logs.put(node, facts);
        }
    }

    private static LogInvariant invariant(Rule rule, String pattern) {
        return new LogInvariant(rule.name(), rule, TypedPattern.compile(pattern));
    }

    void pass(long millis) {
        now += millis * MILLI;
    }

    private long tick() {
        pass(1);
        return now;
    }

    void log(String node, String line) {
        Objects.requireNonNull(logs.get(node)).read(line, ORIGIN + tick());
    }

    void restart(String node) {
        LoggedFacts facts = Objects.requireNonNull(logs.get(node));
        facts.seenRunning(ORIGIN + tick());
        facts.countStart();
    }

    /// A fault that lasts for five seconds.
    void fault(String node, String kind) {
        NemesisEvent.FaultRef fault =
                new NemesisEvent.FaultRef(NemesisEvent.FaultRef.NO_ID, kind, kind, "", "");
        history.nemesis(
                new NemesisEvent.FaultInjected(
                        tick(),
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        List.of(node),
                        List.of(),
                        List.of()));
        pass(5_000);
        history.nemesis(new NemesisEvent.FaultLifted(tick(), fault, List.of(node)));
    }

    /// Ends the load, and answers a read.
    void heal() {
        history.nemesis(new NemesisEvent.PhaseEntered(tick(), RunPhase.HEAL));
        int process = invoke("read", "k", null);
        history.ok(tick(), process, new Result.Value(null));
    }

    /// Returns the process.
    int invoke(String f, String key, @Nullable Object argument) {
        history.invoke(tick(), ++lastProcess, f, key, new Result.Value(argument), null, null);
        return lastProcess;
    }

    void complete(int process, Outcome outcome) {
        switch (outcome) {
            case OK -> history.ok(tick(), process, new Result.Unknown());
            case FAILED -> history.mismatch(tick(), process);
            case UNKNOWN -> history.unknown(tick(), process, "timeout");
        }
    }

    RunRecord end() throws IOException {
        for (LoggedFacts facts : logs.values()) {
            facts.flush();
        }
        return new RunRecord(
                history.build(),
                List.of(),
                List.of(),
                new Expectations(List.of(), 0, ORIGIN, 30_000 * MILLI),
                RecordState.unknown(),
                List.of(),
                NODES.stream()
                        .map(node -> NodeStreams.readLogged(node, folder.resolve(node)))
                        .toList());
    }

    /// The verdict's label and sentence, and the warnings.
    static String judge(String check, RunRecord record) {
        Finding finding = new Judge().check(check, record, Bounds.defaults());
        return finding.verdict().label()
                + ": "
                + finding.verdict().sentence()
                + " "
                + finding.bounds().stream().map(Bound::sentence).toList();
    }
}
