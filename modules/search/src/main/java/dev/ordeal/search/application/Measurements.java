package dev.ordeal.search.application;

import static dev.ordeal.search.strategy.Window.SECOND;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.search.coverage.EffectiveStrikes;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.coverage.RoundResults;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.trace.Role;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far one try went. A journal stores these components.
///
/// @param activeNanos the virtual seconds in which an operation began, or a fault began or ended
/// @param struck the ids of the strikes that took effect. Like the next two, it is measured only of applications
/// @param calibration of the time before the first strike; null unless the try had no strikes, or began with a long history
/// @param startCost null for applications, and if the nodes start cheaply
/// @param profile null unless the try was a [Survey]
/// @param serial null unless the try had serial episodes
/// @param counted the texts of the faults of which a strike counted, and the ids of the mistakes for which its probes had an opportunity; null if that was not recorded
/// @param waivedMistakes the ids of the mistakes that its probes could not test on this system, such as one with a fixed leader
/// @param writes the decoded ones, if the search has the serial check
/// @param transfers null if the try had none
/// @param survey null for applications, and for tries with drawn faults
/// @param rounds null unless the try belongs to the first pass of a store
public record Measurements(
        long activeNanos,
        long longestFaultNanos,
        long longestUptimeNanos,
        List<Timer> timers,
        List<Integer> struck,
        List<Site> sites,
        @Nullable Calibration calibration,
        @Nullable StartCost startCost,
        @Nullable Profile profile,
        EpisodeResults episodes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SerialLesson serial,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> counted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<String> waivedMistakes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<Step.Name> writes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Transfers transfers,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SurveyFacts survey,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RoundResults rounds)
        implements Serializable {
    /// A sleep or timeout of a program, and whether it ever ran out.
    public record Timer(String service, long nanos, boolean fired) implements Serializable {}

    public static Measurements of(Scenario plan, Outcome outcome) {
        History history = outcome.history();
        Services services = plan.spec().services();
        boolean isApplication = plan.isApplicationTry() && outcome.cut() == null;
        List<EpisodeRecord> episodes = EpisodeRecord.allIn(history);
        LongPredicate isUnderLoad = underLoad(plan, history, episodes);
        LongPredicate isOfWholeOperations = wholeOperations(plan, episodes);
        RunTrace run =
                RunTrace.ofApplication(
                        plan.isApplicationTry() || !episodes.isEmpty()
                                ? outcome.trace().events()
                                : List.of(),
                        services);
        List<Step> all = isApplication ? run.between(0, Long.MAX_VALUE).steps() : List.of();
        List<Step> steps =
                all.stream()
                        .filter(step ->
                                isOfWholeOperations.test(step.nanos())
                                        && isUnderLoad.test(step.nanos()))
                        .toList();
        return new Measurements(
                active(history),
                longestFault(outcome),
                services.nodes().stream()
                        .mapToLong(node -> longestUptime(history, node.name()))
                        .max()
                        .orElse(0),
                timers(outcome.trace().timers(), services),
                plan.isApplicationTry()
                        ? List.copyOf(EffectiveStrikes.listIdsIn(outcome))
                        : List.of(),
                // Temporary files come last, since a grid has room for only so many sites.
                steps.stream()
                        .sorted(Comparator.comparing(step -> step.role() == Role.INCIDENTAL))
                        .map(Site::of)
                        .distinct()
                        .toList(),
                isApplication && (plan.strikes().isEmpty() || LongHistories.isBeginningOf(plan))
                        ? Calibration.of(
                                outcome,
                                services,
                                beforeFaults(steps, history),
                                isOfWholeOperations)
                        : null,
                isApplication ? null : StartCost.of(plan, outcome).orElse(null),
                ProfileReader.read(plan, outcome, episodes, run).orElse(null),
                EpisodeResults.of(plan.plan().episodes(), history, episodes),
                plan.hasSerialEpisodes()
                        ? SerialLesson.of(plan, outcome, episodes, () -> run)
                        : null,
                outcome.record().reach().map(reach -> counted(plan, outcome, reach)).orElse(null),
                listProbedMistakes(plan, outcome, TestedMistake::isLeftOut),
                plan.spec().finalChecks().serial() == null
                        ? List.of()
                        : writes(all, isUnderLoad, history),
                plan.isApplicationTry() ? null : findTransfers(plan, outcome),
                plan.isApplicationTry() ? null : SurveyFacts.measure(plan, outcome).orElse(null),
                RoundResults.read(plan, outcome).orElse(null));
    }

    private static @Nullable Transfers findTransfers(Scenario plan, Outcome outcome) {
        List<String> lines =
                Systems.named(plan.spec().system())
                        .map(system -> Explorable.of(system).transferLines())
                        .orElse(List.of());
        Transfers found = Transfers.find(outcome.history(), outcome.trace().events(), lines);
        return found.equals(Transfers.NONE) ? null : found;
    }

    /// The period in which a try sends whole operations. Serial episodes send single steps, and also read rows and stubs.
    private static LongPredicate wholeOperations(Scenario plan, List<EpisodeRecord> episodes) {
        if (!plan.hasSerialEpisodes()) {
            return nanos -> true;
        }
        List<EpisodeRecord> whole =
                episodes.stream()
                        .filter(episode -> Purpose.ofLabel(episode.purpose()).isEmpty())
                        .toList();
        return nanos ->
                !whole.isEmpty()
                        && nanos >= whole.getFirst().beginNanos()
                        && nanos < whole.getLast().endNanos();
    }

    /// The writes under load. Those of the first start, such as a migration, do not count after a restart.
    private static List<Step.Name> writes(
            List<Step> steps, LongPredicate isUnderLoad, History history) {
        long startedNanos = history.size() == 0 ? 0 : history.invokedNanos(0);
        long restartNanos =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .filter(struck ->
                                struck.effects().takesDown()
                                        || struck.effects().has(StrikeEffect.FAILS_DISK_CALL))
                        .mapToLong(NemesisEvent::timeNanos)
                        .min()
                        .orElse(Long.MAX_VALUE);
        Set<Step.Name> ofStart =
                steps.stream()
                        .takeWhile(step -> step.nanos() < startedNanos)
                        .map(Step::name)
                        .collect(Collectors.toSet());
        return steps.stream()
                .filter(step -> step.isDecodedWrite() && isUnderLoad.test(step.nanos()))
                .filter(step -> step.nanos() < restartNanos || !ofStart.contains(step.name()))
                .map(Step::name)
                .distinct()
                .toList();
    }

    /// Lists the ids of the mistakes that pass this test, if the try had probes. The load alone may leave out a form of a mistake.
    private static List<String> listProbedMistakes(
            Scenario plan, Outcome outcome, Predicate<TestedMistake> test) {
        return outcome.judgement().mistakes().stream()
                .filter(tested -> plan.rules().probes().sendsProbes() && test.test(tested))
                .map(tested -> tested.mistake().id())
                .toList();
    }

    /// The search aims the faults of an application at services. Such a strike also counts for the fault without an aim.
    private static List<String> counted(Scenario plan, Outcome outcome, Reach reach) {
        Stream<String> mistakes =
                listProbedMistakes(plan, outcome, tested -> tested.opportunities() > 0).stream();
        Stream<String> faults =
                Stream.concat(plan.strikes().stream(), outcome.strikes().stream())
                        .map(Strike::fault)
                        .distinct()
                        .filter(fault ->
                                reach.count(
                                                Goals.requested(fault.text(), List.of(fault))
                                                        .orElseThrow())
                                        > 0)
                        .flatMap(fault ->
                                fault instanceof AtService aimed
                                        ? Stream.of(fault, aimed.fault())
                                        : Stream.of(fault))
                        .map(Fault::text);
        return Stream.concat(faults, mistakes).distinct().toList();
    }

    private static List<Step> beforeFaults(List<Step> steps, History history) {
        long firstNanos =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .mapToLong(NemesisEvent::timeNanos)
                        .min()
                        .orElse(Long.MAX_VALUE);
        return steps.stream().takeWhile(step -> step.nanos() < firstNanos).toList();
    }

    /// Earlier events belong to the start of a service, and no request of the load provokes those that open the key of an episode.
    private static LongPredicate underLoad(
            Scenario plan, History history, List<EpisodeRecord> episodes) {
        long fromNanos =
                episodes.isEmpty()
                        ? Features.phaseNanos(history, RunPhase.LOAD)
                                + plan.plan().arrivals().stream()
                                        .mapToLong(Arrival::atNanos)
                                        .min()
                                        .orElse(0)
                        : episodes.getFirst().beginNanos();
        long toNanos = Features.phaseNanos(history, RunPhase.HEAL);
        return nanos ->
                nanos >= fromNanos
                        && nanos < toNanos
                        && episodes.stream()
                                .noneMatch(episode ->
                                        nanos >= episode.beginNanos()
                                                && nanos < episode.requestsNanos());
    }

    /// Without what a search knows already.
    public Measurements keeping(Predicate<Timer> isNewTimer, Predicate<Site> isNewSite) {
        return new Measurements(
                activeNanos,
                longestFaultNanos,
                longestUptimeNanos,
                timers.stream().filter(isNewTimer).toList(),
                struck,
                sites.stream().filter(isNewSite).toList(),
                calibration,
                startCost,
                profile,
                episodes,
                serial,
                counted,
                waivedMistakes,
                writes,
                transfers,
                survey,
                rounds);
    }

    private static long active(History history) {
        LongStream faults =
                Stream.concat(
                                history.nemesis(NemesisEvent.FaultInjected.class),
                                history.nemesis(NemesisEvent.FaultLifted.class))
                        .mapToLong(event -> event.timeNanos());
        long seconds =
                LongStream.concat(
                                faults,
                                IntStream.range(0, history.size()).mapToLong(history::invokedNanos))
                        .map(nanos -> nanos / SECOND)
                        .distinct()
                        .count();
        return Math.min(history.endNanos(), seconds * SECOND);
    }

    /// Returns how long the longest fault lasted; until the end of the history if the try was cut short during it. The ways of TCP are no
    /// outage, however long they last.
    private static long longestFault(Outcome outcome) {
        History history = outcome.history();
        Map<Integer, Long> beganNanos = new HashMap<>();
        Set<Integer> inForce = new HashSet<>();
        long longest = 0;
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected struck
                    && !struck.fault().kind().equals("tcp")) {
                beganNanos.put(struck.fault().id(), struck.timeNanos());
                inForce.add(struck.fault().id());
            } else if (event instanceof NemesisEvent.FaultLifted lifted) {
                inForce.remove(lifted.fault().id());
                long began = beganNanos.getOrDefault(lifted.fault().id(), lifted.timeNanos());
                longest = Math.max(longest, lifted.timeNanos() - began);
            }
        }
        if (outcome.cut() != null) {
            beganNanos.keySet().retainAll(inForce);
            for (long began : beganNanos.values()) {
                longest = Math.max(longest, history.endNanos() - began);
            }
        }
        return longest;
    }

    private static long longestUptime(History history, String node) {
        Set<Integer> restarts = new HashSet<>();
        long upSince = 0;
        long longest = 0;
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected struck
                    && struck.effects().takesDown()
                    && struck.nodes().contains(node)) {
                longest = Math.max(longest, struck.timeNanos() - upSince);
                upSince = history.endNanos();
                restarts.add(struck.fault().id());
            } else if (event instanceof NemesisEvent.FaultLifted lifted
                    && restarts.contains(lifted.fault().id())
                    && lifted.nodes().contains(node)) {
                upSince = lifted.timeNanos();
            }
        }
        return Math.max(longest, history.endNanos() - upSince);
    }

    /// A length that was hardly ever set may be round by chance, unless it is very round.
    private static List<Timer> timers(List<ProgramTimers.Count> counts, Services services) {
        Map<String, String> serviceOf = Site.servicesByNode(services);
        return counts.stream()
                .filter(count ->
                        count.nanos() > 0
                                && (count.set() >= 3 || count.nanos() % (5 * SECOND) == 0))
                .map(count ->
                        new Timer(
                                serviceOf.getOrDefault(count.machine(), count.machine()),
                                count.nanos(),
                                count.fired() > 0))
                .distinct()
                .toList();
    }
}
