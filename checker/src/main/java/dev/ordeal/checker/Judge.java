package dev.ordeal.checker;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.Committed;
import dev.ordeal.checker.commit.UnknownOutcomes;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.data.Versions;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.judge.Checks;
import dev.ordeal.checker.judge.CutOffNodes;
import dev.ordeal.checker.judge.IncidentReview;
import dev.ordeal.checker.judge.RecordCheck;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.nodes.FailedAssertions;
import dev.ordeal.checker.nodes.Invariants;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.sufficiency.Assumptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Judges the record of a run: first whether it tested anything, then each check by its name. It reads only the record, so the same
/// record always gets the same verdict. For any thread; an interrupt makes it stop as undecided.
public final class Judge {
    /// The checks that a run gets without its workload or its description asking for them.
    private static final Set<String> UNREQUESTED =
            Set.of(
                    RepeatedAnswers.NAME,
                    Versions.REVISIONS,
                    Invariants.NAME,
                    NodeFailures.NAME,
                    RemovedNodes.NAME,
                    MemberChanges.NAME);

    private final String engine;

    /// Makes a judge that chooses the engine for each key.
    public Judge() {
        this(Linearizability.AUTO);
    }

    /// Makes a judge that uses one of [Linearizability#engines].
    public Judge(String engine) {
        this.engine = engine;
    }

    /// Judges a record. Problems of the record are in the judgement and never thrown.
    public Judgement judge(RunRecord run, Bounds bounds) {
        List<Finding> findings = new ArrayList<>();
        findings.add(Assumptions.check(run));
        RecordCheck recordCheck = RecordCheck.of(run);
        if (!recordCheck.isWhole()) {
            // The first finding gives the verdict its sentence: why a history is empty or short
            // says more than that it is.
            boolean isCause = run.history().size() == 0 || recordCheck.failure().isPresent();
            findings.add(isCause ? 0 : 1, recordCheck.finding());
        }
        Checks checks = new Checks(engine);
        for (String check : run.checks()) {
            if (!recordCheck.applies(check)) {
                continue;
            }
            try {
                findings.add(recordCheck.limited(check(check, checks, run, bounds)));
            } catch (IllegalArgumentException e) {
                findings.add(Finding.undecided(check, String.valueOf(e.getMessage())));
            }
        }
        FailedAssertions.find(run.history()).ifPresent(findings::add);
        findings.replaceAll(new IncidentReview(run.history())::review);
        findings.sort(Comparator.comparingInt(Judge::rankFinding));
        boolean explain = !run.nodes().isEmpty() && findings.stream().anyMatch(Finding::isViolated);
        List<Finding> explained =
                explain ? explainUnknownOutcomes(findings, run, checks.committed(run)) : findings;
        return doubtUnconfirmedViolation(
                new Judgement(CutOffNodes.named(explained, run)).worstFirst(), run.history());
    }

    /// A run that ended its load for a violation, which no check confirms, has not tested what the user asked for.
    private static Judgement doubtUnconfirmedViolation(Judgement judgement, History history) {
        boolean hasEndedEarly =
                history.nemesis(LoadEnded.class)
                        .anyMatch(load -> load.reason().equals(LoadEnded.VIOLATION_SEEN));
        if (!hasEndedEarly || !(judgement.verdict() instanceof Verdict.Valid)) {
            return judgement;
        }
        return judgement.mapAssumptions(finding ->
                finding.withDoubt(
                        "the load ended early for a violation that the whole record does not confirm: run again without --stop-on-violation"));
    }

    /// Returns the finding's sort key. Causes come before their effects: a node that ended may have lost data, and a broken rule
    /// says why there was no progress.
    private static int rankFinding(Finding finding) {
        return switch (finding.check()) {
            case Assumptions.NAME, RecordCheck.NAME -> 0;
            case NodeFailures.NAME -> finding.verdict() instanceof Verdict.Violated ? 1 : 2;
            case FailedAssertions.NAME -> 1;
            case Progress.NAME, OperationProgress.NAME -> 3;
            default -> 2;
        };
    }

    /// Adds the nodes' records of operations without a response. This changes no verdict.
    private static List<Finding> explainUnknownOutcomes(
            List<Finding> findings, RunRecord run, Committed committed) {
        UnknownOutcomes outcomes = new UnknownOutcomes(run.history(), committed);
        List<Finding> explained = new ArrayList<>();
        for (Finding finding : findings) {
            if (finding.verdict() instanceof Verdict.Violated(String sentence, var evidence)) {
                List<Evidence> more =
                        evidence.stream().map(it -> it.with(outcomes.of(it.operations()))).toList();
                explained.add(finding.with(new Verdict.Violated(sentence, more)));
            } else {
                explained.add(finding);
            }
        }
        return explained;
    }

    /// Applies one check by its name, without asking whether the run tested anything.
    ///
    /// @throws IllegalArgumentException if the history has operations that the check does not know
    public Finding check(String check, RunRecord run, Bounds bounds) {
        Finding finding = check(check, new Checks(engine), run, bounds);
        return CutOffNodes.named(List.of(finding), run).getFirst();
    }

    public boolean knows(String check) {
        return new Checks(engine).named(check).isPresent();
    }

    /// Whether findings have this name, so that no other check can.
    public static boolean isTaken(String name) {
        return List.of(Assumptions.NAME, RecordCheck.NAME, FailedAssertions.NAME).contains(name)
                || new Judge().knows(name);
    }

    private static Finding check(String name, Checks checks, RunRecord run, Bounds bounds) {
        Optional<Check> check =
                run.ownChecks().stream()
                        .filter(own -> own.name().equals(name))
                        .findFirst()
                        .or(() -> checks.named(name));
        if (check.isEmpty()) {
            return Finding.undecided(
                    name,
                    UndecidedReason.NOT_RUN,
                    new Verdict.Undecided("there is no check named \"" + name + "\""));
        }
        try {
            return requireComparison(check.get().check(run, bounds))
                    .withBounds(
                            run.history().omissions().stream()
                                    .map(Bound.Kind.PARTIAL_HISTORY::saying)
                                    .toList());
        } catch (Exhausted e) {
            return Finding.undecided(name, "not decided: " + e.why());
        } catch (OutOfMemoryError e) {
            // What the check had built is garbage now, so the others can still find a violation.
            return Finding.undecided(
                    name,
                    "not decided: Ordeal has run out of memory; give its JVM more, for example with JAVA_TOOL_OPTIONS=-Xmx4g");
        } catch (IllegalArgumentException e) {
            throw e; // The history has operations that the check does not know.
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "the check \"" + name + "\" failed; --ignore leaves it out: " + e, e);
        }
    }

    /// Makes the finding of a check that compared nothing undecided. If nobody asked for the check, only its sentence changes.
    private static Finding requireComparison(Finding finding) {
        // The mistakes of a run say whether it should have had a failover.
        if (!finding.isNotExercised()
                || (finding.isAboutElections()
                        && Objects.requireNonNull(finding.details().compared())
                                .counts()
                                .containsKey(Compared.Unit.PAIR))) {
            return finding;
        }
        String why =
                "had nothing to compare: "
                        + Objects.requireNonNull(finding.details().compared()).words();
        return UNREQUESTED.contains(finding.check())
                ? finding.withSentence("it " + why)
                : finding.with(new Verdict.Undecided(finding.check() + " " + why))
                        .because(UndecidedReason.NOTHING_TO_CHECK);
    }

    /// Decides whether a history is linearizable by a model, within the default bounds.
    ///
    /// @throws IllegalArgumentException if the model does not know an operation of the history
    public Finding linearizable(History history, Model<?> model) {
        return linearizable(linearizable(model).name(), history, model, Bounds.defaults());
    }

    /// Returns the check that a record is linearizable by a model that has no registered name.
    public Check linearizable(Model<?> model) {
        String name = LinearizableCheck.PREFIX + Models.distinctName(model);
        return Check.of(
                name,
                (record, bounds) -> {
                    Check rules =
                            new LinearizableCheck(
                                    name, model, engine, new Checks(engine)::committed);
                    return Checks.ofClients(rules, model.vocabulary(), record, bounds);
                });
    }

    /// Decides whether a history is linearizable by a model, which may be your own.
    ///
    /// @throws IllegalArgumentException if the model does not know an operation of the history
    public Finding linearizable(String check, History history, Model<?> model, Bounds bounds) {
        RunRecord record = new RunRecord(history, List.of(), List.of(check), Expectations.none());
        Check rules = new LinearizableCheck(check, model, engine, new Checks(engine)::committed);
        return Checks.ofClients(rules, model.vocabulary(), record, bounds);
    }
}
