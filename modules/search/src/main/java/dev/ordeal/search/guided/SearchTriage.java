package dev.ordeal.search.guided;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.system.DescribedInJava;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.TryPlanner;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.EvidenceTime;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.search.triage.SeenBugs;
import dev.ordeal.search.triage.SeenBugs.Novelty;
import dev.ordeal.search.triage.SharedRecord;
import dev.ordeal.search.triage.Suspects;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Triaged;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.ProcessorTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Takes the violations of a search to findings, and reports each bug once.
final class SearchTriage {
    private static final int MIN_SHRINKING_RUNS = 120;
    private static final int MAX_SHRINKING_RUNS = 500;
    private static final String NOT_REPEATED = "a violation was not repeated in a new process";

    final SeenBugs seenBugs = new SeenBugs();
    boolean shrinks = true;

    /// Caps the shrinking and explaining of each violation.
    Duration time = Duration.ZERO;

    private final TryPlanner planner;
    private final TestedSystem system;
    private final Path results;
    private final KnownBugs known;
    private final Exploration.Listener listener;
    private final SearchPageWriter page;
    private final Cancellation interrupt;
    private final Set<Signature> reported = new HashSet<>();
    private final double earlierCpuSeconds = ProcessorTime.ofEndedChildren();
    private boolean hasNewBug;

    SearchTriage(
            TryPlanner planner,
            TestedSystem system,
            Path results,
            KnownBugs known,
            Exploration.Listener listener,
            SearchPageWriter page,
            Cancellation interrupt) {
        this.planner = planner;
        this.system = system;
        this.results = results;
        this.known = known;
        this.listener = listener;
        this.page = page;
        this.interrupt = interrupt;
    }

    /// Keeps a resumed search from reporting a finding again.
    void remember(Discovery earlier) {
        Signature signature = earlier.signature();
        if (signature != null) {
            reported.add(signature);
            if (signature.needs().isPresent()) {
                seenBugs.addEarlier(signature);
            }
        }
    }

    /// Whether a violated try has a bug that resembles no known one. Only its triage can tell for sure.
    boolean seemsNew(Scenario plan, TryResult result) {
        Judgement judgement = VerdictJson.parse(result.verdict());
        return result.bugs().stream()
                .filter(seenBugs::needsTriage)
                .anyMatch(bug -> match(new Violation(bug, plan, judgement).notShrunk()).isEmpty());
    }

    private Optional<Signature> match(Violation violation) {
        return seenBugs.match(violation).or(() -> known.match(violation));
    }

    boolean endsSearch() {
        return hasNewBug && listener.stopsAtNewBug();
    }

    long cpuSeconds() {
        return Math.round(ProcessorTime.used().seconds() - earlierCpuSeconds);
    }

    OfTry ofTry(int index) {
        return new OfTry(index);
    }

    /// The triage of what one try has shown, and its results.
    final class OfTry {
        final List<Discovery> discoveries = new ArrayList<>();
        final Set<String> evaluatedChecks = new TreeSet<>();
        private final List<String> hidden = new ArrayList<>();
        private final int index;

        /// Whether the try has shown that the nodes lose their state in a restart. If so, its remaining violations are not triaged, because
        /// the lost state has probably caused them. Later tries have no restarts, and can still find unrelated bugs.
        private boolean hasShownLossOfMemory;

        private OfTry(int index) {
            this.index = index;
        }

        /// Triages the bugs of a try. If all are known and may have masked another, the plan runs again without their checks.
        ///
        /// @return what the try counts as
        Observation examine(Scenario plan, TryResult result) throws InterruptedException {
            Observation seen = result.observation();
            evaluatedChecks.addAll(result.evaluatedChecks());
            Novelty novelty =
                    seenBugs.examine(
                            result.bugs(),
                            suspect ->
                                    triageBug(
                                            planRepetition(plan, suspect),
                                            VerdictJson.parse(result.verdict()),
                                            result.cuts()
                                                    .getOrDefault(suspect, EvidenceTime.Cut.NONE),
                                            suspect,
                                            suspect.equals(result.bugs().getFirst())
                                                    ? seen.sentence()
                                                    : suspect.toSignature().violation(),
                                            result.suspects().getOrDefault(suspect, Suspects.NONE)),
                            (suspect, signature) -> listener.seenAgain(signature));
            if (novelty == Novelty.UNCONFIRMED) {
                return seen.doubted(NOT_REPEATED);
            }
            if (novelty == Novelty.NEW || result.maskingChecks().isEmpty()) {
                return seen;
            }
            Scenario unmasked = plan.ignoring(result.maskingChecks());
            Observation rest =
                    examine(unmasked, TryResult.of(unmasked, Executor.of(unmasked, interrupt)));
            return rest.result() != ExitCode.VIOLATED && !rest.hidesNoViolation()
                    ? rest.behindKnownBug()
                    : seen;
        }

        /// Records the run that is to confirm anomalies of the serial check, and reports all that it confirms.
        ///
        /// @param folder for the record, until the findings have their copies
        Journal.Confirmation confirm(Scenario plan, Map<String, String> repeated, Path folder)
                throws InterruptedException {
            SerialLesson lesson;
            SearchSummary.Doubt doubt = null;
            try (SharedRecord record = new SharedRecord(plan, folder, listener::confirming)) {
                Outcome outcome = record.run(interrupt);
                lesson = SerialLesson.of(plan, outcome);
                page.countChecks(outcome);
                List<BugId> others = new ArrayList<>();
                for (BugId bug : BugId.allIn(plan, outcome.judgement())) {
                    if (bug.check().equals(SerialCheck.NAME)) {
                        reportSerial(record.isolate(bug, outcome.judgement()), record);
                    } else {
                        others.add(bug);
                    }
                }
                discoveries.stream()
                        .filter(found -> !found.run().isEmpty())
                        .findFirst()
                        .ifPresent(gravest -> new RunDirectory(Path.of(gravest.run())).publish());
                Novelty ofOthers =
                        seenBugs.examine(
                                others,
                                bug ->
                                        triageBug(
                                                plan,
                                                outcome.judgement(),
                                                EvidenceTime.Cut.NONE,
                                                bug,
                                                bug.toSignature().violation(),
                                                Suspects.NONE),
                                (bug, signature) -> listener.seenAgain(signature));
                if (ofOthers == Novelty.UNCONFIRMED) {
                    Path file = folder.resolveSibling("confirmation-" + index + ".plan.json");
                    PlanJson.write(plan, file);
                    doubt =
                            new SearchSummary.Doubt(
                                    NOT_REPEATED,
                                    NOT_REPEATED
                                            + ": "
                                            + others.getFirst().toSignature().violation(),
                                    1,
                                    file.toString());
                }
            } catch (ClusterException e) {
                lesson = SerialLesson.NONE.withProblem(Failure.inOneLine(e));
            }
            return new Journal.Confirmation(repeated, lesson, discoveries, hidden, doubt);
        }

        private void reportSerial(Violation violation, SharedRecord record) {
            BugId bug = violation.bug();
            Signature signature = match(violation).orElse(null);
            // An id names only the first wrong field, so it may hide damage in others.
            Anomaly anomaly = violation.anomaly().orElseThrow();
            List<String> further =
                    anomaly.rows().stream()
                            .map(Anomaly.Row::field)
                            .filter(field ->
                                    !field.equals(anomaly.field())
                                            && !field.equals(anomaly.damagedField()))
                            .distinct()
                            .toList();
            if (signature != null && (!signature.equals(bug.toSignature()) || !further.isEmpty())) {
                hidden.add(
                        "known as %s: %s (%s)".formatted(signature.id(), bug.symptom(), bug.id())
                                + (further.isEmpty()
                                        ? ""
                                        : "; also wrong: " + String.join(", ", further)));
            }
            report(
                    bug,
                    signature == null
                            ? record.copyFor(violation, results)
                            : new Triaged.Known(violation, signature),
                    cpuSeconds());
        }

        /// A lack of progress must also show without the slack of idle threads, because no machine is busy for ever.
        private static Scenario planRepetition(Scenario plan, BugId bug) {
            Timing timing = plan.timing();
            return timing != null && plan.roleOf(bug.check()) == CheckRole.PROGRESS
                    ? plan.withTiming(timing.withExactHealing())
                    : plan;
        }

        private Novelty triageBug(
                Scenario plan,
                Judgement judgement,
                EvidenceTime.Cut cut,
                BugId suspect,
                String what,
                Suspects suspects)
                throws InterruptedException {
            if (hasShownLossOfMemory) {
                return Novelty.KNOWN;
            }
            long cpuSeconds = cpuSeconds();
            Triage triage = triage().suspecting(suspects).cuttingAt(cut);
            Triaged found = triage.recognizeAtOnce(plan, suspect, judgement).orElse(null);
            String next =
                    triage.mayShrink()
                            ? ", and now shrinks and repeats it"
                            : ", and now repeats it";
            listener.note(
                    "try %s, after %s s of CPU: found a violation%s: %s"
                            .formatted(index, cpuSeconds, found == null ? next : "", what));
            if (found == null) {
                found = triage.run(plan, suspect).orElse(null);
            }
            if (found == null) {
                return Novelty.UNCONFIRMED;
            }
            if (found instanceof Triaged.Known similar) {
                if (similar.doubt().isPresent()) {
                    listener.note(similar.doubt().get());
                    return Novelty.UNCONFIRMED;
                }
                known.counted(found.violation(), found.signature());
            }
            report(suspect, found, cpuSeconds);
            return found instanceof Confirmed ? Novelty.NEW : Novelty.KNOWN;
        }

        private void report(BugId suspect, Triaged found, long cpuSeconds) {
            seenBugs.add(suspect, found.violation().bug(), found.signature());
            boolean isFirst = reported.add(found.signature());
            if (isFirst) {
                discoveries.add(Discovery.of(index, found, cpuSeconds));
            }
            boolean isLossOfMemory = planner.isLossOfMemory(found.signature());
            switch (found) {
                case Confirmed confirmed -> {
                    hasNewBug |= !isLossOfMemory;
                    hasShownLossOfMemory |= isLossOfMemory;
                    page.explain(confirmed);
                    listener.found(confirmed);
                }
                case Triaged.Known recognized -> {
                    listener.note(
                            "it is the known bug %s%s"
                                    .formatted(
                                            found.signature().id(),
                                            found.violation().isShrunk() ? "" : " (not shrunk)"));
                    listener.recognized(recognized);
                }
            }
            if (isFirst && isLossOfMemory) {
                listener.note(
                        "note: the nodes write nothing to disk, so a restart loses their state. If you accept that, write  %s. The search goes on without restarts"
                                .formatted(DescribedInJava.formatTolerance(system, "kill", false)));
            }
        }

        /// What was hard to find is worth more runs.
        private Triage triage() {
            return new Triage(results, interrupt)
                    .shrinking(
                            shrinks
                                    ? Math.min(MAX_SHRINKING_RUNS, MIN_SHRINKING_RUNS + index / 8)
                                    : 0,
                            time.multipliedBy(2).dividedBy(3))
                    .explaining(time.dividedBy(3))
                    .withNodeCounts(planner.possibleNodeCounts())
                    .knowing(SearchTriage.this::match)
                    .watchedBy(listener);
        }
    }
}
