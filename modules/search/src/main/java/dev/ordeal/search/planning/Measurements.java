package dev.ordeal.search.planning;

import static dev.ordeal.search.strategy.Window.SECOND;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.application.ApplicationMeasurements;
import dev.ordeal.search.application.Site;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far one try went. A journal stores these components.
///
/// @param activeNanos the virtual seconds in which an operation began, or a fault began or ended
/// @param counted the texts of the faults of which a strike counted, and the ids of the mistakes for which its probes had an opportunity; null if that was not recorded
/// @param waivedMistakes the ids of the mistakes that its probes could not test on this system, such as one with a fixed leader
public record Measurements(
        long activeNanos,
        long longestFaultNanos,
        long longestUptimeNanos,
        List<Timer> timers,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> counted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<String> waivedMistakes,
        @JsonUnwrapped StoreMeasurements store,
        @JsonUnwrapped ApplicationMeasurements application)
        implements Serializable {
    /// A sleep or timeout of a program, and whether it ever ran out.
    public record Timer(String service, long nanos, boolean fired) implements Serializable {}

    public static Measurements of(Scenario plan, Outcome outcome) {
        History history = outcome.history();
        Services services = plan.spec().services();
        return new Measurements(
                active(history),
                longestFault(outcome),
                services.nodes().stream()
                        .mapToLong(node -> longestUptime(history, node.name()))
                        .max()
                        .orElse(0),
                timers(outcome.trace().timers(), services),
                outcome.record().reach().map(reach -> counted(plan, outcome, reach)).orElse(null),
                listProbedMistakes(plan, outcome, TestedMistake::isLeftOut),
                StoreMeasurements.of(plan, outcome),
                ApplicationMeasurements.of(plan, outcome));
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

    /// Returns a copy with only these timers.
    public Measurements keepingTimers(Predicate<Timer> isWanted) {
        return with(timers.stream().filter(isWanted).toList(), application);
    }

    /// Returns a copy with only these sites.
    public Measurements keepingSites(Predicate<Site> isWanted) {
        return with(timers, application.keepingSites(isWanted));
    }

    private Measurements with(List<Timer> keptTimers, ApplicationMeasurements keptOfApplication) {
        return new Measurements(
                activeNanos,
                longestFaultNanos,
                longestUptimeNanos,
                keptTimers,
                counted,
                waivedMistakes,
                store,
                keptOfApplication);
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
