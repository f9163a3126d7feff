package dev.ordeal.search.triage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.applicationchecks.serial.Partitions;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.Specs;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BugIdTest {
    private static final String REGISTER = "linearizable register";
    private static final List<String> OLD_SHAPE = List.of("the leader changes");

    @TempDir private Path directory;

    private static Scenario plan(String... faults) {
        RunSpec spec = Specs.ofRegisters("etcd", 3);
        return Scenario.of(spec, Simulation.calm(spec))
                .withTiming(Timing.CALM)
                .withStrikes(
                        IntStream.range(0, faults.length)
                                .mapToObj(i ->
                                        new Strike(i + 1, i, 1_000, Faults.named(faults[i]), i))
                                .toList());
    }

    private static Finding violated(String check, String... kinds) {
        return new Finding(
                check,
                new Verdict.Violated(
                        "violated",
                        Stream.of(kinds).map(kind -> new Evidence(kind, kind, List.of())).toList()),
                Map.of());
    }

    private static Violation violation(String kind, Scenario plan) {
        Judgement judgement = new Judgement(List.of(violated(REGISTER, kind)));
        return new Violation(BugId.first(plan, judgement).orElseThrow(), plan, judgement);
    }

    private static BugId bug(String kind, String... faults) {
        return violation(kind, plan(faults)).bug();
    }

    @Test
    void theAnomalyAndTheClassOfFaultTellBugsApart() {
        assertThat(bug("stale read", "pause one"))
                .isEqualTo(bug("stale read", "partition leader", "hold message"))
                .isEqualTo(bug("wrong refusal", "pause one"));
        assertThat(
                        List.of(
                                bug("stale read"),
                                bug("stale read", "pause one"),
                                bug("stale read", "pause one", "kill one"),
                                bug("stale read", "power all"),
                                bug("lost write", "power all"),
                                bug("G1a"),
                                bug("G2")))
                .allMatch(bug -> BugId.of(bug.toSignature()).equals(bug))
                .map(BugId::id)
                .doesNotHaveDuplicates();
    }

    @Test
    void theDateOfALogLineIsNoPartOfItsBug() {
        assertThat(Symptoms.withoutNumbers("7:M 15 Jan 2027 08:01 # Bad file"))
                .isEqualTo(Symptoms.withoutNumbers("9:M 01 Feb 2027 23:59 # Bad file"));
        assertThat(Symptoms.withoutNumbers("[Fri Jan 15 08:01] May not open"))
                .isEqualTo("[N N N N:N] May not open");
    }

    @Test
    void unsupportedSystemCallsBeforeACrashAreNoPartOfItsBug() {
        String remark = "; perhaps because of a limit of virtual time: unsupported system call";
        assertThat(Symptoms.ofKind("nodes", "gap in the log" + remark)).isEqualTo("gap in the log");
    }

    /// Suites list bugs by their id.
    @Test
    void theIdIsStable() {
        assertThat(new BugId("foreign-raft", REGISTER, "stale read", FaultClass.LOST_WRITES).id())
                .isEqualTo("47b88845bd");
    }

    private static Violation lostUpdateIn(String field, Map<String, Object> figures) {
        FailureSite site = new FailureSite("pay + pay", "lost update", field, "");
        Evidence evidence =
                new Evidence("", "", List.of(), List.of(), List.of(), List.of(), site, null);
        Verdict verdict = new Verdict.Violated("violated", List.of(evidence));
        Judgement judgement =
                new Judgement(List.of(new Finding(SerialCheck.NAME, verdict, figures)));
        return new Violation(BugId.first(plan(), judgement).orElseThrow(), plan(), judgement);
    }

    @Test
    void anIdThatNamesAPartitionMatchesTheSameDamageInItsTable() {
        Violation earlier = lostUpdateIn("rows/sales_2027/changed/total", Map.of());
        KnownBugs known = new KnownBugs(List.of(earlier.bug().id()));
        Map<String, Object> figures =
                Map.of(Partitions.FIGURE, Map.of("sales", List.of("sales_2026", "sales_2027")));

        assertThat(known.match(lostUpdateIn("rows/sales/changed/total", figures))).isPresent();
        assertThat(known.match(lostUpdateIn("rows/sales/changed/tax", figures))).isEmpty();
        assertThat(known.match(lostUpdateIn("rows/salesmen/changed/total", figures))).isEmpty();
    }

    @Test
    void aDescriptionMayMove() throws IOException {
        Path here = Specs.describeStore(directory);
        Path there = Specs.describeStore(Files.createDirectory(directory.resolve("moved")));

        assertThat(violation("stale read", plan().of(here.toString())).bug())
                .isEqualTo(violation("stale read", plan().of(there.toString())).bug());
    }

    @Test
    void besideAKnownBugCrashesAndOtherClassesOfDamageCount() {
        Judgement judgement =
                new Judgement(
                        List.of(
                                violated("nodes", "panic"),
                                violated(REGISTER, "lost write", "stale read")));
        BugId crash = BugId.first(plan(), judgement).orElseThrow();

        assertThat(bug("stale read").othersIn(plan(), judgement))
                .containsExactly(crash, bug("lost write"));
        assertThat(crash.othersIn(plan(), judgement))
                .containsExactly(bug("lost write"), bug("stale read"));
    }

    @Test
    void aBrokenRuleInsideANodeStandsForNoDamage() {
        Judgement judgement =
                new Judgement(
                        List.of(
                                violated(REGISTER, "lost write", "G2", "stale read"),
                                violated("progress", ""),
                                violated("invariants", "reads wait for a quorum")));
        List<BugId> bugs = BugId.allIn(plan(), judgement);

        assertThat(bugs)
                .map(BugId::symptom)
                .containsExactly("lost write", "G2", "stale read", "", "reads wait for a quorum");
        assertThat(bugs.getLast().othersIn(plan(), judgement)).isEqualTo(bugs.subList(0, 4));
        assertThat(BugId.worst(plan(), judgement)).contains(bug("lost write"));
    }

    private Judgement renamed(String former, String kind, Evidence... others) {
        List<Evidence> pieces = new ArrayList<>(List.of(others));
        pieces.add(new Evidence(kind, kind, List.of()).withInitialKind(former));
        return new Judgement(
                List.of(new Finding(REGISTER, new Verdict.Violated(kind, pieces), Map.of())));
    }

    private List<String> listAccepted(String listed, Judgement judgement) {
        KnownBugs known = new KnownBugs(List.of(bug(listed).id()));
        return BugId.allIn(plan(), judgement).stream()
                .filter(bug -> known.match(new Violation(bug, plan(), judgement)).isPresent())
                .map(BugId::symptom)
                .toList();
    }

    @Test
    void aStoredIdAcceptsItsRenamedBugAndNoOtherDamage() {
        Evidence loss = new Evidence("lost write", "on another key", List.of());
        Evidence stale = new Evidence("stale read", "on another key", List.of());

        assertThat(listAccepted("lost write", renamed("lost write", "stale read")))
                .containsExactly("stale read");
        assertThat(listAccepted("lost write", renamed("lost write", "stale read", loss)))
                .containsExactly("lost write");
        assertThat(
                        listAccepted(
                                "impossible count",
                                renamed("impossible count", "stale read", loss)))
                .containsExactly("stale read");
        assertThat(
                        listAccepted(
                                "impossible count",
                                renamed("impossible count", "lost write", stale)))
                .containsExactly("lost write");
    }

    @Test
    void aKnownStaleReadAcceptsNoPossibleLossButItsRetestStillFindsIt() {
        Judgement judgement = renamed("stale read", "data loss or stale read");

        assertThat(listAccepted("stale read", judgement)).isEmpty();
        assertThat(bug("stale read").isIn(judgement)).as("for shrinking").isFalse();
        assertThat(bug("stale read").findIn(judgement)).contains(bug("data loss or stale read"));
    }

    @Test
    void oneCrashHidesNeitherAnotherNorAnAnomaly() {
        Judgement judgement =
                new Judgement(
                        List.of(
                                violated(
                                        "nodes",
                                        "panic: page 17",
                                        "panic: page 4",
                                        "assertion failed"),
                                violated(REGISTER, "lost write", "stale read"),
                                violated("progress", "")));

        assertThat(BugId.allIn(plan(), judgement))
                .map(BugId::symptom)
                .containsExactly("panic: page N", "assertion failed", "lost write", "stale read");
    }

    @Test
    void lostDataComesBeforeALineInALogWhichHidesNoLackOfProgress() {
        Judgement judgement =
                new Judgement(
                        List.of(
                                nodes("", new FailureSite("", "log line", "", "panic: 7")),
                                violated(REGISTER, "lost write"),
                                violated("progress", "")));

        assertThat(BugId.allIn(plan(), judgement))
                .map(BugId::check)
                .containsExactly(REGISTER, "progress", "nodes");
        assertThat(judgement.verdict()).isEqualTo(judgement.findings().get(1).verdict());
    }

    private static Finding nodes(String exit, FailureSite site) {
        HistoryBuilder history = new HistoryBuilder();
        history.nemesis(new NodeFailed(1, "n1", exit, "AssertionError", List.of(), site));
        return new Judge()
                .check(
                        "nodes",
                        new RunRecord(history.build(), List.of(), List.of(), Expectations.none()),
                        Bounds.defaults());
    }

    private static Violation crashIn(String function, String... faults) {
        Judgement judgement =
                new Judgement(
                        List.of(
                                nodes(
                                        "exit code 1",
                                        new FailureSite("api", "AssertionError", function, ""))));
        return new Violation(
                BugId.first(plan(faults), judgement).orElseThrow(), plan(faults), judgement);
    }

    @Test
    void aKnownCrashHidesNoneAtAnotherSite() {
        KnownBugs known = new KnownBugs(List.of(crashIn("first").bug().id()));

        assertThat(known.match(crashIn("first"))).isPresent();
        assertThat(known.match(crashIn("second"))).isEmpty();
        assertThat(crashIn("first").bug().title())
                .isEqualTo("etcd: nodes: api: AssertionError in first, needs no fault");
    }

    @Test
    void aTornFileOfJsonIsOneBugWhereverItIsTorn() {
        assertThat(
                        Stream.of(
                                        "Unterminated string in JSON at position 7",
                                        "Expected ',' or '}' after property value in JSON at position 9",
                                        "Unexpected token 'x', \"xx\"... is not valid JSON")
                                .map(words ->
                                        new FailureSite("", "exit code 1", "", "Exit: " + words))
                                .flatMap(site -> Symptoms.of(nodes("exit code 1", site))))
                .containsOnly("exit code 1: Exit: invalid JSON");
    }

    @Test
    void aLostConnectionIsOneBugHoweverTheCallLearnsOfIt() {
        assertThat(
                        Stream.of(
                                        "BrokenPipeError",
                                        "ConnectionResetError",
                                        "Error ECONNREFUSED",
                                        "Errno::EPIPE",
                                        "KeyError")
                                .map(error -> new FailureSite("worker", error, "next_job", ""))
                                .flatMap(site -> Symptoms.of(nodes("exit code 1", site))))
                .containsOnly(
                        "worker: connection error in next_job", "worker: KeyError in next_job");
    }

    @Test
    void anIdWithoutASiteMatchesEachSiteAndListsThem() {
        BugId old =
                new BugId(
                        "etcd", "nodes", "a node ended by itself: AssertionError", FaultClass.NONE);
        KnownBugs known = new KnownBugs(List.of(old.id()));

        for (Violation crash : List.of(crashIn("first"), crashIn("second"))) {
            assertThat(known.match(crash)).contains(old.toSignature());
            assertThat(Violation.of(old, crash.plan(), crash.judgement())).contains(crash);
            known.counted(crash, old.toSignature());
        }

        assertThat(known.notes())
                .singleElement()
                .asString()
                .contains(old.id(), crashIn("first").bug().id(), crashIn("second").bug().id());
    }

    private static Violation inShop(String... faults) {
        Path kept = Path.of("../lab/src/test/resources/released/d66cbbef/programs/forgetful.json");
        return violation(
                "lost write",
                RegressionFile.read(kept).plan().withStrikes(plan(faults).plan().strikes()));
    }

    @Test
    void aBugThatNeedsACrashNamesTheServiceThatMustFail() {
        BugId ofDatabase = inShop("kill one:db", "pause one:api").bug();

        assertThat(ofDatabase.title()).endsWith("lost write, needs a crash of db");
        assertThat(BugId.of(ofDatabase.toSignature())).isEqualTo(ofDatabase);
        assertThat(inShop("pause one:api").bug()).isEqualTo(inShop("pause one:db").bug());
        assertThat(new KnownBugs(List.of(ofDatabase.id())).match(inShop("kill one:api"))).isEmpty();
        assertThat(
                        new KnownBugs(List.of(inShop("kill one").bug().id()))
                                .match(inShop("kill one:api")))
                .isPresent();
        assertThat(new MilderFaults(inShop("power all").plan(), List.of()).withOneVictim())
                .map(variant -> Victims.certain(variant, FaultClass.LOST_WRITES))
                .containsExactlyInAnyOrder(List.of("api"), List.of("db"));
    }

    @Test
    void aCrashInAnApplicationIsOneBugWhetherAKillOrABrokenConnectionProvokedIt() {
        Judgement crash = crashIn("next_job").judgement();
        Function<String, Violation> after =
                fault -> {
                    Scenario plan = inShop(fault).plan();
                    return new Violation(BugId.first(plan, crash).orElseThrow(), plan, crash);
                };
        BugId bug = after.apply("kill one:db").bug();

        assertThat(bug)
                .isEqualTo(after.apply("tcp break").bug())
                .isEqualTo(BugId.of(bug.toSignature()))
                .isNotEqualTo(after.apply("power one:db").bug());
        assertThat(bug.title()).endsWith("AssertionError in next_job, needs a fault");
        assertThat(new KnownBugs(List.of(bug.id())).match(after.apply("tcp break").notShrunk()))
                .isPresent();
        BugId old =
                new BugId(
                        bug.system(),
                        "nodes",
                        "a node ended by itself: AssertionError",
                        FaultClass.CRASH);
        assertThat(new KnownBugs(List.of(old.id())).match(after.apply("kill one:db"))).isPresent();
    }

    @Test
    void aFindingThatIsNotShrunkIsAKnownBugWhoseFaultAndServiceItsPlanHas() {
        BugId bug = inShop("kill one:db").bug();
        KnownBugs known = new KnownBugs(List.of(bug.id()));
        Violation harsh = inShop("power one:api", "kill one:api", "kill one:db").notShrunk();
        Violation elsewhere = inShop("power one:db", "kill one:api").notShrunk();

        assertThat(harsh.bug()).isEqualTo(elsewhere.bug());
        assertThat(harsh.bug().title()).endsWith("lost write, with disk faults, not shrunk");
        assertThat(BugId.of(harsh.bug().toSignature())).isEqualTo(harsh.bug());
        assertThat(known.match(harsh)).contains(bug.toSignature());
        assertThat(known.match(elsewhere)).isEmpty();
        known.counted(harsh, bug.toSignature());
        assertThat(known.notes()).singleElement().asString().contains("not shrunk", bug.id());

        SeenBugs seen = new SeenBugs();
        seen.add(inShop("power one:api").bug(), harsh.bug(), bug.toSignature());
        assertThat(seen.match(elsewhere)).isEmpty();
    }

    @Test
    void anIdThatIsNotShrunkHidesNoShrunkFindingButItsOwnCrash() {
        Violation loss = violation("stale read", plan("power all"));
        Violation crash = crashIn("load", "power all");
        KnownBugs known =
                new KnownBugs(List.of(loss.bug().notShrunk().id(), crash.bug().notShrunk().id()));

        assertThat(known.match(loss.notShrunk())).isPresent();
        assertThat(known.match(loss)).isEmpty();
        assertThat(known.match(crash)).isPresent();
        String ofDelay = bug("stale read", "partition one").notShrunk().id();
        assertThat(new KnownBugs(List.of(ofDelay)).match(loss.notShrunk())).isEmpty();
    }

    @Test
    void aListedIdOfAnEarlierReleaseMatchesOnlyItsOwnBug() {
        Signature old = new Signature("etcd", REGISTER, "stale read", "", OLD_SHAPE);
        KnownBugs known = new KnownBugs(List.of(old.id()));

        assertThat(known.match(violation("stale read", plan("pause one")))).contains(old);
        assertThat(known.match(violation("stale read", plan("power one")))).isEmpty();
        assertThat(known.match(violation("lost write", plan("pause one")))).isEmpty();
    }

    @Test
    void theStoredPlanOfAnEarlierReleaseTellsAKillFromAPowerFailure() {
        Signature old =
                new Signature(
                        "etcd",
                        REGISTER,
                        "stale read",
                        "",
                        List.of("the leader changes", "nodes restart"));
        KnownBugs known = new KnownBugs(List.of(old.id()));
        known.add(
                Sightings.once(
                        old,
                        "search",
                        "",
                        new Sightings.Sight("2026-03-01", ""),
                        "",
                        List.of(),
                        List.of()),
                () -> Optional.of(plan("kill one")));

        assertThat(known.match(violation("stale read", plan("kill all")))).contains(old);
        assertThat(known.match(violation("stale read", plan("partition one")))).contains(old);
        assertThat(known.match(violation("stale read", plan("power one")))).isEmpty();
    }

    @Test
    void triesWithHarsherFaultsThanTheirBugAreTriagedLessAndLessOften() {
        BugId harsh = bug("stale read", "power one");
        BugId mild = bug("stale read", "pause one");
        SeenBugs seen = new SeenBugs();
        List<Integer> triaged = new ArrayList<>();
        for (int number = 1; number <= 100; number++) {
            if (seen.needsTriage(harsh)) {
                triaged.add(number);
                seen.add(harsh, mild, mild.toSignature());
            } else {
                assertThat(seen.count(harsh)).isEqualTo(mild.toSignature());
            }
        }

        assertThat(triaged).containsExactly(1, 4, 16, 64);
        assertThat(seen.needsTriage(mild)).isFalse();
        assertThat(seen.needsTriage(bug("stale read"))).isTrue();
    }

    @Test
    void milderVariantsHaveOnlyToleratedFaults() {
        MilderFaults milder =
                new MilderFaults(
                        plan("power all"),
                        Stream.of("kill all", "pause one").map(Faults::named).toList());

        assertThat(
                        milder.variants()
                                .map(variant ->
                                        variant.spec().faults().stream().map(Fault::text).toList()))
                .containsExactly(List.of(), List.of("pause one"), List.of("kill all"));
    }
}
