package dev.ordeal.checker.judge;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.Witness;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.data.ReadBack;
import dev.ordeal.checker.data.UnreadRequests;
import dev.ordeal.checker.data.Versions;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.BankProof;
import dev.ordeal.checker.linear.CoreVerifier;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.linear.PossibleStates;
import dev.ordeal.checker.linear.ShortEvidence;
import dev.ordeal.checker.linear.Verifier;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.sufficiency.Assumptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The result of verifying a recorded finding. Witnesses and cores are verified from the history with none of the code that found
/// them: each witness is replayed against the model, and each core is tried in all orders. Other checks are rules for the whole
/// record, without such evidence; the same code applies them again and must find the same verdict, rules and operations.
///
/// It verifies verdicts, witnesses and cores, but not the sentences about them.
///
/// @param check its name
/// @param verdict the recorded one: `valid`, `violated` or `undecided`
/// @param how a description of the verification
/// @param objection the problem; empty if the finding is confirmed
public record Verification(String check, String verdict, String how, Optional<String> objection) {
    /// Verifies each finding of a judgement against the record, and that no check of the record is missing.
    public static List<Verification> of(Judgement recorded, RunRecord run, Bounds bounds) {
        return of(recorded, run, bounds, /* predatesDoubts= */ false);
    }

    /// The same for a record that may be of an earlier release.
    ///
    /// @param predatesDoubts whether the release that judged the record only warned where a check is now [weakened][UndecidedReason#WEAKENED]
    public static List<Verification> of(
            Judgement recorded, RunRecord run, Bounds bounds, boolean predatesDoubts) {
        List<Verification> verifications = new ArrayList<>();
        RecordCheck record = RecordCheck.of(run);
        Set<String> missing = new LinkedHashSet<>(run.checks());
        missing.removeIf(check -> !record.applies(check));
        if (!record.isWhole()) {
            missing.add(RecordCheck.NAME);
        }
        for (Finding finding : recorded.findings()) {
            missing.remove(finding.check());
            verifications.add(of(finding, run, bounds, predatesDoubts));
        }
        Optional<String> objection = Optional.of("the verdict has no finding of this check");
        missing.forEach(it ->
                verifications.add(new Verification(it, "missing", "looked for it", objection)));
        return verifications;
    }

    private static Verification of(
            Finding finding, RunRecord run, Bounds bounds, boolean predatesDoubts) {
        String check = finding.check();
        Verdict limited = UnreadRequests.limit(finding, run.history()).verdict();
        if (!limited.label().equals(finding.verdict().label())) {
            return refuted(finding, limited.sentence());
        }
        Optional<ReadBack> data = ReadBack.named(check);
        if (data.isPresent() && finding.verdict() instanceof Verdict.Violated violated) {
            return cores(finding, violated, run.history(), data.get().model(), bounds);
        }
        return LinearizableCheck.isName(check)
                ? Models.named(check.substring(LinearizableCheck.PREFIX.length()))
                        .map(model -> shown(finding, run.history(), model, bounds))
                        .orElseGet(() -> refuted(finding, "there is no such model"))
                : repeated(finding, run, bounds, predatesDoubts);
    }

    private static Verification of(Finding finding, String how, Optional<String> objection) {
        return new Verification(finding.check(), finding.verdict().label(), how, objection);
    }

    private static Verification shown(
            Finding finding, History history, Model<?> model, Bounds bounds) {
        try {
            return switch (finding.verdict()) {
                case Verdict.Valid valid -> witnesses(finding, valid, history, model, bounds);
                case Verdict.Violated violated -> cores(finding, violated, history, model, bounds);
                case Verdict.Undecided ignored ->
                        of(finding, "nothing is claimed that could be verified", Optional.empty());
            };
        } catch (Exhausted e) {
            return refuted(finding, "it could not be verified: " + e.why());
        } catch (IllegalArgumentException e) {
            return refuted(finding, String.valueOf(e.getMessage()));
        }
    }

    private static Verification witnesses(
            Finding finding, Verdict.Valid valid, History history, Model<?> model, Bounds bounds) {
        List<int[]> orders = valid.witnesses().stream().map(Witness::order).toList();
        long operations = valid.witnesses().stream().mapToLong(Witness::size).sum();
        String many = orders.size() == 1 ? "1 witness" : orders.size() + " witnesses";
        String how = "played back %s of %s operations".formatted(many, operations);
        return of(finding, how, Verifier.refute(history, model, orders, bounds.start()));
    }

    private static Verification cores(
            Finding finding,
            Verdict.Violated violated,
            History history,
            Model<?> model,
            Bounds bounds) {
        Optional<Evidence> versions = Versions.contradiction(history, model);
        List<Integer> first = violated.evidence().getFirst().operations();
        if (versions.filter(found -> found.operations().equals(first)).isPresent()) {
            return of(finding, "compared the versions again", Optional.empty());
        }
        Optional<String> objection = Optional.empty();
        boolean hasStates = finding.details().engines().containsKey(PossibleStates.NAME);
        boolean hasPrefixes = finding.details().engines().containsKey(ShortEvidence.NAME);
        int operations = 0;
        for (Evidence evidence : violated.evidence()) {
            int[] core = evidence.operations().stream().mapToInt(Integer::intValue).toArray();
            operations += core.length;
            if (objection.isEmpty()
                    && !(hasStates && PossibleStates.confirms(history, model, core, bounds.start()))
                    && !(hasPrefixes
                            && ShortEvidence.confirms(history, model, core, bounds.start()))
                    && !(model instanceof Bank bank
                            && BankProof.holds(history, bank, core, bounds.start()))) {
                objection = CoreVerifier.refute(history, model, core);
            }
        }
        if (hasPrefixes) {
            return of(finding, "decided the history up to the evidence again", objection);
        }
        String cores = Plural.plain(violated.evidence().size(), "core");
        String how =
                hasStates
                        ? "followed the possible states again, for %s operations"
                                .formatted(operations)
                        : "tried all orders of %s of %s operations".formatted(cores, operations);
        return of(finding, how, objection);
    }

    private static Verification repeated(
            Finding finding, RunRecord run, Bounds bounds, boolean predatesDoubts) {
        Finding now;
        try {
            RecordCheck record = RecordCheck.of(run);
            now =
                    switch (finding.check()) {
                        case Assumptions.NAME -> Assumptions.check(run);
                        case RecordCheck.NAME -> record.finding();
                        case String check -> record.limited(new Judge().check(check, run, bounds));
                    };
        } catch (IllegalArgumentException e) {
            return refuted(finding, String.valueOf(e.getMessage()));
        }
        if (now.undecidedReason().equals(Optional.of(UndecidedReason.NO_GOAL))) {
            return of(
                    finding,
                    "took it as stored, because the history has no goal",
                    Optional.empty());
        }
        if (predatesDoubts
                && now.isUndecidedBecause(UndecidedReason.WEAKENED)
                && !finding.isViolated()) {
            return of(finding, "applied the rules of its release again", Optional.empty());
        }
        if (finding.isUndecidedBecause(UndecidedReason.WEAKENED) && !now.isViolated()) {
            return of(finding, "nothing is claimed that could be verified", Optional.empty());
        }
        return of(finding, "applied the rules again", difference(finding, now));
    }

    /// What differs between two findings of one check. Their sentences do not count: another version of the judge has others.
    private static Optional<String> difference(Finding recorded, Finding now) {
        if (!now.verdict().label().equals(recorded.verdict().label())) {
            return Optional.of(
                    "now it is %s: %s".formatted(now.verdict().label(), now.verdict().sentence()));
        }
        List<Rule> missing = new ArrayList<>(recorded.rules());
        missing.removeAll(now.rules());
        if (!missing.isEmpty()) {
            return Optional.of("the rule \"" + missing.getFirst().name() + "\" is not broken");
        }
        if (recorded.verdict() instanceof Verdict.Violated before
                && now.verdict() instanceof Verdict.Violated after) {
            Set<Integer> proven = new HashSet<>();
            after.evidence().forEach(piece -> proven.addAll(piece.operations()));
            for (Evidence piece : before.evidence()) {
                if (!proven.containsAll(piece.operations())) {
                    return Optional.of(
                            "now the evidence is other operations: " + now.verdict().sentence());
                }
            }
        }
        return Optional.empty();
    }

    private static Verification refuted(Finding finding, String objection) {
        return of(finding, "could not be", Optional.of(objection));
    }
}
