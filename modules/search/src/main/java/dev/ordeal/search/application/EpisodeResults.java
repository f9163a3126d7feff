package dev.ordeal.search.application;

import static dev.ordeal.checker.history.Outcome.OK;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.workloads.plan.Episode;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What has become of the episodes of a try. A journal stores these components.
///
/// @param begun how many of the first ones have run
/// @param reached the numbers of those whose fault took effect, and which no earlier episode had locked out
/// @param earlyEnd why the others did not begin; empty if all did
/// @param rivals for each episode whose fault met its first request, and that sent others afterwards
public record EpisodeResults(
        int begun,
        List<Integer> reached,
        String earlyEnd,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<Rivals> rivals)
        implements Serializable {
    public static final EpisodeResults NONE = new EpisodeResults(0, List.of(), "", List.of());

    /// What has become of the requests that an episode sent while its first one was stalled, or after it had crashed.
    ///
    /// @param admittedNanos the time from the fault until the first of them succeeded; [#KEPT_OUT] if none did
    public record Rivals(int episode, long admittedNanos) implements Serializable {
        static final long KEPT_OUT = -1;

        boolean wereKeptOut() {
            return admittedNanos == KEPT_OUT;
        }
    }

    static EpisodeResults of(List<Episode> planned, History history, List<EpisodeRecord> episodes) {
        boolean isBroken = !episodes.isEmpty() && !episodes.getLast().problem().isEmpty();
        List<EpisodeRecord> lockedOut = findLockedOut(planned, history, episodes);
        List<EpisodeRecord> reached =
                episodes.stream()
                        .filter(episode -> episode.reached() && !lockedOut.contains(episode))
                        .toList();
        return new EpisodeResults(
                episodes.size(),
                reached.stream().map(EpisodeRecord::number).toList(),
                history.nemesis(NemesisEvent.LoadEnded.class)
                        .filter(end -> isBroken && end.isEarly())
                        .map(NemesisEvent.LoadEnded::reason)
                        .findFirst()
                        .orElse(""),
                reached.stream()
                        .flatMap(episode ->
                                measureRivals(planned.get(episode.number()), episode, history)
                                        .stream())
                        .toList());
    }

    Optional<Rivals> rivalsOf(int episode) {
        return rivals.stream().filter(of -> of.episode == episode).findFirst();
    }

    /// Finds the episodes that could not have failed, because an earlier fault had left a lock behind. Their operation had failed before,
    /// and never succeeded in them. Since a refusal may also be the usual answer, one of them must have missed its event, too.
    private static List<EpisodeRecord> findLockedOut(
            List<Episode> planned, History history, List<EpisodeRecord> episodes) {
        Map<String, Boolean> lastSucceeded = new HashMap<>();
        Map<String, List<EpisodeRecord>> refusedByKind = new HashMap<>();
        for (EpisodeRecord episode : episodes) {
            List<Operation> operations = episode.operations(history);
            findKind(planned.get(episode.number()))
                    .filter(kind -> !lastSucceeded.getOrDefault(kind, true))
                    .filter(kind ->
                            operations.stream()
                                    .noneMatch(
                                            sent -> sent.f().equals(kind) && sent.outcome() == OK))
                    .ifPresent(kind ->
                            refusedByKind
                                    .computeIfAbsent(kind, first -> new ArrayList<>())
                                    .add(episode));
            operations.forEach(sent -> lastSucceeded.put(sent.f(), sent.outcome() == OK));
        }
        return refusedByKind.values().stream()
                .filter(refused -> !refused.stream().allMatch(EpisodeRecord::reached))
                .flatMap(List::stream)
                .toList();
    }

    /// Returns the kind of operation that the fault of an episode is to meet; empty if it has no fault.
    private static Optional<String> findKind(Episode episode) {
        return Stream.concat(Stream.ofNullable(episode.first()), episode.requests().stream())
                .map(request -> request.operation().f())
                .findFirst()
                .filter(kind -> episode.disruption() != null);
    }

    /// Empty unless the fault met a request, and another came while that was stalled or after it had crashed.
    private static Optional<Rivals> measureRivals(
            Episode planned, EpisodeRecord episode, History history) {
        Episode.Disruption disruption = planned.disruption();
        if (planned.first() == null || disruption == null || disruption.endsWithRequests()) {
            return Optional.empty();
        }
        NemesisEvent.FaultInjected struck =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .filter(event -> event.fault().id() == disruption.strike().id())
                        .findFirst()
                        .orElse(null);
        if (struck == null) {
            return Optional.empty();
        }
        // A lock outlives a holder that has crashed, so the probes of the recovery are rivals too.
        long endNanos =
                struck.effects().takesDown()
                        ? episode.afterNanos()
                        : struck.timeNanos() + disruption.strike().durationNanos();
        List<Operation> sent =
                episode.operations(history).stream()
                        .filter(rival ->
                                rival.invokedNanos() > struck.timeNanos()
                                        && rival.invokedNanos() < endNanos)
                        .toList();
        long admittedNanos =
                sent.stream()
                        .filter(rival -> rival.outcome() == OK && rival.returnedNanos() <= endNanos)
                        .mapToLong(rival -> rival.returnedNanos() - struck.timeNanos())
                        .min()
                        .orElse(Rivals.KEPT_OUT);
        return sent.isEmpty()
                ? Optional.empty()
                : Optional.of(new Rivals(episode.number(), admittedNanos));
    }
}
