package dev.ordeal.search.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.coverage.EffectiveStrikes;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.serial.SerialLesson;
import dev.ordeal.search.trace.Role;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a try has shown about an application. All of it is empty for a store. A journal stores these components.
///
/// @param struck the ids of the strikes that took effect
/// @param calibration of the time before the first strike; null unless the try had no strikes, or began with a long history
/// @param profile null unless the try was a [Survey]
/// @param serial null unless the try had serial episodes
/// @param writes the decoded ones, if the search has the serial check
public record ApplicationMeasurements(
        List<Integer> struck,
        List<Site> sites,
        @Nullable Calibration calibration,
        @Nullable Profile profile,
        EpisodeResults episodes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SerialLesson serial,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<Step.Name> writes)
        implements Serializable {
    public static ApplicationMeasurements of(Scenario plan, Outcome outcome) {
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
        return new ApplicationMeasurements(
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
                ProfileReader.read(plan, outcome, episodes, run).orElse(null),
                EpisodeResults.of(plan.plan().episodes(), history, episodes),
                plan.hasSerialEpisodes()
                        ? SerialLesson.of(plan, outcome, episodes, () -> run)
                        : null,
                plan.spec().finalChecks().serial() == null
                        ? List.of()
                        : writes(all, isUnderLoad, history));
    }

    /// Returns a copy with only these sites.
    public ApplicationMeasurements keepingSites(Predicate<Site> isWanted) {
        return new ApplicationMeasurements(
                struck,
                sites.stream().filter(isWanted).toList(),
                calibration,
                profile,
                episodes,
                serial,
                writes);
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
}
