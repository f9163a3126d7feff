package dev.ordeal.results.report.timeline;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.StrikeImpact;
import dev.ordeal.checker.reach.StrikeRecord;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The faults, leaders and phases of a run over time, from the nemesis events of its history. Events of other tools are left out.
public record Timeline(
        List<Strike> strikes,
        List<Phase> phases,
        List<Leader> leaders,
        List<Failure> failures,
        long endNanos) {
    /// With more links than this, they are not named individually.
    private static final int MAX_LINKS = 4;

    private static final String ADDED = " (added by Ordeal)";
    private static final int MAX_PROBES = 8;

    /// What the record says about the end of a strike.
    public enum Heal {
        /// It was lifted, and no probe has contradicted that.
        HEALED,

        /// It was lifted, but a probe still saw its effect, or could not look.
        UNCONFIRMED,

        /// It was still in force when the record ended.
        NOT_LIFTED
    }

    /// One injection of a strike. Most strikes have one, but some hit their nodes one after the other.
    ///
    /// @param liftedNanos the end of the history if it was never lifted
    public record Step(List<String> nodes, long inForceNanos, long liftedNanos) {}

    /// One planned fault, from the moment it began until it was lifted.
    ///
    /// @param kind only for [FaultWords], like the variant. Everything else asks for its effects
    /// @param effects unknown if it was skipped
    /// @param trigger the event for which it waited, such as `after "fsync wal"`; empty if it came at a time
    /// @param inForceNanos when it had certainly hit its nodes, which may have worked until then
    /// @param toNanos the end of the history if it was never lifted
    /// @param targets the nodes at which it was aimed: of a partition, those that lost the most links. Empty if it concerns all
    /// @param clock null unless it is a clock fault
    /// @param where in words: which links were cut, which nodes were killed
    /// @param effective the result of the probe; null if there was none
    /// @param evidence the text of the first probes
    /// @param isAdded whether Ordeal has added it for a probe
    /// @param skipped why it was not struck; null if it was
    public record Strike(
            int id,
            String fault,
            @JsonIgnore boolean isAdded,
            @JsonIgnore String kind,
            @JsonIgnore String variant,
            @JsonIgnore StrikeEffects effects,
            @JsonIgnore String trigger,
            @JsonProperty("from") long fromNanos,
            @JsonIgnore long inForceNanos,
            @JsonProperty("to") long toNanos,
            List<String> nodes,
            @JsonIgnore Set<String> targets,
            @JsonIgnore StrikeImpact.@Nullable ClockError clock,
            String where,
            @Nullable Boolean effective,
            List<String> evidence,
            @Nullable String skipped,
            @JsonIgnore List<Step> steps,
            Heal heal) {
        /// Its fault without the trigger.
        String name() {
            return fault.replace(trigger, "").strip();
        }

        /// `web was killed, before "call LPUSH jobs"`
        public String inWords() {
            return FaultWords.past(this)
                    + (trigger.isEmpty() ? "" : ", " + triggerEvent().inWords());
        }

        public TriggerEvent triggerEvent() {
            return TriggerEvent.parse(trigger);
        }

        public long lastedNanos() {
            return toNanos - fromNanos;
        }

        /// How long it took until the fault was in force.
        long injectionNanos() {
            return inForceNanos - fromNanos;
        }

        /// Whether it is an outage of its nodes. The restarts of an upgrade are none.
        public boolean takesDown() {
            return effects.takesDown() && !effects.has(StrikeEffect.REPLACES_PROGRAM);
        }

        /// The name of its colour on the page.
        @JsonProperty("ink")
        String selectInk() {
            if (takesDown()) {
                return "kill";
            }
            if (effects.has(StrikeEffect.CUTS_LINKS)) {
                return "partition";
            }
            return effects.has(StrikeEffect.PAUSES) ? "pause" : "other";
        }

        /// Whether it acts on the disks or files of its nodes, other than by a power failure.
        public boolean touchesDisk() {
            return effects.hasAny(
                    StrikeEffect.SLOWS_DISK,
                    StrikeEffect.FAILS_DISK,
                    StrikeEffect.FAILS_DISK_CALL,
                    StrikeEffect.DAMAGES_DATA,
                    StrikeEffect.ERASES_DATA);
        }

        /// Whether one end of a connection does not learn that the other is gone.
        public boolean dropsSilently() {
            return effects.has(StrikeEffect.DROPS_CONNECTIONS);
        }

        /// Whether it only delays one request, so that another one can overtake it.
        @JsonIgnore
        public boolean isDelayOfOneCall() {
            return effects.hasOnly(StrikeEffect.HOLDS_MESSAGE, StrikeEffect.STALLS_THREAD);
        }

        /// Its number on the pages, such as `3`. The ids of the strikes that Ordeal adds begin above 1,000; they are shown as `+4`.
        @JsonProperty
        public String mark() {
            return isAdded ? "+" + id % 1_000 : String.valueOf(id);
        }

        /// Its name in sentences, such as `fault 3` or `extra fault 4`.
        @JsonProperty
        public String label() {
            return isAdded ? "extra fault " + id % 1_000 : "fault " + id;
        }

        public String begins() {
            return "%s, %s%s".formatted(label(), fault, where.isEmpty() ? "" : ": " + where);
        }

        public String ends() {
            return "%s, %s, %s".formatted(label(), fault, ending());
        }

        @JsonProperty
        public String ending() {
            return switch (heal) {
                case HEALED -> "is healed";
                case UNCONFIRMED -> "is lifted, but Ordeal could not confirm that it has healed";
                case NOT_LIFTED -> "is still in force when the record ends";
            };
        }

        /// Returns the steps that hit a node.
        public Stream<Step> stepsAt(String node) {
            return steps.stream().filter(step -> step.nodes.contains(node));
        }

        @JsonProperty
        public String effect() {
            String probed =
                    effective == null
                            ? "effect not measured"
                            : effective ? "took effect" : "no effect";
            return skipped == null ? probed : "skipped";
        }
    }

    /// From the crash of a node until it was ready again.
    public record Outage(long fromNanos, long toNanos) {}

    public record Phase(String name, long fromNanos, long toNanos) {}

    /// The leader as the runner saw it at one time.
    ///
    /// @param leader null if none was seen
    public record Leader(@Nullable String leader, long term, long atNanos) {
        private static Leader of(NemesisEvent.LeaderSeen event) {
            return new Leader(event.leader(), event.term(), event.timeNanos());
        }
    }

    /// A node that ended by itself, or wrote a failure to its log.
    ///
    /// @param excuse why it is no finding; empty: it is one
    /// @param hasEnded whether its process has ended
    public record Failure(
            String node, String sentence, String excuse, long atNanos, boolean hasEnded) {
        private static Failure of(NemesisEvent.NodeFailed event) {
            String words = event.excuse() == null ? "" : event.excuse().words();
            String excuse = event.isUnchecked() ? "not checked" : words;
            return new Failure(
                    event.node(), event.sentence(), excuse, event.timeNanos(), event.hasEnded());
        }

        public String words() {
            return excuse.isEmpty() ? sentence : sentence + " (" + excuse + ")";
        }
    }

    public static Timeline of(History history) {
        long end = history.endNanos();
        // The first event of each strike names it. Some events do not name their strike.
        Map<FaultRef, List<NemesisEvent>> strikes =
                new TreeMap<>(Comparator.comparingInt(FaultRef::id));
        for (NemesisEvent event : history.nemesis()) {
            FaultRef fault = event.fault();
            if (fault != null && fault.id() != FaultRef.NO_ID) {
                strikes.computeIfAbsent(fault, _ -> new ArrayList<>()).add(event);
            }
        }
        List<NemesisEvent.PhaseEntered> phases =
                history.nemesis(NemesisEvent.PhaseEntered.class).toList();
        List<Phase> spans = new ArrayList<>();
        for (int i = 0; i < phases.size(); i++) {
            long to = i + 1 < phases.size() ? phases.get(i + 1).timeNanos() : end;
            spans.add(new Phase(phases.get(i).phase().toString(), phases.get(i).timeNanos(), to));
        }
        spans.removeIf(phase -> phase.name().equals(RunPhase.END.toString()));
        Map<Integer, StrikeRecord> records = new HashMap<>();
        StrikeRecord.allIn(history.nemesis()).forEach(it -> records.put(it.fault().id(), it));
        boolean recordsAims = Goal.in(history).isPresent();
        List<Strike> struck = new ArrayList<>();
        strikes.forEach((fault, events) ->
                struck.add(
                        strike(
                                FaultWords.nameAsStruck(
                                        fault, records.get(fault.id()), recordsAims),
                                events,
                                records.get(fault.id()),
                                end)));
        // A late strike may follow later ones.
        struck.sort(Comparator.comparingLong(Strike::fromNanos));
        return new Timeline(
                struck,
                spans,
                history.nemesis(NemesisEvent.LeaderSeen.class).map(Leader::of).toList(),
                history.nemesis(NemesisEvent.NodeFailed.class).map(Failure::of).toList(),
                end);
    }

    /// The strikes that were not skipped.
    public List<Strike> struck() {
        return strikes.stream().filter(strike -> strike.skipped() == null).toList();
    }

    /// Finds the node that the runner had last seen as the leader by this time.
    public Optional<String> findLeaderAt(long nanos) {
        return leaders.reversed().stream()
                .filter(seen -> seen.atNanos <= nanos)
                .flatMap(seen -> Stream.ofNullable(seen.leader))
                .findFirst();
    }

    /// The outages of a node in the order of time. A strike may take its nodes down one after the other.
    public List<Outage> outages(History history, String node) {
        Set<Integer> fatal =
                strikes.stream()
                        .filter(Strike::takesDown)
                        .map(Strike::id)
                        .collect(Collectors.toSet());
        List<Outage> outages = new ArrayList<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected injected
                    && fatal.contains(injected.fault().id())
                    && injected.nodes().contains(node)) {
                outages.add(new Outage(event.timeNanos(), endNanos));
            } else if (event instanceof NemesisEvent.FaultLifted lifted
                    && fatal.contains(lifted.fault().id())
                    && lifted.nodes().contains(node)
                    && !outages.isEmpty()) {
                outages.add(new Outage(outages.removeLast().fromNanos, event.timeNanos()));
            }
        }
        return outages;
    }

    /// The phase with load; the whole history if it has no phases.
    public Phase load() {
        String name = RunPhase.LOAD.toString();
        return phases.stream()
                .filter(phase -> phase.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Phase(name, 0, endNanos));
    }

    /// The successful operations per second of the phase with load, to one decimal place.
    public double okPerSecond(History history) {
        Phase load = load();
        long ok =
                IntStream.range(0, history.size())
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .mapToLong(history::invokedNanos)
                        .filter(at -> at >= load.fromNanos() && at < load.toNanos())
                        .count();
        return Math.round(ok * 1e10 / Math.max(1, load.toNanos() - load.fromNanos())) / 10.0;
    }

    private static Strike strike(
            FaultRef fault, List<NemesisEvent> events, @Nullable StrikeRecord record, long end) {
        // A node that has reached a trigger is held until the fault is in force.
        long from =
                record == null || !fault.trigger().isEmpty()
                        ? events.getFirst().timeNanos()
                        : record.beganNanos();
        StrikeEffects effects = record == null ? StrikeEffects.UNKNOWN : record.effects();
        long to = end;

        Set<String> nodes = new TreeSet<>();
        List<String> evidence = new ArrayList<>();
        String cut = "";
        String impaired = "";
        Boolean effective = null;
        String skipped = null;
        Heal heal = Heal.HEALED;
        for (NemesisEvent event : events) {
            switch (event) {
                case NemesisEvent.FaultInjected it -> {
                    nodes.addAll(it.nodes());
                    cut = partition(it.cut());
                    impaired = words(it.impaired());
                }
                case NemesisEvent.FaultProbed it -> {
                    effective = it.effective() || Boolean.TRUE.equals(effective);
                    evidence.add(it.evidence());
                }
                case NemesisEvent.FaultLifted it -> {
                    to =
                            effects.has(StrikeEffect.STAYS_DOWN) && it.nodes().isEmpty()
                                    ? end
                                    : it.timeNanos();
                    nodes.addAll(it.nodes());
                }
                case NemesisEvent.LiftProbed it -> {
                    heal = it.over() ? heal : Heal.UNCONFIRMED;
                    evidence.add(it.evidence().isEmpty() ? "" : "after healing: " + it.evidence());
                }
                case NemesisEvent.FaultSkipped it -> {
                    to = it.timeNanos();
                    skipped = it.reason().isEmpty() ? "no reason given" : it.reason();
                }
                default -> {}
            }
        }
        if (skipped == null && record != null && record.endedNanos() == Long.MAX_VALUE) {
            heal = Heal.NOT_LIFTED;
            to = end;
        }
        evidence.removeIf(String::isEmpty);
        String hit = cut.isEmpty() ? String.join(", ", nodes) : cut;
        if (record != null && record.hasSeveralSteps() && effects.has(StrikeEffect.CUTS_LINKS)) {
            // The order of its steps is what matters.
            hit =
                    String.join(", ", evidence)
                            .replaceFirst(", after healing: ", "; then ")
                            .replace("after healing: ", "");
        }
        if (record != null && record.impact().clock() != null) {
            evidence.addFirst(record.impact().clock().sentence());
        }
        return new Strike(
                fault.id(),
                fault.isForProbe() ? fault.fault() + ADDED : fault.fault(),
                fault.isForProbe(),
                fault.kind(),
                fault.variant(),
                effects,
                fault.trigger(),
                from,
                record == null ? from : record.inForceNanos(),
                Math.max(from, to),
                List.copyOf(nodes),
                record == null ? Set.of() : targets(record),
                record == null ? null : record.impact().clock(),
                hit.isEmpty() ? impaired : hit,
                effective,
                Lists.first(evidence, MAX_PROBES),
                skipped,
                readSteps(events, end),
                heal);
    }

    /// Pairs each injection with its lift. A lift names only the nodes that have returned, and steps may overlap.
    private static List<Step> readSteps(List<NemesisEvent> events, long end) {
        List<Step> steps = new ArrayList<>();
        List<NemesisEvent.FaultInjected> inForce = new ArrayList<>();
        for (NemesisEvent event : events) {
            if (event instanceof NemesisEvent.FaultInjected injected) {
                inForce.add(injected);
            } else if (event instanceof NemesisEvent.FaultLifted lifted && !inForce.isEmpty()) {
                NemesisEvent.FaultInjected ended =
                        inForce.stream()
                                .filter(injected -> injected.nodes().containsAll(lifted.nodes()))
                                .findFirst()
                                .orElse(inForce.getFirst());
                inForce.remove(ended);
                steps.add(new Step(ended.nodes(), ended.timeNanos(), lifted.timeNanos()));
            }
        }
        inForce.forEach(
                injected -> steps.add(new Step(injected.nodes(), injected.timeNanos(), end)));
        steps.sort(Comparator.comparingLong(Step::inForceNanos));
        return steps;
    }

    private static Set<String> targets(StrikeRecord record) {
        if (record.effects().hasAny(StrikeEffect.CHANGES_MEMBERS, StrikeEffect.TRANSFERS_LEADERSHIP)
                && !record.effects().endsProcess()) {
            return Set.of();
        }
        if (record.links().isEmpty()) {
            return Set.copyOf(record.nodes());
        }
        Map<String, Long> links =
                record.links().stream()
                        .flatMap(link -> Stream.of(link.from(), link.to()))
                        .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        long most = Collections.max(links.values());
        return links.keySet().stream()
                .filter(node -> links.getOrDefault(node, 0L) == most)
                .collect(Collectors.toSet());
    }

    /// Describes a set of cut links.
    static String partition(Collection<NemesisEvent.Direction> links) {
        Map<String, Set<String>> to = new TreeMap<>();
        for (NemesisEvent.Direction link : links) {
            to.computeIfAbsent(link.from(), n -> new TreeSet<>()).add(link.to());
        }
        if (to.isEmpty()) {
            return "";
        }
        Set<String> others = to.values().iterator().next();
        Set<String> ones = new TreeSet<>(to.keySet());
        ones.removeIf(node -> !others.equals(to.get(node)));
        if (ones.equals(to.keySet())) {
            return "nothing from " + join(ones) + " reaches " + join(others);
        }
        Map<String, Set<String>> twoSides = new TreeMap<>();
        ones.forEach(node -> twoSides.put(node, others));
        others.forEach(node -> twoSides.put(node, ones));
        if (to.equals(twoSides)) {
            boolean first = ones.size() <= others.size();
            return join(first ? ones : others) + " | " + join(first ? others : ones);
        }
        return to.entrySet().stream()
                .map(e -> e.getKey() + " cut off from " + join(e.getValue()))
                .collect(joining("; "));
    }

    private static String join(Set<String> nodes) {
        return String.join(" ", nodes);
    }

    /// The links that are impaired.
    private static String words(List<NemesisEvent.Direction> links) {
        return links.size() > MAX_LINKS
                ? links.size() + " links"
                : links.stream().map(link -> link.from() + "→" + link.to()).collect(joining(", "));
    }
}
