package dev.ordeal.cli.night;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.Try;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.SeenBugs;
import dev.ordeal.search.triage.SeenBugs.Novelty;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Triaged;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Triages the violated runs of a night, and keeps the smallest plan of each bug.
final class NightTriage {
    private static final int SIMULATED_RUNS = 5_000;
    private static final int VIRTUAL_RUNS = 100;

    /// Each night shrinks the plan of a known bug a little further.
    private static final int RUNS_FOR_KNOWN = 12;

    private static final int REPETITIONS = 2;

    private static final Comparator<Scenario> BY_SIZE =
            Comparator.<Scenario>comparingInt(plan -> plan.strikes().size())
                    .thenComparingInt(plan -> plan.plan().operationCount());

    private final Violations violations;
    private final ReturningBugs returning;
    private final Path results;
    private final PrintWriter out;
    private final SeenBugs seenBugs = new SeenBugs();

    NightTriage(Violations violations, Suite suite, Path results, PrintWriter out) {
        this.returning = new ReturningBugs(violations, suite);
        this.out = out;
        this.violations = violations;
        this.results = results;
    }

    /// Reports the bugs of a run.
    ///
    /// @param recorded null if the run has no record
    void report(
            Turn turn,
            Scenario plan,
            Judgement judgement,
            @Nullable JudgedRun recorded,
            String command)
            throws InterruptedException {
        report(turn, plan, judgement, BugId.allIn(plan, judgement), recorded, command);
    }

    /// Reports the other bugs in the run of a retest, so that the expected one accepts none of them.
    void reportOthers(Turn turn, Confirmed found, String command) throws InterruptedException {
        Scenario plan = found.violation().plan();
        Judgement judgement = found.violation().judgement();
        List<BugId> others = found.violation().bug().othersIn(plan, judgement);
        report(turn, plan, judgement, others, found.judged(), command);
    }

    private void report(
            Turn turn,
            Scenario plan,
            Judgement judgement,
            List<BugId> suspects,
            @Nullable JudgedRun recorded,
            String command)
            throws InterruptedException {
        seenBugs.examine(
                suspects,
                suspect ->
                        examine(turn, new Violation(suspect, plan, judgement), recorded, command),
                (suspect, signature) -> {
                    Violation violation = new Violation(suspect, plan, judgement);
                    violations.add(
                            turn.campaign(),
                            signature,
                            violation.sentence(),
                            command,
                            List.of(plan.spec().seed()));
                    violations.addRun(signature, violation, command, recorded);
                });
    }

    /// A violation that does not repeat has still happened. Runs on real nodes are never shrunk, so they keep the class of their plan.
    private Novelty examine(
            Turn turn, Violation violation, @Nullable JudgedRun recorded, String command)
            throws InterruptedException {
        Scenario plan = violation.plan();
        boolean isDeterministic = Executor.of(plan).isDeterministic();
        if (isDeterministic) {
            violations.suspect(turn, violation.bug(), plan, violation.sentence(), recorded);
        }
        Optional<Triaged> triaged =
                isDeterministic
                        ? triage(turn, plan)
                                .knowing(violations.known()::match)
                                .run(plan, violation.bug())
                        : Optional.empty();
        violations.dismissSuspects();
        if (triaged.orElse(null) instanceof Triaged.Known similar) {
            similar.doubt().ifPresent(why -> turn.doubt(command + ": " + why));
        }
        Violation smallest =
                triaged.map(Triaged::violation)
                        .orElse(isDeterministic ? violation.notShrunk() : violation);
        Optional<Signature> known = violations.recognize(smallest);
        Optional<Signature> returned =
                known.isPresent() ? Optional.empty() : recognizeReturned(turn, violation);
        Signature signature = known.or(() -> returned).orElse(smallest.bug().toSignature());
        seenBugs.add(violation.bug(), smallest.bug(), signature);
        violations.add(
                turn.campaign(),
                signature,
                smallest.sentence(),
                command,
                List.of(plan.spec().seed()));
        violations.addRun(signature, violation, command, recorded);
        if (returned.isPresent()) {
            // The bug keeps its plan, because this one shows another symptom.
            violations.addRecord(
                    signature,
                    plan,
                    triaged.orElse(null) instanceof Confirmed run ? run.judged() : null);
        } else if (triaged.isPresent()) {
            keepIfSmaller(turn, signature, triaged.get());
        } else if (violations.planOf(signature).isEmpty()) {
            violations.keep(signature, violation, "not repeated", recorded);
            turn.saveBugs();
            violations.keep(signature, violation, repeats(turn, violation), recorded);
        }
        return known.isPresent() || returned.isPresent() ? Novelty.KNOWN : Novelty.NEW;
    }

    /// Returns the bug of an earlier night that a violation with an unknown id [really is][ReturningBugs].
    Optional<Signature> recognizeReturned(Turn turn, Violation violation) {
        return returning.recognize(turn, violation);
    }

    /// Runs the plan of a bug of an earlier night. So small a plan often tests too little, which does not count against the night.
    void replay(Turn turn, Sightings remembered, Scenario plan) throws InterruptedException {
        Try done = Try.of(plan, Executor.of(plan, turn.triageDeadline()));
        if (done.wasCancelled() && done.result() != ExitCode.VIOLATED) {
            turn.tested().addSkipped(remembered.smallest().command());
            return;
        }
        Judgement judgement = done.outcome().judgement();
        String command = remembered.smallest().command();
        Outcome.Cut cut = done.outcome().cut();
        if (cut != null) {
            turn.postponeIfTemporary(command + ": " + cut.reason());
            turn.doubt(command + ": " + cut.reason());
        }
        boolean isComplete = cut == null && !turn.doubtIfUnchecked(plan, judgement, command);
        turn.count(
                done.result() == ExitCode.UNDECIDED && isComplete ? ExitCode.VALID : done.result());
        Signature signature = remembered.signature();
        Violation again =
                BugId.of(signature)
                        .findIn(judgement)
                        .flatMap(shown -> Violation.of(shown, plan, judgement))
                        .orElse(null);
        turn.tested().countRepeated();
        violations
                .repetitions()
                .note(remembered, isComplete && again == null && couldShow(done, signature));
        if (again == null) {
            report(turn, plan, judgement, null, command);
            return;
        }
        BugId bug = again.bug();
        violations.known().counted(again, signature);
        violations.add(turn.campaign(), signature, remembered.sentence(), command, List.of());
        violations.addRun(signature, again, command, null);
        // A stored bug that turns out to damage data is also reported under its new name.
        BugId stored = BugId.of(signature);
        BugId accepted = stored.accepts(bug) ? bug : stored;
        report(turn, plan, judgement, accepted.othersIn(plan, judgement), null, command);
        new Triage(results, turn.triageDeadline())
                .shrinking(
                        RUNS_FOR_KNOWN,
                        Duration.ofSeconds(Math.max(0, (long) turn.secondsLeft() / 20)))
                .shrinkIfPossible(plan, bug)
                .ifPresent(shrunk ->
                        keepIfSmaller(
                                turn, signature, new Triaged.Known(shrunk.violation(), signature)));
    }

    /// Whether a fault of the plan struck, and the check of the bug decided. A signature without a class of fault may name its check
    /// differently than the plan, so only the fault counts for it.
    private static boolean couldShow(Try replay, Signature bug) {
        return (bug.needs().isEmpty() || replay.hasTested(bug.check()))
                && (replay.plan().strikes().isEmpty()
                        || FaultCounts.of(replay.outcome().history()).struck() > 0);
    }

    /// Stores the plan of a finding, unless its bug already has one that is as small. The story belongs to the plan, so it needs a record.
    void keepIfSmaller(Turn turn, Signature signature, Triaged found) {
        Violation violation = found.violation();
        violations.addRecord(
                signature, violation.plan(), found instanceof Confirmed run ? run.judged() : null);
        // A plan that only looks like a bug must not replace one that shows it.
        boolean isOnlySimilar =
                !violation.isShrunk() && !signature.equals(violation.bug().toSignature());
        if (violations
                .planOf(signature)
                .filter(stored -> isOnlySimilar || BY_SIZE.compare(stored, violation.plan()) <= 0)
                .isPresent()) {
            return;
        }
        Optional<Confirmed> recorded =
                found instanceof Confirmed confirmed
                        ? Optional.of(confirmed)
                        : new Triage(results, turn.triageDeadline()).confirm(violation);
        boolean isVirtual = violation.plan().spec().cluster().isVirtual();
        recorded.ifPresent(run ->
                violations.keep(
                        signature,
                        violation,
                        isVirtual ? "violated again in a new process" : repeats(turn, violation),
                        run.judged()));
    }

    private Triage triage(Turn turn, Scenario plan) {
        int runs = plan.spec().cluster() == ClusterKind.SIM ? SIMULATED_RUNS : VIRTUAL_RUNS;
        Duration cap = Duration.ofSeconds(Math.clamp((long) turn.secondsLeft() / 2, 20, 120));
        return new Triage(results, turn.triageDeadline())
                .shrinking(runs, cap)
                .watchedBy(
                        new Triage.Listener() {
                            @Override
                            public void note(String sentence) {
                                out.println(Secrets.KNOWN.masked(Printable.line(sentence)));
                            }
                        });
    }

    /// Runs the plan again as far as the time allows, and says how often it showed the bug.
    private static String repeats(Turn turn, Violation violation) {
        Scenario plan = violation.plan();
        boolean isRealTime = plan.spec().cluster().isRealTime();
        Executor executor = Executor.of(plan, isRealTime ? turn.deadline() : turn.triageDeadline());
        List<Try> tries = new ArrayList<>();
        while (tries.size() < REPETITIONS && (!isRealTime || turn.hasTimeFor(plan.spec().time()))) {
            tries.add(Try.of(plan, executor));
        }
        tries.removeIf(done -> done.wasCancelled() && done.result() != ExitCode.VIOLATED);
        if (tries.isEmpty()) {
            return "not repeated, for lack of time";
        }
        long violated =
                tries.stream()
                        .filter(done -> violation.bug().isIn(done.outcome().judgement()))
                        .count();
        long failed =
                tries.stream()
                        .filter(done -> done.result() == ExitCode.FAILED || done.wasDisturbed())
                        .count();
        return "violated in %s of %s".formatted(violated, Plural.of(tries.size(), "repetition"))
                + ExitCode.formatAborted(failed)
                + (violated + failed == tries.size()
                        ? ""
                        : ", so it depends on more than the plan");
    }
}
