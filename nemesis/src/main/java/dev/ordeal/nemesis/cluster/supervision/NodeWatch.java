package dev.ordeal.nemesis.cluster.supervision;

import static dev.ordeal.nemesis.cluster.supervision.LifeLog.REMARK;
import static dev.ordeal.nemesis.cluster.supervision.LifeLog.TO_END_NANOS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.failure.FailureOutput;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.failure.NativeCrash;
import dev.ordeal.checker.failure.SanitizerReports;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Padding;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.cluster.logs.AssertionErrors;
import dev.ordeal.nemesis.cluster.logs.AssertionFiles;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.cluster.logs.CrashSites;
import dev.ordeal.nemesis.cluster.logs.CrashSites.End;
import dev.ordeal.nemesis.cluster.logs.FailureReports;
import dev.ordeal.nemesis.cluster.logs.GrowingFile;
import dev.ordeal.nemesis.cluster.logs.LogInvariants;
import dev.ordeal.nemesis.cluster.logs.LoggedFacts;
import dev.ordeal.nemesis.cluster.logs.LoggedLeader;
import dev.ordeal.nemesis.cluster.logs.NodeLog;
import dev.ordeal.nemesis.cluster.logs.RuntimeMessages;
import dev.ordeal.nemesis.cluster.supervision.NodeExcuses.Granted;
import dev.ordeal.nemesis.cluster.supervision.NodeExcuses.Offer;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Watches the nodes of a cluster: whether they end although nobody was about to [end][Watched#ending()] them, and whether their logs
/// report a failure. What it cannot read or check is reported too. Any thread may call its methods.
public final class NodeWatch implements AutoCloseable {
    private static final String CAME_BACK = "something started it again";

    /// Until a program has a session of its own, it gets the signals that end this tool. See [Command#detached][dev.ordeal.nemesis.cluster.Command#detached].
    private static final Set<String> SIGNALLED = Set.of(ExitWords.of(130), ExitWords.of(143));

    /// So many lines are kept, because a trace of all threads may stand between the reason of an end and the end.
    private static final int MAX_LINES = 10_000;

    private static final int MAX_REMARKS = 3;

    /// In Python, Node.js and others, this ends a program with an ordinary exit code.
    private static final Pattern FAILED_ASSERTION =
            Pattern.compile("AssertionError|[Aa]ssertion .*failed");

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /// Of the failures that a node logs at about one time, so many are kept; of those that differ only in numbers or traces, fewer.
    private static final int MAX_PENDING = 20;

    private static final int MAX_ALIKE = 3;

    /// A failure in a log, which is the reason for an end if one follows soon.
    ///
    /// @param index of its line in the node's log; negative if it is in another log, or still incomplete
    /// @param shape the line without its numbers
    /// @param offers those that held when it was read
    /// @param site null if the lines of the log give it
    private record Pending(
            String line,
            int index,
            String shape,
            List<Offer> offers,
            Form form,
            @Nullable FailureSite site,
            long nanos) {}

    /// How a line shows a failure.
    private enum Form {
        /// It is no failure unless an end follows.
        MENTION,
        FAILURE,
        /// It begins the report of a sanitizer. Different reports have the same first line, so none may be dropped as a repetition.
        SANITIZER_REPORT
    }

    private final NodeHost host;
    private final ClusterSpec spec;
    private final List<Pattern> failures;

    /// The failures that the user has added. They count anywhere in a line.
    private final List<Pattern> ownFailures;

    private final boolean isApplication;

    private final List<Pattern> allowed;
    private final Consumer<NodeFailed> listener;
    public final Assertions assertions;
    private final LogInvariants invariants;
    final LoggedLeader leader;
    private final Map<NodeId, Watched> nodes = new ConcurrentHashMap<>();
    private final Consumer<String> onFlood;
    private final AssertionFiles ofClients;
    private volatile @Nullable Thread thread;
    private volatile boolean closed;
    private volatile boolean sleepsWhenIdle;

    /// @param listener is called on any thread
    /// @param onFlood gets a sentence on any thread, again and again, once a program has written more than is read
    public NodeWatch(
            ClusterSpec spec,
            NodeHost host,
            Consumer<NodeFailed> listener,
            Consumer<String> onFlood) {
        this.spec = spec;
        this.host = host;
        LogRules rules = spec.system().logRules().and(spec.failures(), spec.allowed());
        this.failures = rules.failures().stream().map(LogRules::pattern).toList();
        this.ownFailures = rules.ownFailures().stream().map(LogRules::pattern).toList();
        this.isApplication = isApplication(spec);
        this.allowed = rules.allowed().stream().map(LogRules::pattern).toList();
        this.listener = listener;
        this.assertions = new Assertions(rules);
        this.invariants = new LogInvariants(Explorable.of(spec.system()).invariants(), assertions);
        this.leader =
                new LoggedLeader(
                        spec.system() instanceof Leadership led ? led.leaderLines() : List.of());
        this.onFlood = onFlood;
        this.ofClients =
                new AssertionFiles(spec.directory(), assertions, reports(Services.CLIENTS));
    }

    /// As opposed to a replicated store.
    private static boolean isApplication(ClusterSpec spec) {
        TestedSystem system = spec.system();
        boolean hasOwnLoad =
                Stream.of(OwnLoad.OPERATIONS, OwnLoad.TESTS)
                        .anyMatch(load -> system.ownLoad(load).isPresent());
        return !(system instanceof Leadership)
                && (system.services(spec.nodes()).all().size() > 1 || hasOwnLoad);
    }

    public FailureReports reports(String source) {
        return new FailureReports(source, allowed, host::runOutside, listener, onFlood);
    }

    public void open() {
        thread = RunThreads.virtual("watch").start(this::watch);
    }

    public void sleepWhenIdle() {
        sleepsWhenIdle = true;
    }

    public boolean sleepsWhenIdle() {
        return sleepsWhenIdle;
    }

    private void watch() {
        Duration interval = host.watchInterval();
        while (!closed) {
            try {
                if (sleepsWhenIdle) {
                    host.awaitNews();
                } else {
                    Thread.sleep(interval);
                }
                lookAtAll(false);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                // The engine or a command of the user failed. The next look catches up, unless the
                // host has reported an incident that ends the run.
                new ToolLog(NodeWatch.class).debug("nodes not watched", e);
            }
        }
    }

    public void lookAtAll(boolean wholeLog) {
        nodes.values().forEach(node -> node.look(wholeLog));
        ofClients.readNew();
    }

    /// Returns when the listener knows all that happened up to now.
    public void settle() throws InterruptedException {
        nodes.values().forEach(Watched::lookAtRest);
        ofClients.readAll();
        long deadline = System.nanoTime() + TO_END_NANOS;
        while (System.nanoTime() < deadline
                && nodes.values().stream().anyMatch(Watched::isUnclear)) {
            Thread.sleep(10);
            lookAtAll(false);
        }
        nodes.values().forEach(Watched::report);
        Path folder = spec.directory();
        ClusterException.attempt("write to " + folder, () -> assertions.write(folder));
    }

    public Watched of(NodeId node) {
        return nodes.computeIfAbsent(node, Watched::new);
    }

    public long lastLoggedIndex(NodeId node) {
        return of(node).facts.lastIndex();
    }

    /// Notes that a dead node loses its data, so that the numbers in its log may begin again.
    public void forgetState(NodeId node) {
        of(node).look(true);
        invariants.forget(node);
    }

    public boolean hasEnded(NodeId node) {
        return of(node).ended;
    }

    @Override
    public void close() {
        closed = true;
        Thread watching = thread;
        if (watching != null) {
            watching.interrupt();
        }
    }

    /// Call it when the nodes have ended.
    public void trimLogs() {
        nodes.values().forEach(Watched::trimLog);
    }

    /// One node, and what becomes of it.
    public final class Watched {
        private final NodeId node;
        private final GrowingFile log;
        private final FailureReports reports;
        private final AssertionFiles asserted;
        private final LoggedFacts facts;
        private final Map<Path, GrowingFile> companionLogs = new TreeMap<>();
        private final LifeLog life = new LifeLog();
        private final List<String> remarks = new ArrayList<>();

        private final List<Pending> pending = new ArrayList<>();
        private boolean running;

        /// The number of lines since the log was last silent for long, and when the last one was read.
        private int recent;

        private long lastLineNanos;

        private boolean endedWithFailure;

        /// Whether the node ended by itself, and was not started again.
        private volatile boolean ended;

        private final NodeExcuses excuses = new NodeExcuses();

        /// When it last went down, for whatever reason.
        private volatile OptionalLong downNanos = OptionalLong.empty();

        Watched(NodeId node) {
            this.node = node;
            this.log =
                    new GrowingFile(
                            spec.nodeDirectory(node).resolve("node.log"), System.nanoTime());
            this.reports = reports(node.name());
            this.asserted = new AssertionFiles(spec.nodeDirectory(node), assertions, reports);
            this.facts =
                    new LoggedFacts(
                            node.name(),
                            Explorable.of(spec.system()).invariants(),
                            spec.nodeDirectory(node),
                            reports,
                            assertions);
            if (spec.services().nodes().size() > 1) {
                facts.expectElections();
            }
        }

        /// From now on, a fault may end this node, or make it write failures to its log, if its output has the evidence for that.
        public void excuse(Excuse excuse) {
            excuse(excuse, "");
        }

        /// Excuses an end of this node while a fault is in force.
        ///
        /// @param fault tells apart faults that have the same excuse
        public void excuse(Excuse excuse, String fault) {
            excuses.offer(excuse, fault);
        }

        /// The fault is over. What happens from now on has another cause.
        public void noExcuse(Excuse excuse) {
            noExcuse(excuse, "");
        }

        public void noExcuse(Excuse excuse, String fault) {
            look(true);
            excuses.withdraw(excuse, fault);
        }

        boolean hasExcuse() {
            return !excuses.current().isEmpty();
        }

        void noteDown() {
            downNanos = OptionalLong.of(System.nanoTime());
        }

        boolean wentDownSince(long nanos) {
            return downNanos.stream().anyMatch(down -> down - nanos >= 0);
        }

        /// The node has exited after its stop signal. Any exit code will do for that, but a crash is reported.
        synchronized void reportCrashInStop() {
            host.fetchLog(node, true);
            read(true);
            String exit = host.exit(node);
            if (!exit.isEmpty() && grantForEnd(exit).isEmpty()) {
                endedWithFailure = true;
                tellEnd(exit);
            }
        }

        /// The node is about to be started.
        synchronized void starting() {
            look(true);
            // A kill may have cut the last line short, so invariants cannot trust it.
            log.finishLine(this::noteFailure);
            report();
            life.clear();
            remarks.clear();
            excuses.withdraw(Excuse.NOT_BEGUN, "");
            asserted.readAndDelete();
            facts.countStart();
        }

        /// From now on the node must run.
        public synchronized void started() {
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
        public synchronized String lastWords() {
            look(true);
            String exit = host.exit(node);
            String reason = explainEnd(exit).reason();
            String words =
                    reason.isEmpty()
                            ? "it wrote nothing to its log"
                            : withRemarks(reason) + " (" + log.path + ")";
            return exit + ", " + words;
        }

        /// Adds the last things that virtual time refused since the node's start: the failure may be ours.
        private String withRemarks(String reason) {
            List<String> others = remarks.stream().filter(it -> !reason.contains(it)).toList();
            List<String> last =
                    others.subList(Math.max(0, others.size() - MAX_REMARKS), others.size());
            return last.isEmpty()
                    ? reason
                    : reason + ExitWords.BEFORE_REMARKS + String.join("; ", last);
        }

        /// Whether its last end came with a failure in the log, such as a panic, or with a failed assertion.
        public synchronized boolean hasCrashed() {
            return endedWithFailure
                    || life.lines().reversed().stream()
                            .filter(line -> !NodeLog.isContinuation(line))
                            .limit(NodeLog.LINES)
                            .anyMatch(FAILED_ASSERTION.asPredicate());
        }

        synchronized boolean isUnclear() {
            return !pending.isEmpty();
        }

        /// Also looks at what still lacks its line break.
        synchronized void lookAtRest() {
            look(true);
            noteFailure(log.unfinishedLine());
            companionLogs.values().forEach(file -> noteFailure(file.unfinishedLine()));
            host.unfinishedLines(node).forEach(this::noteFailure);
            asserted.readAll();
        }

        /// @param wholeLog whether every line up to now is needed
        synchronized void look(boolean wholeLog) {
            // A dead process writes no more, so its log is read after the question.
            Life now = Life.DEAD;
            if (running) {
                now = wholeLog ? host.life(node) : host.recentLife(node);
            }
            boolean dead = running && !ended && now == Life.DEAD;
            if (dead) {
                host.requireNotStoppedFromOutside(node);
            }
            boolean back = running && now == Life.RUNNING && host.cameBack(node);
            if (!dead && !back) {
                report(this::isOutlived);
            }
            host.fetchLog(node, dead || back || wholeLog);
            read(dead);
            if (now != Life.DEAD) {
                facts.seenRunning(System.nanoTime());
            }
            host.companionLogs(node).forEach(this::readCompanionLog);
            asserted.readNew();
            if (back && !ended) {
                String reason = pending.isEmpty() ? "" : pending.getFirst().line;
                FailureSite site = sites().ofEnd(CAME_BACK, reason, recent);
                tellEnd(CAME_BACK, End.of(reason, site), isAllowed(CAME_BACK, reason));
            }
            ended &= !back;
            if (!dead) {
                return;
            }
            String exit = host.exit(node);
            noteDown();
            ended = true;
            endedWithFailure =
                    !pending.isEmpty()
                            || life.lastLines().stream().anyMatch(FailureOutput::quotesMemoryError);
            // What explains the end does not explain an earlier failure.
            report(failure -> exit.isEmpty() || !failure.offers.equals(excuses.current()));
            if (life.lines().isEmpty() && SIGNALLED.contains(exit)) {
                excuse(Excuse.NOT_BEGUN);
            }
            if (!exit.isEmpty()) {
                tellEnd(exit);
            }
        }

        /// Whether the node has run for so long after a failure that this is no reason for an end.
        private boolean isOutlived(Pending failure) {
            long now = System.nanoTime();
            return now - failure.nanos > TO_END_NANOS
                    && !life.awaitsRestOfReport(failure.index, now);
        }

        private void tellEnd(String exit) {
            End end = explainEnd(exit);
            boolean isCrashAllowed =
                    !end.reason().equals(end.lastWords()) && reports.isAllowed(end.reason());
            tellEnd(exit, end, isCrashAllowed || isEndAllowed(exit, end.lastWords()));
        }

        private End explainEnd(String exit) {
            return sites().explainEnd(exit, recent, life.findFirstLateLine(System.nanoTime()));
        }

        /// An earlier error that is allowed does not excuse a failure or a crash after it.
        private boolean isEndAllowed(String exit, String reason) {
            FailureOutput output =
                    FailureOutput.ofEnd(
                            exit, life.lastLines(), Integer.MAX_VALUE, this::isCertainFailure);
            if (output.isCrash() && (output.hasMemoryError() || !output.crashLines().isEmpty())) {
                return reports.isAllowed(exit)
                        || output.crashLines().stream().anyMatch(reports::isAllowed);
            }
            String last = NodeLog.reason(life.lastLines(), this::isFailure);
            boolean isRecent =
                    life.lastLines().stream()
                            .anyMatch(line -> !line.isBlank() && reason.startsWith(line.strip()));
            return isAllowed(exit, last)
                    || (!isFailure(last) && isRecent && isAllowed(exit, reason));
        }

        /// @param all whether nothing will be added to the log
        private void read(boolean all) {
            long now = System.nanoTime();
            long before = log.consumed();
            try {
                Consumer<String> reader = line -> readLine(Padding.removeFrom(line), now);
                List<String> lines = new ArrayList<>();
                log.read(now, reader.andThen(lines::add), this::reportRewrite);
                // The checks rely on a fact never being dated before its line was written. On a
                // busy machine, much may be written between `now` and the end of the read.
                long readNanos = host.timesLogs() ? now : System.nanoTime();
                lines.forEach(line -> facts.read(Padding.removeFrom(line), readNanos));
                facts.flush();
                if (all && !log.isFlooded()) {
                    log.finishLine(reader);
                }
                if (log.consumed() != before && !host.timesLogs()) {
                    // Reports find the lines near an event by this, whatever times the program
                    // writes.
                    Path times = log.path.resolveSibling("node.log.times");
                    String mark = readNanos + " " + log.consumed() + "\n";
                    Files.writeString(times, mark, CREATE, APPEND);
                }
            } catch (IOException e) {
                reports.unreadable(log, e);
            } catch (RuntimeException e) {
                // No caller may take this for a passing failure of the host: lines were lost.
                throw new AssertionError("checking the log of " + node + " failed", e);
            }
            if (log.isFlooded()) {
                report();
                reports.flooded(log);
                trimLog();
            }
        }

        private void readCompanionLog(Path path) {
            long now = System.nanoTime();
            GrowingFile file =
                    companionLogs.computeIfAbsent(path, first -> new GrowingFile(path, now));
            try {
                file.read(now, this::noteFailure, this::reportRewrite);
                if (file.isFlooded()) {
                    reports.flooded(file);
                    file.trim();
                }
            } catch (IOException e) {
                reports.unreadable(file, e);
            }
        }

        synchronized void trimLog() {
            try {
                log.trim();
            } catch (IOException e) {
                reports.unreadable(log, e);
            }
        }

        /// A start script that truncates the log removes only earlier lives, which were read.
        private void reportRewrite() {
            if (!life.lines().isEmpty()) {
                reports.unchecked(
                        "its log was truncated, so lines may be lost: write to /dev/stdout and /dev/stderr with >> instead of >");
            }
        }

        private void readLine(String line, long now) {
            if (LifeLog.dependsOnMachine(line)) {
                return;
            }
            if (life.lines().size() == 2 * MAX_LINES) {
                report();
                life.forgetFirst(MAX_LINES, now);
                remarks.subList(0, Math.max(0, remarks.size() - MAX_REMARKS)).clear();
            }
            recent = now - lastLineNanos > TO_END_NANOS ? 1 : recent + 1;
            lastLineNanos = now;
            String shown = NodeLog.shown(line);
            life.add(shown, now);
            if (shown.startsWith(REMARK)) {
                remarks.add(shown.substring(REMARK.length()));
            }
            assertions.logged(line, reports.matcher);
            leader.read(node, pattern -> reports.matcher.find(pattern, line));
            invariants.read(node, line, reports.matcher).forEach(reports::broken);
            noteFailure(line, life.lines().size() - 1);
            if (spec.selfChecks().countsAssertionErrors()) {
                AssertionErrors.findAtEnd(life.lines(), line)
                        .ifPresent(error -> noteAssertionError(error, line));
            }
        }

        private boolean isFailure(String line) {
            return reports.matcher.findsAny(failures, line, /* inDoubt= */ false);
        }

        private void noteFailure(String line) {
            noteFailure(line, -1);
        }

        /// Whether the line is a failure also if the process keeps running. An application may quote a FATAL of its database.
        private boolean isCertainFailure(String line) {
            return isFailure(line)
                    && (reports.matcher.findsAny(ownFailures, line, /* inDoubt= */ true)
                            || RuntimeMessages.beginsWithFailure(NodeLog.shown(line))
                            || (!isApplication
                                    && RuntimeMessages.hasFatalLevel(NodeLog.shown(line))));
        }

        private void noteFailure(String line, int index) {
            if (SanitizerReports.isFirstLine(line)) {
                addPending(line, index, Form.SANITIZER_REPORT, null);
            } else if (isFailure(line)) {
                addPending(line, index, isCertainFailure(line) ? Form.FAILURE : Form.MENTION, null);
            }
        }

        /// @param lastLine the last line of the log in full
        private void noteAssertionError(AssertionErrors.Found error, String lastLine) {
            boolean isLast = error.index() == life.lines().size() - 1;
            String line = isLast ? lastLine : life.lines().get(error.index());
            String outermost = life.lines().get(error.outermostIndex());
            boolean isPending =
                    pending.stream()
                            .anyMatch(it ->
                                    it.form != Form.MENTION && it.index == error.outermostIndex());
            if (reports.isAllowed(outermost)) {
                reportAllowed(outermost);
            } else if (!isPending) {
                addPending(line, error.index(), Form.FAILURE, error.site());
            }
        }

        private void reportAllowed(String shown) {
            NodeFailed allowed =
                    new NodeFailed(System.nanoTime(), node.name(), "", shown, List.of(), null);
            reports.once(NUMBER.matcher(shown).replaceAll("N"), allowed.excusedBy(Excuse.ALLOWED));
        }

        private void addPending(String line, int index, Form form, @Nullable FailureSite site) {
            String shown = NodeLog.shown(line);
            if (reports.isAllowed(line)) {
                reportAllowed(shown);
                return;
            }
            List<Offer> offers = excuses.current();
            report(earlier -> !earlier.offers.equals(offers));
            if (form == Form.MENTION && NodeLog.isContinuation(shown) && !pending.isEmpty()) {
                return; // It is a part of the trace of the failure before it.
            }
            // Mere mentions must not crowd out a failure.
            List<Pending> earlier = pending.stream().filter(it -> it.form == form).toList();
            if (form == Form.SANITIZER_REPORT && earlier.size() == MAX_PENDING) {
                report(earlier.getFirst()::equals);
            }
            String shape = NUMBER.matcher(shown).replaceAll("N");
            boolean isNew =
                    earlier.isEmpty()
                            || form == Form.SANITIZER_REPORT
                            || (!NodeLog.isContinuation(shown)
                                    && earlier.size() < MAX_PENDING
                                    && earlier.stream().filter(it -> it.shape.equals(shape)).count()
                                            < MAX_ALIKE);
            if (isNew) {
                pending.add(
                        new Pending(shown, index, shape, offers, form, site, System.nanoTime()));
            }
        }

        /// Reports the failures that were not followed by an end.
        private synchronized void report() {
            report(failure -> true);
        }

        private void report(Predicate<Pending> isDue) {
            for (Pending due : pending.stream().filter(isDue).toList()) {
                pending.remove(due);
                FailureSite site =
                        due.site != null ? due.site : sites().ofLine(due.index, due.line);
                String reason = describe(due);
                List<String> quoted =
                        due.index < 0
                                ? NodeLog.around(life.lines(), due.line)
                                : NodeLog.around(life.lines(), due.index);
                NodeFailed failure = failure("", reason, quoted, site);
                reports.once(
                        due.shape + site.frame(),
                        reports.isAllowed(reason)
                                ? failure.excusedBy(Excuse.ALLOWED)
                                : excused(failure, grantForLine(due)));
            }
        }

        /// Quotes the line of a failure. For a sanitizer's report it adds the functions, by which a user can allow that report alone.
        private String describe(Pending failure) {
            return failure.form == Form.SANITIZER_REPORT
                    ? sites().findReport(failure.index)
                            .map(NativeCrash::headline)
                            .orElse(failure.line)
                    : failure.line;
        }

        private Optional<Granted> grantForLine(Pending logged) {
            if (logged.form == Form.MENTION) {
                return Optional.of(new Granted(Excuse.KEPT_RUNNING, ""));
            }
            return NodeExcuses.grant(
                    logged.offers,
                    since ->
                            logged.index < 0
                                    ? FailureOutput.ofLine(List.of(logged.line), 0)
                                    : life.outputOfLine(logged.index, since));
        }

        private Optional<Granted> grantForEnd(String exit) {
            return NodeExcuses.grant(
                    excuses.current(),
                    since -> life.outputOfEnd(exit, since, this::isCertainFailure));
        }

        /// Returns the failure with its excuse, if it has one, and with the evidence for that in its reason.
        private static NodeFailed excused(NodeFailed failure, Optional<Granted> granted) {
            if (granted.isEmpty()) {
                return failure;
            }
            String evidence = granted.get().evidence().strip();
            String reason = failure.reason();
            return failure.withReason(
                            reason.contains(evidence) ? reason : reason + " (" + evidence + ")")
                    .excusedBy(granted.get().excuse());
        }

        private boolean isAllowed(String exit, String reason) {
            return reports.isAllowed(exit) || (!reason.isEmpty() && reports.isAllowed(reason));
        }

        /// The failures just before an end are its last words, unless they have a trace that leads elsewhere, or
        /// the excuse for the end does not cover them.
        private void tellEnd(String exit, End end, boolean permitted) {
            CrashSites sites = sites();
            Optional<Granted> granted =
                    permitted ? Optional.of(new Granted(Excuse.ALLOWED, "")) : grantForEnd(exit);
            boolean isExcusedByFault = !permitted && granted.isPresent();
            report(earlier ->
                    ((earlier.form == Form.SANITIZER_REPORT || sites.hasTrace(earlier.index))
                                    && !end.isInReport().test(earlier.index)
                                    && !sites.ofLine(earlier.index, earlier.line)
                                            .equals(end.site()))
                            || (isExcusedByFault && grantForLine(earlier).isEmpty()));
            pending.clear();
            List<String> quoted = NodeLog.around(life.lines(), end.firstLine());
            listener.accept(excused(failure(exit, end.reason(), quoted, end.site()), granted));
        }

        private CrashSites sites() {
            return new CrashSites(life.lines(), this::isFailure);
        }

        private NodeFailed failure(
                String exit, String reason, List<String> quoted, FailureSite site) {
            return new NodeFailed(
                    System.nanoTime(),
                    node.name(),
                    exit,
                    withRemarks(reason),
                    quoted,
                    site.in(spec.services().of(node).name()));
        }
    }
}
