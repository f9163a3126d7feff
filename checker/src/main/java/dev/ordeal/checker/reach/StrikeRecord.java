package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the history says about one strike that was injected. [Reach#strikes] adds what the clients saw of it.
///
/// @param effects those of all its injections
/// @param hasSeveralSteps whether it has several injections, so that its nodes and links need not all be hit for all of its time
/// @param beganNanos when the runner began to inject it; if that was not recorded, when it was in force
/// @param endedNanos when it was lifted; [Long#MAX_VALUE] if it never was
/// @param nodes those that it hit by name
/// @param links those that it cut or impaired
/// @param leader the node that the system named as its leader when the strike began; null if it named none
/// @param hitLeader whether the strike was aimed at that node
/// @param effective whether a probe saw its effect
/// @param probe what the first probe saw
public record StrikeRecord(
        FaultRef fault,
        StrikeEffects effects,
        boolean hasSeveralSteps,
        long beganNanos,
        long inForceNanos,
        long endedNanos,
        List<String> nodes,
        List<Direction> links,
        @Nullable String leader,
        boolean hitLeader,
        StrikeImpact impact,
        boolean effective,
        String probe) {
    public StrikeRecord {
        nodes = List.copyOf(nodes);
        links = List.copyOf(links);
    }

    /// The strikes in the order in which they began. Skipped strikes and those of other tools are left out.
    public static List<StrikeRecord> allIn(List<NemesisEvent> events) {
        Map<Integer, List<NemesisEvent>> byStrike = new LinkedHashMap<>();
        for (NemesisEvent event : events) {
            Optional.ofNullable(event.fault())
                    .map(FaultRef::id)
                    .or(() -> StrikeStart.of(event).map(StrikeStart::strike))
                    .filter(id -> id != FaultRef.NO_ID)
                    .ifPresent(id ->
                            byStrike.computeIfAbsent(id, first -> new ArrayList<>()).add(event));
        }
        Map<Integer, StrikeImpact> impacts = StrikeImpact.byStrike(events);
        List<StrikeRecord> strikes = new ArrayList<>();
        byStrike.forEach((id, own) ->
                read(own, impacts.getOrDefault(id, StrikeImpact.NONE)).ifPresent(strikes::add));
        return strikes;
    }

    private static Optional<StrikeRecord> read(List<NemesisEvent> events, StrikeImpact impact) {
        List<FaultInjected> injections = only(FaultInjected.class, events);
        if (injections.isEmpty()) {
            return Optional.empty();
        }
        List<FaultProbed> probes = only(FaultProbed.class, events);
        List<FaultLifted> lifts = only(FaultLifted.class, events);
        Optional<StrikeStart> start = StrikeStart.of(events.getFirst());
        return Optional.of(
                new StrikeRecord(
                        injections.getFirst().fault(),
                        StrikeEffects.combine(injections.stream().map(FaultInjected::effects)),
                        injections.stream().filter(step -> !onlyShapesCut(step)).count() > 1,
                        events.getFirst().timeNanos(),
                        injections.getFirst().timeNanos(),
                        lifts.size() < injections.size()
                                ? Long.MAX_VALUE
                                : lifts.getLast().timeNanos(),
                        injections.stream()
                                .flatMap(step -> step.nodes().stream())
                                .distinct()
                                .toList(),
                        injections.stream()
                                .flatMap(step ->
                                        Stream.concat(
                                                step.cut().stream(), step.impaired().stream()))
                                .distinct()
                                .toList(),
                        start.map(StrikeStart::leader).orElse(null),
                        start.filter(StrikeStart::hitsLeader).isPresent(),
                        impact,
                        probes.stream().anyMatch(FaultProbed::effective),
                        probes.isEmpty() ? "" : probes.getFirst().evidence()));
    }

    /// Whether an injection only decides how the links fail that another one cuts, such as with "no route to host".
    private static boolean onlyShapesCut(FaultInjected injection) {
        return injection.effects().has(StrikeEffect.CUTS_LINKS) && !injection.impaired().isEmpty();
    }

    static <E> List<E> only(Class<E> type, List<NemesisEvent> events) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
