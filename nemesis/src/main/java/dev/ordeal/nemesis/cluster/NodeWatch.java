package dev.ordeal.nemesis.cluster;

import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.LogRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Watches the nodes of a cluster: whether they end although nobody was about to [end][Watched#ending()] them, and whether their logs
/// report a failure. Any thread may call its methods.
final class NodeWatch implements AutoCloseable {
    /// Further failures in the log of a node are left out.
    private static final int MAX_REPORTS = 20;

    /// A program that reports its failure ends within this time, or not at all. It may have much to write.
    private static final long TO_END_NANOS = 2_000_000_000L;

    private static final String CAME_BACK = "something started it again";

    /// Until a program has a session of its own, it gets the signals that end this tool. See [Command#detached].
    private static final Set<String> SIGNALLED = Set.of(ExitWords.of(130), ExitWords.of(143));

    private static final String NOT_BEGUN = "a signal ended it before its program began";

    /// So many lines are kept, because a trace of all threads may stand between the reason of an end and the end.
    private static final int MAX_LINES = 10_000;

    /// Virtual time begins its own lines in a log with this, such as those about a call that it refused.
    private static final String REMARK = "ordeal: ";

    private static final int MAX_REMARKS = 3;
    private static final int MAX_LENGTH = 500;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final NodeHost host;
    private final ClusterSpec spec;
    private final Pattern failures;
    private final Pattern allowed;
    private final Consumer<NodeFailed> listener;
    private final Assertions assertions;
    private final LogInvariants invariants;
    private final Map<NodeId, Watched> nodes = new ConcurrentHashMap<>();
    private final Thread thread;
    private volatile boolean closed;

    /// @param listener is called on any thread
    NodeWatch(ClusterSpec spec, NodeHost host, Consumer<NodeFailed> listener) {
        this.spec = spec;
        this.host = host;
        LogRules rules = spec.system().logRules().and(List.of(), spec.allowed());
        this.failures = LogRules.anyOf(rules.failures());
        this.allowed = LogRules.anyOf(rules.allowed());
        this.listener = listener;
        this.assertions = new Assertions(rules);
        this.invariants = new LogInvariants(Explorable.of(spec.system()).invariants(), assertions);
        this.thread = Thread.ofVirtual().name("watch").unstarted(this::watch);
    }

    void open() {
        thread.start();
    }

    private void watch() {
        Duration interval = host.watchInterval();
        while (!closed) {
            try {
                Thread.sleep(interval);
                lookAtAll(false);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                // The engine or a command of the user failed once. What needs it will say so.
                org.slf4j.LoggerFactory.getLogger(NodeWatch.class).debug("nodes not watched", e);
            }
        }
    }

    private void lookAtAll(boolean wholeLog) {
        nodes.values().forEach(node -> node.look(wholeLog));
    }

    /// Returns when the listener knows all that happened up to now.
    void settle() throws InterruptedException {
        lookAtAll(true);
        while (nodes.values().stream().anyMatch(Watched::isUnclear)) {
            Thread.sleep(10);
            lookAtAll(false);
        }
        Path folder = spec.directory();
        ClusterException.attempt("write to " + folder, () -> assertions.write(folder));
    }

    Watched of(NodeId node) {
        return nodes.computeIfAbsent(node, Watched::new);
    }

    boolean hasEnded(NodeId node) {
        return of(node).ended;
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    /// One node, and what becomes of it.
    final class Watched {
        private final NodeId node;
        private final NodeLog log;
        private NodeLog asserted;
        private final List<String> life = new ArrayList<>();
        private final List<String> remarks = new ArrayList<>();
        private final Set<String> reported = new HashSet<>();

        /// A failure in the log, which is the reason for an end if one follows soon.
        private String pending = "";

        private long pendingNanos;
        private boolean running;

        /// The number of lines since the log was last silent for long, and when the last one was read.
        private int recent;

        private long lastLineNanos;

        /// Whether the node ended by itself, and was not started again.
        private volatile boolean ended;

        private final Set<String> excuses = new ConcurrentSkipListSet<>();

        Watched(NodeId node) {
            this.node = node;
            this.log = new NodeLog(spec.nodeDirectory(node).resolve("node.log"), host.timesLogs());
            this.asserted = new NodeLog(spec.nodeDirectory(node).resolve(Assertions.FILE));
        }

        /// From now on, a fault may end this node, or make it write failures to its log.
        void excuse(String why) {
            excuses.add(why);
        }

        /// The fault is over. What happens from now on has another cause.
        void noExcuse(String why) {
            look(true);
            excuses.remove(why);
        }

        /// The node is about to be started.
        synchronized void starting() {
            look(true);
            life.clear();
            remarks.clear();
            excuses.remove(NOT_BEGUN);
            // The program begins the file anew.
            Path file = asserted.file();
            ClusterException.attempt("delete " + file, () -> Files.deleteIfExists(file));
            asserted = new NodeLog(file);
        }

        /// From now on the node must run.
        synchronized void started() {
            running = true;
            ended = false;
        }

        /// The node is about to be ended. If it has ended before, that is reported.
        synchronized void ending() {
            look(true);
            report();
            running = false;
        }

        /// How a node ended that did not start, and the line of its log that says why.
        synchronized String lastWords() {
            look(true);
            String reason = new LastWords(life, failures).reason(recent);
            String words =
                    reason.isEmpty()
                            ? "it wrote nothing to its log"
                            : withRemarks(reason) + " (" + log.file() + ")";
            return host.exit(node) + ", " + words;
        }

        /// Adds the last things that virtual time refused since the node's start: the failure may be ours.
        private String withRemarks(String reason) {
            List<String> others = remarks.stream().filter(it -> !reason.contains(it)).toList();
            List<String> last =
                    others.subList(Math.max(0, others.size() - MAX_REMARKS), others.size());
            return last.isEmpty()
                    ? reason
                    : reason
                            + "; perhaps because of a limit of virtual time: "
                            + String.join("; ", last);
        }

        synchronized boolean isUnclear() {
            return !pending.isEmpty();
        }

        /// @param wholeLog whether every line up to now is needed
        synchronized void look(boolean wholeLog) {
            // A dead process writes no more, so its log is read after the question.
            Life now = running ? host.life(node) : Life.DEAD;
            boolean dead = running && !ended && now == Life.DEAD;
            boolean back = running && now == Life.RUNNING && host.cameBack(node);
            if (!dead && !back && System.nanoTime() - pendingNanos > TO_END_NANOS) {
                report();
            }
            host.fetchLog(node, dead || back || wholeLog);
            read(dead);
            readAssertions();
            if (back && !ended) {
                tell(CAME_BACK, pending);
                pending = "";
            }
            ended &= !back;
            if (!dead) {
                return;
            }
            ended = true;
            pending = "";
            String exit = host.exit(node);
            if (life.isEmpty() && SIGNALLED.contains(exit)) {
                excuse(NOT_BEGUN);
            }
            if (!exit.isEmpty()) {
                tellEnd(exit);
            }
        }

        /// An earlier error that is allowed does not excuse a failure after it.
        private void tellEnd(String exit) {
            String last = NodeLog.reason(life, failures);
            String reason = new LastWords(life, failures).reason(recent);
            boolean hasFailed = failures.matcher(last).find();
            tell(exit, reason, isAllowed(exit, last) || (!hasFailed && isAllowed(exit, reason)));
        }

        /// @param all whether nothing will be added to the log
        private void read(boolean all) {
            if (life.size() > MAX_LINES) {
                life.subList(0, life.size() - NodeLog.LINES).clear();
            }
            long now = System.nanoTime();
            for (String line : log.next(now, all)) {
                recent = now - lastLineNanos > TO_END_NANOS ? 1 : recent + 1;
                lastLineNanos = now;
                String spaced = line.replace("\t", "    ");
                boolean fits = spaced.length() <= MAX_LENGTH;
                String shown = fits ? spaced : spaced.substring(0, MAX_LENGTH) + "…";
                life.add(shown);
                if (shown.startsWith(REMARK)) {
                    remarks.add(shown.substring(REMARK.length()));
                }
                assertions.logged(line);
                invariants.read(node, line).forEach(this::tellBroken);
                boolean fails = failures.matcher(line).find() && !allowed.matcher(line).find();
                if (fails && pending.isEmpty()) {
                    pending = shown;
                    pendingNanos = System.nanoTime();
                }
            }
        }

        /// No fault excuses an assertion that must always hold.
        private void readAssertions() {
            for (String line : asserted.next(System.nanoTime(), false)) {
                Assertions.Broken broken = assertions.read(line);
                if (broken != null) {
                    tellBroken(broken);
                }
            }
        }

        private void tellBroken(Assertions.Broken broken) {
            if (reported.size() < MAX_REPORTS && reported.add(broken.sentence())) {
                boolean permitted = allowed.matcher(broken.sentence()).find();
                long now = System.nanoTime();
                listener.accept(
                        NodeFailed.asserting(
                                now,
                                node.name(),
                                broken.sentence(),
                                broken.details(),
                                permitted ? "allowed" : ""));
            }
        }

        /// Reports a failure that was not followed by an end.
        private void report() {
            if (!pending.isEmpty()
                    && reported.size() < MAX_REPORTS
                    && reported.add(NUMBER.matcher(pending).replaceAll("N"))) {
                tell("", pending);
            }
            pending = "";
        }

        private void tell(String exit, String reason) {
            tell(exit, reason, isAllowed(exit, reason));
        }

        private boolean isAllowed(String exit, String reason) {
            return allowed.matcher(exit).find()
                    || (!reason.isEmpty() && allowed.matcher(reason).find());
        }

        private void tell(String exit, String reason, boolean permitted) {
            String excuse = permitted ? "allowed" : String.join(", ", excuses);
            List<String> lines = NodeLog.around(life, reason);
            long now = System.nanoTime();
            listener.accept(
                    new NodeFailed(now, node.name(), exit, withRemarks(reason), lines, excuse));
        }
    }
}
