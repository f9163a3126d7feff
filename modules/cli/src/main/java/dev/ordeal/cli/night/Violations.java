package dev.ordeal.cli.night;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Severity;
import dev.ordeal.cli.run.Plans;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.night.Trail;
import dev.ordeal.results.night.Trail.Symptom;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The bugs of this night and of earlier ones, each with its smallest plan.
final class Violations {
    private static final String PLANS = "plans";

    private final Signatures earlier;
    private final Sightings.Sight tonight;
    private final Path results;
    private final PrintWriter out;
    private final KnownBugs known;
    private final BugPlans plans;
    private final Map<String, Sightings> found = new LinkedHashMap<>();

    /// The violations that are being shrunk, and have no final id yet.
    private final List<Sightings> suspects = new ArrayList<>();

    /// What the night had found in the run during which it was interrupted.
    private final List<Sightings> interrupted;

    private final Repetitions repetitions;
    private long sightings;

    /// @param listedIds those that the suite lists under `known`
    Violations(Progress begun, Set<String> listedIds, Path results, PrintWriter out) {
        this.earlier = begun.before();
        this.tonight = new Sightings.Sight(begun.night().night(), begun.night().revision());
        this.results = results;
        this.out = out;
        plans = new BugPlans(results);

        interrupted = new ArrayList<>(begun.pending());
        repetitions = new Repetitions(begun);
        known = new KnownBugs(listedIds);
        Stream.concat(earlier.all().stream(), begun.found().stream())
                .forEach(stored -> known.add(stored, () -> planOf(stored.signature())));
        begun.found().forEach(seen -> found.put(seen.signature().id(), seen));
    }

    /// Those that are listed or stored, and those that this night has found so far.
    KnownBugs known() {
        return known;
    }

    /// The signature by which this violation is known. It counts for [KnownBugs#notes].
    Optional<Signature> recognize(Violation violation) {
        Optional<Signature> signature = known.match(violation);
        signature.ifPresent(match -> known.counted(violation, match));
        return signature;
    }

    List<Sightings> ofEarlierNights() {
        return earlier.all();
    }

    List<Sightings> ofTonight() {
        return List.copyOf(found.values());
    }

    /// Tonight's bugs that are not among these, including those whose triage has not finished.
    List<Sightings> missingIn(List<Sightings> saved) {
        Map<Signature, Sightings> missing = new LinkedHashMap<>();
        Stream.of(ofTonight(), interrupted, suspects)
                .flatMap(List::stream)
                .forEach(bug -> missing.putIfAbsent(bug.signature(), bug));
        saved.forEach(bug -> missing.remove(bug.signature()));
        return List.copyOf(missing.values());
    }

    /// Saves a violation with its whole plan before it is shrunk, which can take minutes, unless an open bug has its
    /// symptom. It remains a bug only if the night dies before [#dismissSuspects].
    void suspect(Turn turn, BugId bug, Scenario plan, String sentence, @Nullable JudgedRun run) {
        Signature signature = bug.notShrunk().toSignature();
        if (Stream.concat(found.values().stream(), earlier.all().stream())
                .anyMatch(other -> !other.count().gone() && hasSymptomOf(other, signature))) {
            return;
        }
        Sightings.Smallest whole =
                store(
                        "nights/" + tonight.night(),
                        "unshrunk-" + signature.id(),
                        plan,
                        "not shrunk",
                        run);
        List<Long> seeds =
                turn.campaign().kind() == Campaign.Kind.EXPLORE
                        ? List.of()
                        : List.of(plan.spec().seed());
        suspects.add(
                once(turn.campaign(), signature, sentence, whole.command(), seeds)
                        .shownBy(whole, Secrets.KNOWN.masked(sentence))
                        .with(Trail.of(true, List.of())));
        turn.saveBugs();
    }

    void dismissSuspects() {
        suspects.clear();
    }

    private static boolean hasSymptomOf(Sightings bug, Signature other) {
        return BugGroups.symptomOf(bug.signature()).equals(BugGroups.symptomOf(other));
    }

    /// The names of the recorded runs that tonight's bugs refer to.
    List<String> records() {
        return found.values().stream().flatMap(bug -> bug.recordsByValue().stream()).toList();
    }

    /// Remembers the arguments of a run for the bugs that it has just shown.
    void noteArguments(Campaign campaign, long seed, List<String> arguments) {
        found.replaceAll((id, bug) ->
                bug.campaign().equals(campaign.name()) && bug.hasLatestSeed(seed)
                        ? bug.with(bug.trail().withArguments(arguments))
                        : bug);
    }

    /// How often a violation was added.
    long sightings() {
        return sightings;
    }

    Repetitions repetitions() {
        return repetitions;
    }

    /// The smallest plan of a bug of an earlier night, if it had one then.
    Optional<Scenario> earlierPlanOf(Sightings bug) {
        return bug.smallest().plan() == null ? Optional.empty() : planOf(bug.signature());
    }

    /// The smallest plan of a bug; empty if it has none, or none that fits the system as it is now.
    Optional<Scenario> planOf(Signature signature) {
        Optional<String> stored =
                Stream.concat(
                                Stream.ofNullable(found.get(signature.id())),
                                earlier.find(signature.id()).stream())
                        .flatMap(seen -> Stream.ofNullable(seen.smallest().plan()))
                        .map(name ->
                                BugPlans.PATH.matcher(name).matches() ? name : planName(signature))
                        .findFirst();
        try {
            return stored.map(name -> Plans.read(results.resolve(name)));
        } catch (RecordException | InvalidSystemException e) {
            out.printf("the plan of %s is not used: %s%n", signature.id(), Failure.inOneLine(e));
            return Optional.empty();
        }
    }

    /// Stores the smallest plan of a bug that this night has seen.
    ///
    /// @param run the recorded run of that plan; null if there is none
    void keep(Signature signature, Violation shown, String repeats, @Nullable JudgedRun run) {
        Sightings.Smallest smallest = store(PLANS, signature.id(), shown.plan(), repeats, run);
        String sentence = Secrets.KNOWN.masked(shown.sentence());
        found.computeIfPresent(signature.id(), (id, seen) -> seen.shownBy(smallest, sentence));
        addRecord(signature, shown.plan(), run);
    }

    private Sightings.Smallest store(
            String folder, String name, Scenario plan, String repeats, @Nullable JudgedRun run) {
        List<String> story =
                run == null ? List.of() : run.story().stream().map(Secrets.KNOWN::masked).toList();
        String report = directoryOf(run).map(ResultsSite::reportOf).orElse(null);
        String file = plans.store(folder, name, plan);
        String command = PluginsOption.formatCommand("replay", results.resolve(file));
        return new Sightings.Smallest(file, repeats, story, command, report);
    }

    private static Optional<RunDirectory> directoryOf(@Nullable JudgedRun run) {
        return Optional.ofNullable(run)
                .map(JudgedRun::report)
                .map(Path::getParent)
                .map(RunDirectory::new);
    }

    /// Notes a run of a bug that this night has seen.
    ///
    /// @param run null if it has no record
    void addRecord(Signature signature, Scenario plan, @Nullable JudgedRun run) {
        List<String> names =
                directoryOf(run)
                        .map(directory -> directory.path().getFileName().toString())
                        .stream()
                        .toList();
        Trail trail = Trail.of(!plan.spec().cluster().isRealTime(), names);
        found.computeIfPresent(signature.id(), (id, seen) -> seen.with(seen.trail().and(trail)));
    }

    /// The same, and notes all that went wrong in that run, by which [BugGroups] finds related bugs.
    void addRun(Signature signature, Violation violation, String command, @Nullable JudgedRun run) {
        Scenario plan = violation.plan();
        Judgement judgement = violation.judgement();
        addRecord(signature, plan, run);
        String report = directoryOf(run).map(ResultsSite::reportOf).orElse(null);
        Sightings seen = Objects.requireNonNull(found.get(signature.id()));
        List<Symptom> symptoms = new ArrayList<>(seen.trail().symptoms());
        for (BugId bug : symptomsIn(violation)) {
            Signature name = BugGroups.symptomOf(bug.toSignature());
            if (symptoms.stream().noneMatch(symptom -> symptom.signature().equals(name))) {
                String sentence =
                        Secrets.KNOWN.masked(new Violation(bug, plan, judgement).sentence());
                symptoms.add(
                        keptEarlier(signature, name)
                                .orElse(new Symptom(name, sentence, command, report)));
            }
        }
        found.put(signature.id(), seen.with(seen.trail().showing(symptoms)));
    }

    /// All that went wrong in the run of a violation, including its consequences.
    static List<BugId> symptomsIn(Violation violation) {
        return violation.judgement().violated().stream()
                .flatMap(finding ->
                        BugId.allIn(violation.plan(), new Judgement(List.of(finding))).stream())
                .toList();
    }

    private Optional<Symptom> keptEarlier(Signature signature, Signature name) {
        return earlier.find(signature.id()).filter(bug -> !bug.count().gone()).stream()
                .flatMap(Sightings::worseSymptoms)
                .filter(symptom -> symptom.smallest() != null && symptom.signature().equals(name))
                .findFirst();
    }

    private static String planName(Signature signature) {
        return "plans/" + signature.id() + ".json";
    }

    /// Counts one run with a bug, and announces the bug if it is new.
    ///
    /// @param seeds which later nights repeat
    void add(
            Campaign campaign,
            Signature signature,
            String sentence,
            String command,
            List<Long> seeds) {
        if (!known.contains(signature.id()) && !isRuleBehindNewBug(signature)) {
            out.printf("new: %s: %s%n", signature.check(), Secrets.KNOWN.masked(sentence));
        }
        Sightings seen = once(campaign, signature, sentence, command, seeds);
        interrupted.removeIf(bug ->
                bug.signature().needs().orElse("").endsWith(Signature.NOT_SHRUNK)
                        && hasSymptomOf(bug, signature));
        found.merge(signature.id(), seen, Sightings::and);
        if (signature.needs().isPresent()) {
            known.add(seen, Optional::empty);
        }
        sightings++;
    }

    /// Whether this is a broken rule that a run of one of tonight's new bugs has shown. It is usually the cause of that bug, and needs
    /// no announcement of its own.
    private boolean isRuleBehindNewBug(Signature signature) {
        return signature.severity() == Severity.INTERNAL_RULE
                && found.values().stream()
                        .filter(bug -> earlier.find(bug.signature().id()).isEmpty())
                        .flatMap(bug -> bug.trail().symptoms().stream())
                        .map(Symptom::signature)
                        .anyMatch(BugGroups.symptomOf(signature)::equals);
    }

    private Sightings once(
            Campaign campaign,
            Signature signature,
            String sentence,
            String command,
            List<Long> seeds) {
        return Sightings.once(
                signature,
                campaign.name(),
                Secrets.KNOWN.masked(sentence),
                tonight,
                command,
                seeds,
                List.of(signature.violation()));
    }
}
