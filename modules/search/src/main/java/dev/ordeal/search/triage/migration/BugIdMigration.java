package dev.ordeal.search.triage.migration;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.diagnosis.Diagnosis;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.search.triage.Symptoms;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps the stored ids of bugs matching. An id under `known` is only a hash, and its run may be gone, so it cannot be converted. This
/// class goes the other way: it derives the *aliases* of today's violation, which are the ids that earlier releases gave to it.
///
/// **A change to how a symptom is named adds its alias to [#findRenamedSymptoms].** `known`, nights, resumed searches and regression
/// files all get it from there. `ReleasedBugIdsTest` fails until it is added.
public final class BugIdMigration {
    /// Symptoms that said nothing about the damage, and that the anomalies which replace them no longer get.
    private static final Set<String> NAMES_WITHOUT_CLASS =
            Set.of("", Diagnosis.NO_ORDER, "impossible count");

    private static final Set<String> NAMES_OF_FATES =
            Set.of(Damage.LOST_ELEMENT, Damage.STALE_READ);

    private final SignaturesWithShapes withShapes = new SignaturesWithShapes();

    /// Finds the symptoms that earlier releases named for this evidence, in ids whose other parts were today's.
    private static Stream<String> findRenamedSymptoms(Finding finding, Evidence evidence) {
        Stream<String> ofSites =
                Stream.of(
                                OldSites.withoutCaller(finding, evidence),
                                OldSites.ofJsonLogLines(finding, evidence),
                                OldSites.inPartitions(finding, evidence),
                                OldSites.ofLastWords(evidence),
                                OldSites.ofOneAccess(finding, evidence))
                        .flatMap(sites -> sites)
                        .filter(site -> !site.equals(evidence.site()))
                        .map(Symptoms::of);
        return Stream.concat(ofSites, findUnnamedAnomaly(finding, evidence));
    }

    /// Up to 0.6.0, every violation of a user's step function had the same symptom. Only their sentences have this form.
    private static Stream<String> findUnnamedAnomaly(Finding finding, Evidence evidence) {
        boolean isOfStepFunction =
                LinearizableCheck.isName(finding.check())
                        && wasFirst(finding, evidence)
                        && evidence.sentence()
                                .matches("([^:]* is |\".*?\" is )?not linearizable: .*");
        return isOfStepFunction ? Stream.of(Diagnosis.NO_ORDER) : Stream.empty();
    }

    /// Whether this was the first piece of its finding up to 0.7.0, when no other anomaly of a history got an id. Those releases
    /// named it by its [initial kind][Evidence#initialKind].
    private static boolean wasFirst(Finding finding, Evidence evidence) {
        List<Evidence> pieces = Symptoms.evidence(finding);
        return pieces.stream()
                .filter(piece -> !piece.initialKind().isEmpty())
                .findFirst()
                .orElse(pieces.getFirst())
                .equals(evidence);
    }

    /// Finds today's symptom of the anomaly to which releases up to 0.7.0 gave that of a stored bug. They named it after a few
    /// operations, so it may now be of any class.
    public static Optional<String> findNewSymptom(BugId stored, Judgement judgement) {
        String check = stored.check();
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(check))
                .flatMap(finding -> Symptoms.evidence(finding).stream())
                .filter(piece -> !piece.initialKind().isEmpty())
                .filter(piece ->
                        Symptoms.ofKind(check, piece.initialKind()).equals(stored.symptom()))
                .map(piece -> Symptoms.ofKind(check, piece.kind()))
                .findFirst();
    }

    /// Whether listing a bug by an earlier name still accepts it. A name of a milder class must not accept damaged data, because
    /// today's bugs of that class have the same id.
    public static boolean stillAccepts(String check, String formerSymptom, Severity today) {
        return !today.harmsData()
                || !today.isWorseThan(Severity.of(check, formerSymptom))
                || NAMES_WITHOUT_CLASS.contains(formerSymptom);
    }

    /// Whether earlier releases gave this violation an id, and did not count it as a part of another.
    private static boolean hadOwnId(Violation found) {
        if (found.plan().roleOf(found.bug().check()).isIndependent()) {
            return true;
        }
        List<String> rules = Symptoms.rules(found.finding());
        return found.evidence().isPresent()
                ? found.allEvidence().anyMatch(piece -> wasFirst(found.finding(), piece))
                : rules.isEmpty() || rules.getFirst().equals(found.bug().symptom());
    }

    /// Finds the alias of an anomaly that has been renamed since 0.7.0, unless its old name now belongs to other damage of its run.
    private static Stream<String> findFormerKind(Violation found) {
        String check = found.bug().check();
        return found.allEvidence()
                .map(Evidence::initialKind)
                .filter(kind -> !kind.isEmpty())
                .map(kind -> Symptoms.ofKind(check, kind))
                .filter(former -> !found.bug().withSymptom(former).isIn(found.judgement()));
    }

    private static boolean accepts(String formerSymptom, Violation found) {
        return found.plan().roleOf(found.bug().check()).isIndependent()
                || stillAccepts(found.bug().check(), formerSymptom, found.bug().severity());
    }

    /// Finds all symptoms that earlier releases named for this evidence. Up to `d66cbbef` they knew no sites, and used its kind, which
    /// for a crash is the message.
    public static Stream<String> findOldSymptoms(Finding finding, Evidence evidence) {
        return Stream.concat(
                findKinds(finding.check(), evidence), findRenamedSymptoms(finding, evidence));
    }

    /// Finds the kind of this evidence, and for a native crash also the kind that quoted the last lines of its log.
    private static Stream<String> findKinds(String check, Evidence evidence) {
        Stream<String> ofLastWords =
                OldSites.ofLastWords(evidence)
                        .map(site -> NodeFailures.withReason(evidence.kind(), site.message()));
        return Stream.concat(Stream.of(evidence.kind()), ofLastWords)
                .map(kind -> Symptoms.ofKind(check, kind));
    }

    /// The same for a whole finding. Some releases stored only its rule, but all crashes break the same rule, so it names none of them.
    public static Stream<String> findOldSymptoms(Finding finding) {
        Stream<String> ofEvidence =
                Symptoms.evidence(finding).stream()
                        .flatMap(piece ->
                                piece.site() == null
                                        ? findRenamedSymptoms(finding, piece)
                                        : findOldSymptoms(finding, piece));
        // Some rules have the names of classes of damage, which only the evidence may assign.
        Stream<String> rules =
                Symptoms.rules(finding).stream().filter(rule -> !NAMES_OF_FATES.contains(rule));
        return Symptoms.isOfNodes(finding.check()) ? ofEvidence : Stream.concat(ofEvidence, rules);
    }

    /// Finds the aliases of a violation that have a class of fault, as all ids since 0.2.0 do.
    public static Stream<BugId> findAliases(Violation found) {
        Stream<BugId> renamed =
                Stream.concat(
                                found.allEvidence()
                                        .flatMap(evidence ->
                                                findRenamedSymptoms(found.finding(), evidence)),
                                findFormerKind(found))
                        .flatMap(symptom ->
                                found.possibleBugs().stream().map(bug -> bug.withSymptom(symptom)));
        return Stream.concat(findIdsWithoutSites(found), renamed)
                .filter(alias -> hadOwnId(found) && accepts(alias.symptom(), found));
    }

    /// Releases up to `d66cbbef` had neither sites nor victims, and told a delay from a crash everywhere. One site may have several
    /// messages. In 0.3.0, the bugs of the serial check had victims, but no site.
    private static Stream<BugId> findIdsWithoutSites(Violation found) {
        String check = found.bug().check();
        Scenario plan = found.plan();
        List<String> kinds =
                found.allEvidence().flatMap(evidence -> findKinds(check, evidence)).toList();
        if (plan.isSerialCheck(check) && !kinds.isEmpty()) {
            return kinds.stream().map(kind -> BugId.of(plan, check, kind));
        }
        return found.possibleBugs().stream()
                .filter(bug -> bug.needs().isKnown())
                .map(bug ->
                        bug.needing(
                                bug.needs() == FaultClass.DELAY_OR_CRASH
                                        ? FaultClass.of(plan)
                                        : bug.needs(),
                                List.of()))
                .flatMap(bug ->
                        kinds.isEmpty() ? Stream.of(bug) : kinds.stream().map(bug::withSymptom));
    }

    /// Gives a stored signature today's form. One without a class of fault gets the harshest that it may have needed.
    public static Signature upgrade(Signature stored) {
        if (stored.needs().isPresent()) {
            return stored;
        }
        String name = stored.kind().isEmpty() ? stored.rule() : stored.kind();
        return Signature.of(
                stored.system(),
                stored.check(),
                Symptoms.ofKind(stored.check(), name),
                SignaturesWithShapes.harshestClass(stored).needed(),
                stored.victims());
    }

    /// Remembers a bug of a night, because its symptoms and its plan say more exactly than its id which violations it covers.
    ///
    /// @param plan reads its smallest plan, which only the oldest signatures need
    public void add(Sightings bug, Supplier<Optional<Scenario>> plan) {
        withShapes.add(bug, plan);
    }

    /// Finds the signatures of all aliases of a violation, the most specific first.
    public Stream<Signature> findSignatures(Violation found) {
        Stream<Signature> oldest =
                withShapes
                        .findAll(found)
                        .filter(stored ->
                                hadOwnId(found) && accepts(upgrade(stored).kind(), found));
        return Stream.concat(findAliases(found).map(BugId::toSignature), oldest);
    }
}
