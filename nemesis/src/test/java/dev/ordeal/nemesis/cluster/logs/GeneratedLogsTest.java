package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.system.LogInvariant.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Holds the rules against the logs of generated stores, each with its own habits of logging.
@Tag("landing")
final class GeneratedLogsTest {
    @TempDir Path folder;

    @Test
    void correctStoresRaiseNoAlarm() throws IOException {
        for (int seed = 0; seed < 150; seed++) {
            RunRecord record = new Store(folder, seed, seed % 4 * 10, 0).run();
            for (String check : List.of("commit", "election", "progress")) {
                assertThat(LoggedRun.judge(check, record))
                        .as("%s of seed %s", check, seed)
                        .startsWith("valid");
            }
        }
    }

    @Test
    void theSameStoresAreCaughtIfTheyDropWrites() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            assertThat(LoggedRun.judge("commit", new Store(folder, seed, 10, 20).run()))
                    .as("seed %s", seed)
                    .containsPattern("^violated: lost \\d+ of \\d+ acknowledged writes");
        }
    }

    private static final class Node {
        final String name;
        final List<String> buffer = new ArrayList<>();
        String tornLine = "";
        int applied;
        int term;
        String vote = "none";

        Node(String name) {
            this.name = name;
        }
    }

    private static final class Store {
        private record Request(int process, String entry, Outcome outcome) {}

        private final SplittableRandom random;
        private final LoggedRun run;
        private final int lostLinesPercent;
        private final int lostWritesPercent;
        private final boolean logsDuplicates;
        private final boolean logsNoOps;
        private final int bufferLines;
        private final List<Node> nodes = LoggedRun.NODES.stream().map(Node::new).toList();

        /// An entry that no node logs is empty.
        private final List<String> log = new ArrayList<>();

        private int term;
        private int lastValue;

        Store(Path folder, int seed, int lostLinesPercent, int lostWritesPercent)
                throws IOException {
            this.random = new SplittableRandom(seed);
            this.lostLinesPercent = lostLinesPercent;
            this.lostWritesPercent = lostWritesPercent;
            logsDuplicates = random.nextBoolean();
            logsNoOps = random.nextBoolean();
            bufferLines = random.nextBoolean() ? 1 : 4;
            run = new LoggedRun(folder, logsDuplicates ? Rule.APPLIED : Rule.APPLIED_ONCE);
        }

        RunRecord run() throws IOException {
            elect();
            for (int step = 0; step < 80; step++) {
                Node node = anyNode();
                switch (random.nextInt(14)) {
                    case 0 -> elect();
                    case 1 -> crash(node);
                    case 2 -> nodes.forEach(this::crash);
                    case 3 -> crashBeforeSavingVote(node);
                    case 4 -> node.applied = log.size(); // It installs a snapshot.
                    case 5 ->
                            print(
                                    node,
                                    "pre-votes for %s in %s".formatted(anyNode().name, term + 1));
                    default -> serve(70);
                }
                run.pass(random.nextInt(700));
            }
            run.heal();
            for (int step = 0; step < 20; step++) {
                serve(100);
                run.pass(1_000);
            }
            return run.end();
        }

        private void elect() {
            term++;
            Node leader = anyNode();
            for (Node node : nodes) {
                node.term = term;
                node.vote = leader.name;
                print(node, "is follower in " + term);
                print(node, "votes for %s in %s".formatted(leader.name, term));
            }
            print(leader, "leads " + term);
            log.add(logsNoOps ? "=" : "");
        }

        private void crashBeforeSavingVote(Node node) {
            print(node, "votes for %s in %s".formatted(anyNode().name, term + 1));
            if (random.nextBoolean()) {
                run.fault(node.name, "disk");
            }
            crash(node);
        }

        /// The node loses its buffered lines, and will replay its log from a snapshot.
        private void crash(Node node) {
            node.buffer.clear();
            node.tornLine = "";
            node.applied = Math.max(0, node.applied - random.nextInt(10));
            run.restart(node.name);
            print(node, "starts in %s with %s".formatted(node.term, node.vote));
        }

        /// Commits a few concurrent requests in any order.
        private void serve(int applyingPercent) {
            List<Request> requests = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                requests.add(request());
            }
            Collections.shuffle(requests, random);
            for (Request request : requests) {
                if (!chance(request.outcome == Outcome.OK ? lostWritesPercent : 50)) {
                    log.add(request.entry);
                }
            }
            if (chance(15)) {
                // A late retry.
                log.add(logsDuplicates ? log.get(random.nextInt(log.size())) : "");
            }
            nodes.stream().filter(node -> chance(applyingPercent)).forEach(this::apply);
            requests.forEach(request -> run.complete(request.process, request.outcome));
        }

        private Request request() {
            // Keys retire, and some values repeat.
            String key = "k" + (lastValue / 40 + random.nextInt(2));
            String value = String.valueOf(chance(5) ? lastValue : ++lastValue);
            boolean isCas = chance(30);
            int process =
                    isCas
                            ? run.invoke("cas", key, List.of(String.valueOf(lastValue - 2), value))
                            : run.invoke("write", key, value);
            Outcome known = isCas && chance(50) ? Outcome.FAILED : Outcome.OK;
            return new Request(process, key + "=" + value, chance(10) ? Outcome.UNKNOWN : known);
        }

        private void apply(Node node) {
            while (node.applied < log.size()) {
                String entry = log.get(node.applied++);
                if (entry.isEmpty()) {
                    continue;
                }
                String line = node.tornLine + "applies %s: %s".formatted(node.applied, entry);
                node.tornLine =
                        chance(3) ? line.substring(0, random.nextInt(1, line.length())) : "";
                if (node.tornLine.isEmpty()) {
                    print(node, line);
                }
            }
        }

        private void print(Node node, String line) {
            if (!chance(lostLinesPercent)) {
                node.buffer.add(line);
            }
            if (node.buffer.size() >= bufferLines) {
                node.buffer.forEach(buffered -> run.log(node.name, buffered));
                node.buffer.clear();
            }
        }

        private Node anyNode() {
            return nodes.get(random.nextInt(nodes.size()));
        }

        private boolean chance(int percent) {
            return random.nextInt(100) < percent;
        }
    }
}
