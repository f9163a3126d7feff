package dev.ordeal.workloads.session;

import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordDigests.State;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.workloads.plan.RunSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Reads the record of a run and detects missing or changed parts: from the files themselves and, if the run ended, from their
/// digests.
final class RecordReader {
    private static final List<String> STREAMS = List.of("applied.jsonl", "events.jsonl");

    private final RunDirectory directory;
    private final RunFacts facts;
    private final Optional<RecordDigests> digests;
    private final History history;
    private final List<NodeStreams> nodes = new ArrayList<>();
    private final List<NodeStreams> logged = new ArrayList<>();
    private final Map<Applied.Entry, Applied.Entry> entries = new HashMap<>();
    private final List<String> historyDamages = new ArrayList<>();
    private final List<String> nodeDamages = new ArrayList<>();
    private final List<String> runDamages = new ArrayList<>();

    /// @throws RecordException with the file, the line and the problem
    RecordReader(RunDirectory directory, RunFacts facts) {
        this.directory = directory;
        this.facts = facts;
        this.digests = digests();
        this.history = readHistory();
        run();
        List<String> checks = facts.checks();
        directory.nodeNames().forEach(this::readLogged);
        boolean needed =
                logged.isEmpty()
                        && nodeDamages.isEmpty()
                        && (checks.isEmpty() || !Collections.disjoint(checks, RunSpec.FROM_NODES));
        Set<String> names = new TreeSet<>(directory.nodeNames());
        if (needed) {
            NodeId.first(facts.nodes()).forEach(node -> names.add(node.name()));
        }
        names.forEach(name -> node(name, needed));
    }

    History history() {
        return history;
    }

    /// The nodes whose streams are complete.
    List<NodeStreams> nodes() {
        return nodes;
    }

    /// What the nodes' logs said about applied entries and leaders.
    List<NodeStreams> logged() {
        return logged;
    }

    RecordState state() {
        return new RecordState(true, historyDamages, nodeDamages, runDamages);
    }

    private Optional<RecordDigests> digests() {
        try {
            return RecordDigests.read(directory);
        } catch (RecordException e) {
            runDamages.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private State state(String file) {
        return digests.map(known -> known.state(directory, file)).orElse(State.UNKNOWN);
    }

    private History readHistory() {
        Path file = directory.history();
        if (!Files.exists(file)) {
            historyDamages.add("history.jsonl is missing");
            return Histories.empty();
        }
        // A changed file may still be readable, but mean something else.
        State state = state("history.jsonl");
        if (state == State.CHANGED) {
            historyDamages.add("history.jsonl was changed after the run");
        }
        try {
            History read =
                    UserChecks.needExactValues(directory)
                            ? Histories.readWrittenExactly(file)
                            : Histories.readWritten(file);
            boolean shortened = state == State.CUT || state == State.TORN;
            if (shortened && read.hasEnded()) {
                historyDamages.add("lines of history.jsonl are missing");
            }
            // The user's checks read the file as it is, so nothing was taken for anything else.
            return facts.workload().equals(OwnLoad.OPERATIONS) ? read.withoutNotes() : read;
        } catch (HistoryFormatException e) {
            if (digests.isPresent() && state != State.SAME) {
                historyDamages.add("history.jsonl is damaged: " + e.getMessage());
                return Histories.empty();
            }
            throw new RecordException(file + ": " + e.getMessage(), e);
        }
    }

    private void run() {
        digests.map(RecordDigests::ended)
                .filter(ended -> !ended.equals(RecordDigests.COMPLETE))
                .ifPresent(ended -> runDamages.add("the run did not end: it " + ended));
        for (String file : List.of("spec.json", RunDirectory.CLEAN_START)) {
            State state = state(file);
            if (state != State.SAME && state != State.UNKNOWN) {
                runDamages.add(file + " was changed after the run");
            }
        }
        if (facts.checks().isEmpty()) {
            runDamages.add("spec.json names no check");
        }
    }

    private void readLogged(String name) {
        String file = "nodes/" + name + "/" + NodeStreams.LOGGED;
        State state = state(file);
        if (state != State.SAME && state != State.UNKNOWN) {
            nodeDamages.add(
                    file + (state == State.MISSING ? " is missing" : " was changed after the run"));
        } else if (Files.exists(directory.path().resolve(file))) {
            try {
                NodeStreams read = NodeStreams.readLogged(name, directory.node(name));
                read.damages().forEach(damage -> nodeDamages.add("nodes/" + name + "/" + damage));
                logged.add(read);
            } catch (HistoryFormatException e) {
                nodeDamages.add(file + " is damaged: " + e.getMessage());
            }
        }
    }

    private void node(String name, boolean needed) {
        // Nodes of a system without evidence have no streams, and no check needs them.
        Path folder = directory.node(name);
        if (!needed && STREAMS.stream().noneMatch(it -> Files.exists(folder.resolve(it)))) {
            return;
        }
        int before = nodeDamages.size();
        String clock = "nodes/" + name + "/" + NodeStreams.CLOCK_AHEAD;
        if (state(clock) != State.SAME && state(clock) != State.UNKNOWN) {
            nodeDamages.add(clock + " was changed after the run");
        }
        boolean verified = true;
        for (String stream : STREAMS) {
            String file = "nodes/" + name + "/" + stream;
            State state = state(file);
            verified &= state == State.SAME;
            switch (state) {
                case CHANGED -> nodeDamages.add(file + " was changed after the run");
                case CUT -> nodeDamages.add(file + " was cut after the run");
                case MISSING -> nodeDamages.add(file + " is missing");
                case UNKNOWN -> {
                    if (needed && directory.path().resolve(file).toFile().length() == 0) {
                        nodeDamages.add(file + " is missing or empty");
                    }
                }
                case SAME, TORN -> {}
            }
        }
        if (nodeDamages.size() > before) {
            return;
        }
        try {
            NodeStreams read = NodeStreams.read(name, directory.node(name), entries);
            if (!verified) {
                read.damages().forEach(damage -> nodeDamages.add("nodes/" + name + "/" + damage));
            }
            if (nodeDamages.size() == before) {
                nodes.add(read);
            }
        } catch (HistoryFormatException e) {
            nodeDamages.add("the streams of " + name + " are damaged: " + e.getMessage());
        }
    }
}
